import type { SeedLine } from "../../formats/seed-line.ts";
import { countPlannedRuns, type SweepPlan, unitName } from "../../formats/sweep-plan.ts";
import { UsageError } from "../../process/usage-error.ts";
import { formatStoredVersion } from "../../process/version.ts";
import { keepNewFeatures } from "./finished-runs.ts";
import {
  type ResultsHeader,
  type SweepResults,
  sortByScenarioAndSeed,
  sortInPlanOrder,
} from "./results-file.ts";

export interface NamedResults extends SweepResults {
  /** The file name, for error messages. */
  readonly name: string;
}

/**
 * Merges the shards of one sweep. A run that appears in several shards must have the same result in
 * each.
 *
 * @throws UsageError if the shards belong to different sweeps or disagree about a run
 */
export function mergeResults(shards: readonly NamedResults[]): SweepResults {
  const [first] = shards;
  if (first === undefined) throw new UsageError("nothing to merge: expected a results.jsonl");
  const known = new Map<string, { readonly line: SeedLine; readonly from: string }>();
  for (const { name, head, lines } of shards) {
    requireSameVersion(first, { name, head });
    const differingField = findPlanDifference(first.head, head);
    if (differingField !== undefined) {
      throw new UsageError(
        `${name} and ${first.name} belong to different sweeps: they differ in ${differingField === "manner" ? "options" : differingField}`,
      );
    }
    const edited = head.scenarios.find(
      (each) => head.descriptions?.[each] !== first.head.descriptions?.[each],
    );
    if (edited !== undefined) {
      throw new UsageError(
        `${name} and ${first.name} ran different contents of ${edited}: run all shards with the same file`,
      );
    }
    for (const line of lines) {
      const before = known.get(unitName(line));
      if (before === undefined) known.set(unitName(line), { line, from: name });
      else requireSameResult(before, { line, from: name });
    }
  }
  const { shard: _, interrupted: __, stoppedAtFailure: ___, ...plan } = first.head;
  // The mark keeps the page and the list of stored results from showing a pass.
  const isUnfinished = known.size < countPlannedRuns(plan);
  const hasStopped = isUnfinished && shards.some(({ head }) => head.stoppedAtFailure);
  const head: ResultsHeader = {
    ...plan,
    ...(isUnfinished && { interrupted: true }),
    ...(hasStopped && { stoppedAtFailure: true }),
  };
  const lines = [...known.values()].map(({ line }) => line);
  return { head, lines: sortByScenarioAndSeed(keepNewFeatures(sortInPlanOrder(lines))) };
}

/**
 * Throws unless both shards were written by the same version. Different versions may run different
 * checks and generate different faults, so their verdicts cannot be combined.
 */
function requireSameVersion(
  first: NamedResults,
  { name, head }: Omit<NamedResults, "lines">,
): void {
  const [expected, found] = [formatStoredVersion(first.head), formatStoredVersion(head)];
  if (found === expected) return;
  throw new UsageError(
    `${name} was written by ${found} and ${first.name} by ${expected}: run all shards with the same version`,
  );
}

/** Returns the first field in which two plans differ, ignoring the shard. */
function findPlanDifference(one: ResultsHeader, other: ResultsHeader): string | undefined {
  const fields: readonly (keyof SweepPlan)[] = [
    "scenarios",
    "seeds",
    "manner",
    "coverage",
    "vary",
    "baseline",
    "matrix",
  ];
  return fields.find((field) => JSON.stringify(one[field]) !== JSON.stringify(other[field]));
}

interface SourcedLine {
  readonly line: SeedLine;
  readonly from: string;
}

function requireSameResult(one: SourcedLine, other: SourcedLine): void {
  // `reached` lists the coverage features that no earlier run in the same shard reached. It depends
  // on how the sweep was sharded, so it is not compared.
  const [first, second] = [one, other].map(({ line }) => ({
    ...line,
    reached: undefined,
    campaign: undefined,
  }));
  if (JSON.stringify(first) === JSON.stringify(second)) return;
  throw new UsageError(
    `seed ${one.line.seed} of ${one.line.scenario} has different results in ${one.from} and ${other.from}: expected identical results on every machine`,
  );
}
