/** Finds the cases that ran identically, and the keys whose difference therefore had no effect. */

import { describeIdenticalRun } from "../../../../properties/outcome/identical-runs.ts";
import { getCaseLabel } from "../../../../properties/results/lead.ts";
import type { IdenticalRun, RunResult } from "../../../../properties/results/run-result.ts";
import { canonicalText } from "../../../../sim/kernel/trace/canonical-text.ts";
import { listEdits } from "../../overrides/variants.ts";
import type { Case, Scenario } from "../../scenario.ts";

export interface FinishedCase {
  readonly label: string;
  readonly system: string;
  readonly fingerprint: string | undefined;
  /** The results that the fingerprint does not cover, such as prices. */
  readonly results: unknown;
  /** The values that the run used, by their standard names. */
  readonly settings: Readonly<Record<string, string | undefined>>;
  /** Undefined if the run did not use the case's own workload. */
  readonly source: Case | undefined;
}

/** Compares each case with the first one that had the same fingerprint and results. */
export function findIdenticalRuns(
  scenario: Scenario,
  cases: readonly FinishedCase[],
): readonly (IdenticalRun | undefined)[] {
  return cases.map((each, index) => {
    const first = cases
      .slice(0, each.fingerprint === undefined ? 0 : index)
      .find(
        (other) => other.fingerprint === each.fingerprint && isSame(other.results, each.results),
      );
    if (first === undefined) return undefined;
    if (first.system !== each.system) return { label: first.label, keys: ["system"] };
    const keys = [
      ...listDifferences(first.settings, each.settings),
      ...listFileDifferences(scenario, first.source, each.source),
    ];
    return keys.length > 0 ? { label: first.label, keys } : undefined;
  });
}

export const hasEqualFingerprints = ({ cases }: RunResult): boolean =>
  new Set(cases.map(({ fingerprint }) => fingerprint)).size < cases.length;

/** Adds `identicalTo` to the results, in place, and a warning if the user can have caused it. */
export function markIdenticalCases(
  scenario: Scenario,
  run: RunResult,
  inputs: readonly { readonly source: Case | undefined; readonly capacity: unknown }[],
  changes: object,
): void {
  const results = run.cases;
  const finished = results.map((result, index) => ({
    label: getCaseLabel(run, result),
    system: result.system,
    fingerprint: result.fingerprint,
    results: [result.measures, inputs[index]!.capacity],
    settings: Object.fromEntries(result.settings.map(({ name, value }) => [name, value])),
    source: inputs[index]!.source,
  }));
  const isUnchangedBuiltIn =
    scenario.topic !== undefined &&
    Object.keys({ ...changes, ...listEdits(scenario.file) }).length === 0 &&
    inputs.every(({ source }) => source !== undefined && source.modified === undefined);
  for (const [index, identicalTo] of findIdenticalRuns(scenario, finished).entries()) {
    if (identicalTo === undefined) continue;
    const warnings = [...(results[index]!.warnings ?? []), describeIdenticalRun(identicalTo)];
    Object.assign(results[index]!, { identicalTo, ...(!isUnchangedBuiltIn && { warnings }) });
  }
}

const isSame = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one) === JSON.stringify(other);

const listDifferences = (one: object, other: object): string[] =>
  Object.keys({ ...one, ...other }).filter(
    (key) => canonicalText([Reflect.get(one, key)]) !== canonicalText([Reflect.get(other, key)]),
  );

/**
 * The keys of a file, with the fields that each is compiled to. Settings are compared as the run
 * used them, and the keys of a table are left out because they also set its price.
 */
const compiledFields = {
  systems: ["workload"],
  workload: ["workload"],
  tenants: ["tenants"],
  phases: ["tenants"],
  topology: ["topology"],
  faults: ["faults"],
  duration: ["duration"],
  ending: ["settle", "drain", "readsBackWrites"],
} as const;

/** A key does not differ if it only spells out a default, or if a flag has replaced it. */
function listFileDifferences(scenario: Scenario, ...cases: readonly (Case | undefined)[]) {
  const [one, other] = cases.map((each) =>
    each && !each.modified ? scenario.file?.caseKeys?.[each.name ?? ""] : undefined,
  );
  if (one === undefined || other === undefined) return [];
  return Object.entries(compiledFields).flatMap(([key, fields]) => {
    if (isSame(one[key], other[key])) return [];
    const [first, second] = cases.map((each) =>
      canonicalText(fields.map((field) => each![field] ?? scenario[field])),
    );
    if (first === second) return [];
    if (key === "systems") return isSame(one.workload, other.workload) ? "system" : [];
    return ["workload", "topology", "ending"].includes(key)
      ? listDifferences(one[key] ?? {}, other[key] ?? {}).map((name) => `${key}.${name}`)
      : key;
  });
}
