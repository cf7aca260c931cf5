/** Counts what became of a case's acknowledged writes, and explains it. */

import type { OverwriteCounts } from "../history-analysis/overwrite-causes.ts";
import type { Loss, WriteFacts } from "../results/case-facts.ts";
import type { LossKind } from "../results/incident.ts";
import type { Measures } from "../results/measure.ts";
import type { CaseResult, PropertyResult } from "../results/run-result.ts";

export const survivalCheck = "acknowledged-writes-survive";

type MeasuredWrites = Pick<CaseResult, "measures" | "properties" | "evidence"> & {
  /** The kind of each lost write. */
  readonly lost: readonly { readonly loss: LossKind }[];
  /** Why the final reads may miss a write that a replica has. */
  readonly weakReadCause?: string | undefined;
  readonly overwrites?: OverwriteCounts | undefined;
};

export function summarizeWrites(result: MeasuredWrites): WriteFacts {
  const { evidence, properties } = result;
  const metrics = result.measures;
  const survival = properties.find(({ name }) => name === survivalCheck);
  const acknowledged = evidence?.writesAcknowledged ?? metrics.acknowledged?.value ?? 0;
  const readBack = metrics.writesReadBack?.value ?? evidence?.writesReadBack ?? survival?.checked;
  return {
    acknowledged,
    checked: survival?.verdict === "unknown" ? 0 : Math.min(readBack ?? 0, acknowledged),
    losses: listLosses(result),
    ...(metrics.appliedTwice && { appliedTwice: metrics.appliedTwice.value }),
  };
}

function listLosses(result: MeasuredWrites): readonly Loss[] {
  const read = (name: string): number => result.measures[name]?.value ?? 0;
  const { lost } = result;
  const counts: Partial<Record<LossKind, number>> = {};
  for (const { loss } of lost) counts[loss] = (counts[loss] ?? 0) + 1;
  // A failover that leaves the logs diverged can also lose writes without a rollback.
  if (counts["rolled-back"] && counts.missing)
    [counts["rolled-back"], counts.missing] = [counts["rolled-back"] + counts.missing, 0];
  // A counter also lacks the lost writes, and overwritten increments are among the conflicts.
  const updates = Math.max(read("lostUpdates"), lost.length === 0 ? read("lostIncrements") : 0);
  if (updates > lost.length) counts["lost-updates"] = updates;
  if (!counts.overwritten)
    counts.conflicts = read("writeConflicts") - (counts["conditional-conflicts"] ?? 0);
  counts.unread = read("missedByFinalReads");
  counts["lost-additions"] = Math.round(read("additions") * read("lostSetAdditions"));
  return (Object.entries(counts) as [LossKind, number][])
    .filter(([, count]) => count > 0)
    .sort(([, one], [, other]) => other - one)
    .map(([kind, count]) => {
      const cause = explainLoss(kind, result);
      const isLowerBound = kind === "lost-updates" && !isUpdateCountExact(result.measures);
      return { kind, count, ...(isLowerBound && { isLowerBound }), ...(cause && { cause }) };
    });
}

/**
 * A counter's final value gives the exact loss only if it was read, every attempt had a known
 * outcome, and nothing but gets and puts can have changed it.
 */
const isUpdateCountExact = (metrics: Measures): boolean =>
  metrics.writeAttemptsIndeterminate?.value === 0 &&
  (metrics.requestTypes?.value ?? 0) <= 2 &&
  !metrics.expiredItems?.value &&
  (metrics.writesReadBack?.value ?? Infinity) >= (metrics.acknowledged?.value ?? 0) &&
  metrics.transactionsPerSecond === undefined;

function explainOverwrites(counts: OverwriteCounts | undefined): string {
  const race = "clients overwrote values that had changed since their read";
  if (!counts?.afterStaleRead) return race;
  return counts.afterFreshRead === 0
    ? "clients overwrote values that their stale reads had missed"
    : `${race}, or that a stale read had missed`;
}

function explainLoss(kind: LossKind, result: MeasuredWrites): string | undefined {
  const { properties, evidence, weakReadCause, overwrites } = result;
  const metrics = result.measures;
  const failures = properties.filter(({ verdict }) => verdict === "broken");
  if (kind === "rolled-back") return "rolled back, because the surviving log did not have them";
  if (kind === "conditional-conflicts")
    return "each Region evaluates conditions on its own replica, and the last writer wins";
  // The loss may be a bug, which no documented behavior explains.
  const isSuspect = ({ kind, aspect, expected, notGuaranteed }: PropertyResult): boolean =>
    expected === "holds" && !notGuaranteed && kind !== "figure" && aspect !== "availability";
  if (failures.some(isSuspect)) return undefined;
  switch (kind) {
    case "overwritten":
      return "the last writer wins between Regions";
    case "conflicts":
      return "the last writer wins between Regions; unlike an increment, a put or delete replaces the whole item, so data is lost only if it depended on the old value";
    case "unread":
      return weakReadCause && `still on at least one replica, but ${weakReadCause}`;
    case "lost-updates":
      // Otherwise, the cause of the lost writes may explain the lost updates too.
      return !metrics.lostUpdates || result.lost.length > 0
        ? undefined
        : explainOverwrites(overwrites);
    case "lost-additions":
      return (
        failures.find(({ aspect }) => aspect === "loss")?.because ??
        (result.lost.length === 0 ? "another put replaced the set without them" : undefined)
      );
    case "missing":
    case "undone-deletes":
      return (
        failures.find(({ name }) => name === survivalCheck)?.because ??
        evidence?.skipped.find(
          ({ name, cause }) => name === survivalCheck && cause === "not-guaranteed",
        )?.reason
      );
  }
}

/**
 * An unconditional put replaces the item in any case, so a conflict affects only some applications.
 * A repair can restore a write that a replica still has.
 */
export const isSevereLoss = (kind: LossKind): boolean => kind !== "conflicts" && kind !== "unread";

/** True if the check counts the same writes as the facts do. */
export const isCountedAsLoss = (check: string, losses: WriteFacts["losses"]): boolean =>
  losses.some(({ kind }) => isSevereLoss(kind)) &&
  [survivalCheck, "set-additions-survive", "no-lost-updates"].includes(check);
