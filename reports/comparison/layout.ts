/** The layout of a comparison on one seed. */

import { listAssumptionNotes } from "../../properties/outcome/assumed-values.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import { isMarkedRow } from "../../properties/outcome/scorecard.ts";
import { formatComparisonSetup } from "../../properties/outcome/setup-line.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { listFailedChecks } from "../summary/check-summary.ts";
import { type LabeledLine, listSetupLine, type ResultLayout, toNote } from "../summary/layout.ts";
import {
  isExplainedByRow,
  listExpectationNotes,
  listRunExpectations,
} from "../summary/run-expectations.ts";
import { describeStandIns } from "../text/fault-descriptions.ts";
import { createBriefTable } from "./brief-table.ts";
import { wasPartitioned } from "./cap-groups.ts";
import {
  describeInapplicableFaults,
  listFurtherViolations,
  listSetupWarnings,
} from "./column-text.ts";
import { createScorecard } from "./scorecard.ts";

interface ComparisonLayoutOptions {
  /** Leaves out the notes that the terminal's details have. */
  readonly verbose?: boolean | undefined;
  /** A page has strips, and also lists expectations that were all met. */
  readonly isPage?: boolean;
}

/** Also returns the main table, and a table of the columns that it omits if there are any. */
export function createComparisonLayout(
  comparison: Comparison,
  { verbose, isPage }: ComparisonLayoutOptions,
) {
  const { systems, verdict, notes = [] } = comparison;
  const scorecard = createScorecard(comparison);
  const { table, omitted, listNotes } = createBriefTable(scorecard, comparison, isPage);
  const compared = systems.filter(({ notComparable }) => !notComparable);
  const sharedNotes = [
    ...(verbose ? scorecard.notes : scorecard.warnings),
    ...[...notes, describeInapplicableFaults(systems) ?? []]
      .flat()
      .map((it) => `${capitalize(it)}.`),
    ...listAssumptionNotes(compared.map(({ name, result }) => ({ ...result!.facts, label: name }))),
  ];
  if (systems.filter(wasPartitioned).some(servesAfterHealing))
    sharedNotes.push("A side's share includes requests served only after the partition.");
  if (verdict === "holds" && table.rows.some(isMarkedRow))
    sharedNotes.push("The results with ✖ violate no guarantee at these settings.");
  const run = { verdict, cases: systems.flatMap(({ result }) => result ?? []) };
  const expectations = listRunExpectations(run, isPage || verbose);
  const isOmitted = expectations.length > 0 ? isExplainedByRow : undefined;
  // A column also has checks that only a comparison makes, which do not count for its verdict.
  const failed = listFailedChecks(
    run,
    (it, own) => own.verdict === "holds" || isOmitted?.(it) === true,
  );
  const layout = {
    answer: scorecard.headline,
    tables: [
      { expectations },
      { failedChecks: failed },
      verbose ? { ...table, requiredColumns: table.columns.length } : table,
    ],
    lines: [
      ...listSetupLine(formatComparisonSetup(comparison)),
      ...listExpectationNotes(run),
      ...mergeNotes(systems, (system) => [
        ...describeStandIns(system.setup?.faults),
        ...listNotes(system),
        ...(verbose ? [] : [...listFurtherViolations(system), ...listSetupWarnings(system)]),
      ]),
      ...sharedNotes.map(toNote),
    ],
  } satisfies ResultLayout;
  return { layout, table, omitted };
}

const servesAfterHealing = (system: ComparedSystem): boolean =>
  system.result!.facts.sides!.some(({ servedAfterHeal }) => servedAfterHeal);

/** Systems with the same note share a line. */
export function mergeNotes<System extends { readonly name: string }>(
  systems: readonly System[],
  listNotes: (system: System) => readonly string[],
): readonly LabeledLine[] {
  const notes = systems.flatMap((system) =>
    [...new Set(listNotes(system))].map((text) => ({ name: system.name, text })),
  );
  return [...groupBy(notes, ({ text }) => text)].map(([text, group]) => {
    const isShared = group.length === systems.length && group.length > 2;
    const subject = isShared ? "every database" : group.map(({ name }) => name).join(", ");
    return ["note", `${subject}: ${text}`];
  });
}
