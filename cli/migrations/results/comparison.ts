/** Converts a comparison. One of this version is returned as it is. */

import { toStandardCheck } from "../../../properties/results/check-aliases.ts";
import type {
  ComparedSetup,
  ComparedSystem,
  Comparison,
} from "../../../properties/results/comparison-result.ts";
import { toStandardMetric } from "../../../properties/results/metric-aliases.ts";
import { hasOldNames } from "../stored-names.ts";
import { migrateCase, migrateFaults } from "./case-result.ts";
import { restoreResult, type StoredColumn } from "./column-result.ts";
import {
  convertEach,
  convertFields,
  renameCheck,
  renameEvidence,
  renameMetrics,
  renameSetting,
  renameUnchecked,
} from "./names.ts";

export function migrateComparison(comparison: Comparison): Comparison {
  if (!hasOldNames(comparison)) return comparison;
  const { scenario } = comparison;
  return convertFields(comparison, {
    faults: migrateFaults,
    systems: convertEach((column) => migrateColumn(column, scenario)),
    unchecked: renameUnchecked(scenario),
  });
}

function migrateColumn(stored: StoredColumn, scenario: string): ComparedSystem {
  const { name } = stored;
  const column = convertFields(stored, {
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
  // Up to 0.5.0, a column kept only the metrics and checks of its run.
  const lacksResult = column.result === undefined && column.notComparable === undefined;
  return lacksResult ? { ...column, result: restoreResult(column) } : column;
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
