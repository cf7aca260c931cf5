import { UsageError } from "../../usage-error.ts";
import { formatStoredVersion } from "../replay/stored-version.ts";
import { onlyNew } from "./known-runs.ts";
import { type Plan, unitName } from "./plan.ts";
import { type Head, inOrder, inPlanOrder, type Results } from "./results-file.ts";
import type { SeedLine } from "./seed-line.ts";

export interface NamedResults extends Results {
  /** The file's, for messages. */
  readonly name: string;
}

/**
 * Parts of one sweep as one. A run that several parts have must have come to the same in all of them.
 *
 * @throws UsageError for parts of different sweeps, and for runs that differ
 */
export function mergeResults(parts: readonly NamedResults[]): Results {
  const [first] = parts;
  if (first === undefined) throw new UsageError("nothing to merge: expected a results.jsonl");
  const known = new Map<string, { readonly line: SeedLine; readonly from: string }>();
  for (const { name, head, lines } of parts) {
    requireSameVersion(first, { name, head });
    const other = difference(first.head, head);
    if (other !== undefined) {
      throw new UsageError(
        `${name} and ${first.name} are parts of different sweeps: they differ in ${other === "manner" ? "options" : other}`,
      );
    }
    for (const line of lines) {
      const before = known.get(unitName(line));
      if (before === undefined) known.set(unitName(line), { line, from: name });
      else refuseDifferent(before, { line, from: name });
    }
  }
  const { shard: _, ...head } = first.head;
  const lines = [...known.values()].map(({ line }) => line);
  return { head, lines: inOrder(onlyNew(inPlanOrder(lines))) };
}

/** Versions may run other checks and draw other faults, so their verdicts cannot be added up. */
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

/** The first thing in which two plans differ, but for their shards. */
function difference(one: Head, other: Head): string | undefined {
  const parts: readonly (keyof Plan)[] = ["scenarios", "seeds", "manner", "coverage"];
  return parts.find((part) => JSON.stringify(one[part]) !== JSON.stringify(other[part]));
}

interface From {
  readonly line: SeedLine;
  readonly from: string;
}

function refuseDifferent(one: From, other: From): void {
  // What a run was the first to reach depends on the part it was in.
  const [first, second] = [one, other].map(({ line }) => ({ ...line, reached: undefined }));
  if (JSON.stringify(first) === JSON.stringify(second)) return;
  throw new UsageError(
    `seed ${one.line.seed} of ${one.line.scenario} came out differently in ${one.from} and ${other.from}: expected the same run on every machine`,
  );
}
