/** Gives each column of a comparison its expectations, and finds those that no column decided. */

import type { ComparedSystem } from "../../properties/results/comparison-result.ts";
import type { UncheckedExpectation } from "../../properties/results/verdict.ts";
import { decideExpectation } from "../engine/overrides/expectation-rule.ts";
import { listMissing, listOmitted } from "../engine/overrides/own-expectations.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import type { FileColumn } from "../scenario-file/system-case.ts";
import { findBaseCase, listMovedRequirements, runsOwnLoad } from "./base-case.ts";
import type { Column } from "./column.ts";
import { type Contender, hasOwnLevel } from "./contenders.ts";

/** The column of a case replays the shared requests, which counts as another workload. */
export function listColumnExpectations(
  scenario: Scenario,
  contender: Contender,
  { ownCase, system, setup }: Column,
  hasOwnFaults: boolean,
): Case["expect"] {
  const { name } = contender;
  if (scenario.omitted?.some((each) => each.name === name)) return [];
  const { forOthers: file } = (scenario.cases[0]!.column ?? {}) as Partial<FileColumn>;
  if (!ownCase)
    return (
      file?.bindExpectations({ system, ...setup }, name) ?? listMovedRequirements(scenario, system)
    );
  const isOwnColumn = hasOwnFaults && hasOwnLevel(contender) && runsOwnLoad(scenario, ownCase);
  // Every column checks the guarantees of its system anyway.
  return ownCase.expect.filter((each) =>
    ["required", "applies"].includes(decideExpectation(each, isOwnColumn ? "workload" : "system")),
  );
}

interface FinishedColumn {
  readonly contender: Contender;
  readonly column: Column;
  readonly expect: Case["expect"];
  readonly result: ComparedSystem;
}

export function listUncheckedInComparison(
  scenario: Scenario,
  columns: readonly FinishedColumn[],
): readonly UncheckedExpectation[] {
  const base = findBaseCase(scenario);
  const applied = columns.map(({ column: { system }, expect }) => ({ system, expect }));
  const compared = [...new Set(columns.map(({ column }) => column.ownCase ?? base))];
  const unapplied = compared.flatMap((each) => {
    const own = columns.filter(
      ({ contender, column: { ownCase = base, system } }) =>
        ownCase === each && system.name === each.system.name && hasOwnLevel(contender),
    );
    // A guarantee of the case's system can decide an expectation that the column lacks.
    const checks = runsOwnLoad(scenario, each)
      ? own.flatMap(({ result }) => result.evidence?.checks ?? [])
      : [];
    return listMissing(
      each,
      applied,
      "a comparison does not run the case exactly as written",
    ).filter(({ name }) => !checks.includes(name));
  });
  const skipped = columns.flatMap(({ result: { name, evidence } }) =>
    (evidence?.unchecked ?? []).map((each) => ({ scope: name, ...each })),
  );
  return [...skipped, ...unapplied, ...listOmitted(scenario.cases, [...compared, ...applied])];
}
