/** Converts a comparison. One of this version is returned as it is. */

import { describeUnchecked } from "../../../properties/outcome/unchecked-expectations.ts";
import { toStandardCheck } from "../../../properties/results/check-aliases.ts";
import type { ComparedSetup, Comparison } from "../../../properties/results/comparison.ts";
import { toStandardMetric } from "../../../properties/results/metric-aliases.ts";
import { type UncheckedExpectation, worstVerdict } from "../../../properties/results/verdict.ts";
import { createResultMigration, hasRegionIds } from "../region-names.ts";
import { hasOldNames } from "../stored-names.ts";
import { migrateCase, migrateFaults } from "./case-result.ts";
import { restoreColumn, type StoredColumn } from "./column-result.ts";
import {
  convertEach,
  convertFields,
  renameCheck,
  renameEvidence,
  renameMetrics,
  renameSetting,
  renameUnchecked,
} from "./names.ts";

type StoredComparison = Omit<Comparison, "systems"> & {
  readonly systems: readonly StoredColumn[];
  readonly unchecked?: readonly UncheckedExpectation[];
};

export function migrateComparison(comparison: Comparison): Comparison {
  if (!hasRegionIds(comparison)) return comparison;
  const cases = comparison.systems.flatMap(({ result }) => result ?? []);
  return migrateNames(createResultMigration(cases)(comparison));
}

function migrateNames(comparison: Comparison): Comparison {
  if (!hasOldNames(comparison)) return comparison;
  const { scenario } = comparison;
  const {
    systems: stored,
    unchecked,
    ...header
  } = convertFields<StoredComparison>(comparison, {
    faults: migrateFaults,
    systems: convertEach((column) => migrateColumn(column, scenario)),
    unchecked: renameUnchecked(scenario),
  });
  const systems = stored.map(restoreColumn);
  const cases = systems.flatMap(({ result }) => result ?? []);
  const hasRun = systems.some(({ notComparable }) => !notComparable);
  const verdict = worstVerdict([hasRun ? "holds" : "unknown", ...cases.map((it) => it.verdict)]);
  const reasons = cases.flatMap((it) => (it.sentence ? `${it.name}: ${it.sentence}` : []));
  const sentence = reasons.join(" ") || (hasRun ? "No check failed." : "No database could run.");
  const notes = [...(header.notes ?? []), describeUnchecked(unchecked).slice(1, -1)].filter(
    Boolean,
  );
  return { ...header, verdict, sentence, systems, ...(notes.length > 0 && { notes }) };
}

function migrateColumn(stored: StoredColumn, scenario: string): StoredColumn {
  const { name } = stored;
  return convertFields(stored, {
    result: (result) => migrateCase(result, scenario, name),
    figures: renameMetrics,
    smallSamples: renameMetrics,
    atLeast: convertEach(toStandardMetric),
    checks: convertEach(renameCheck(scenario)),
    expectations: convertEach(renameCheck(scenario)),
    // Each starts with the name of its check.
    broken: convertEach((text) => text.replace(/^[\w-]+(?=: )/, toStandardCheck)),
    evidence: renameEvidence(scenario),
    setup: (setup) => migrateSetup(setup, name),
    control: (control) => ({
      ...control,
      setting: renameSetting(name, control.setting).name,
      decides: control.decides.map(toStandardCheck),
      figures: renameMetrics(control.figures),
    }),
  });
}

interface StoredSetup extends ComparedSetup {
  readonly standard?: Pick<ComparedSetup, "settings" | "writeSetting">;
}

function migrateSetup({ standard, ...setup }: StoredSetup, system: string): ComparedSetup {
  const renamed = convertFields(setup, {
    faults: migrateFaults,
    writeSetting: (name) => renameSetting(system, name).name,
    settings: (settings) =>
      Object.fromEntries(
        Object.entries(settings).map((entry) => {
          const { name, value } = renameSetting(system, ...entry);
          return [name, value];
        }),
      ),
  });
  return { ...renamed, ...standard };
}
