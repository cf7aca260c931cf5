/** Chooses the pair of writes that best shows how a system resolved conflicting versions. */

import type { History } from "../../sim/client/history.ts";
import {
  type VersionExample,
  type VersionRead,
  type VersionWrite,
  versionResults,
} from "./example-data.ts";
import { type KeyHistory, listKeyHistories, type VersionDetails } from "./key-history.ts";
import { holdsSets, listSetConflicts, type VersionConflict } from "./set-conflicts.ts";

type WritePair = VersionExample["writes"];

export interface VersionSearch {
  /** The requests that failed checks point to. Their keys are examined first. */
  readonly suspects: ReadonlySet<number>;
  readonly details: VersionDetails | undefined;
  /** Returns the network partition that separated the two clients when both wrote. */
  readonly findPartition: (writes: WritePair) => VersionExample["partition"];
}

/** No further key is examined after this many writes. */
const maxWrites = 10_000;

export function findVersionExample(
  history: History,
  { suspects, details, findPartition }: VersionSearch,
): VersionExample | undefined {
  let best: { readonly example: VersionExample; readonly rank: number } | undefined;
  let examined = 0;
  for (const item of listKeyHistories(history, suspects, details)) {
    const isSet = holdsSets(item);
    const conflicts = [
      ...(isSet ? listSetConflicts(item) : []),
      ...listAdjacentConflicts(item, isSet, findPartition),
    ];
    for (const conflict of conflicts) {
      const partition = findPartition(conflict.writes);
      const rank = rankConflict(conflict, partition !== undefined);
      if (best !== undefined && rank >= best.rank) continue;
      best = {
        rank,
        example: { ...toExample(item, conflict), isSet, ...(partition && { partition }) },
      };
    }
    examined += item.writes.length;
    if (examined > maxWrites) break;
  }
  return best?.example;
}

/** Lower is better. Among equal results, the pair that is easiest to follow wins. */
function rankConflict({ result, writes }: VersionConflict, isPartitioned: boolean): number {
  const [first, second] = writes;
  const hasAncestor = first.base?.length === 1 && String(first.base) === String(second.base);
  const hasOneCoordinator = first.node !== undefined && first.node === second.node;
  const clarity =
    result === "sequential"
      ? Math.min(7, second.clock?.length ?? 0)
      : 4 * Number(isPartitioned) + 2 * Number(hasAncestor) + Number(hasOneCoordinator);
  return 8 * versionResults.indexOf(result) - clarity;
}

function toExample({ key, writes }: KeyHistory, conflict: VersionConflict) {
  const [first, second] = conflict.writes;
  const others = writes.filter(
    (each) =>
      each !== first &&
      each !== second &&
      each.outcome !== "fail" &&
      each.sent >= first.sent &&
      each.sent <= conflict.reads[0]!.sent,
  );
  const isAnomaly =
    versionResults.indexOf(conflict.result) <= versionResults.indexOf("false-conflict");
  return { key, ...conflict, isAnomaly, otherWrites: others.length };
}

/**
 * Lists consecutive writes with a read that only these two can explain: all earlier writes had ended
 * before them, and no later write began before the read ended.
 */
function listAdjacentConflicts(
  { writes: all, reads }: KeyHistory,
  isSet: boolean,
  findPartition: VersionSearch["findPartition"],
): VersionConflict[] {
  const writes = all.filter(({ outcome, error }) => outcome !== "fail" || error !== "throttled");
  const finals = reads.filter(({ isFinal }) => isFinal);
  let [earlierEnd, nextRead] = [Number.NEGATIVE_INFINITY, 0];
  return writes.slice(1).flatMap((second, index) => {
    const [first, next] = [writes[index]!, writes[index + 2]];
    const isClean = earlierEnd <= first.sent;
    earlierEnd = Math.max(earlierEnd, first.ended ?? Number.POSITIVE_INFINITY);
    if (!isClean || second.ended === undefined || first.ended === undefined) return [];
    const end = Math.max(first.ended, second.ended);
    while (nextRead < reads.length && reads[nextRead]!.sent < end) nextRead += 1;
    const after =
      next === undefined && finals.length > 0 ? finals : reads.slice(nextRead, nextRead + 1);
    const [read] = after;
    if (read === undefined || read.sent < end || (next !== undefined && read.ended >= next.sent))
      return [];
    const pair = [first, second] as const;
    const other = after.find(
      ({ region, values }) => region !== read.region && String(values) !== String(read.values),
    );
    if (other !== undefined) return [{ result: "diverged", writes: pair, reads: [read, other] }];
    const verdict = classifyPair(pair, read, isSet, findPartition(pair) !== undefined);
    return verdict === undefined ? [] : [{ ...verdict, writes: pair, reads: [read] }];
  });
}

function classifyPair(
  writes: WritePair,
  read: VersionRead,
  isSet: boolean,
  isPartitioned: boolean,
): Pick<VersionConflict, "result" | "loser"> | undefined {
  const [first, second] = writes;
  const [hasFirst, hasSecond] = writes.map(({ kind, value }) =>
    kind === "delete" ? read.values.length === 0 : read.values.includes(value!),
  );
  const isLater = first.ended! < second.sent;
  const hadSeen =
    isLater &&
    (first.value === undefined ? second.base?.length === 0 : second.base?.includes(first.value));
  const isConcurrent = first.client !== second.client && !hadSeen && (isPartitioned || !isLater);
  if (first.outcome !== "ok" || second.outcome !== "ok") {
    const loser = first.outcome === "ok" ? 1 : 0;
    const [hasLoser, hasOther] = loser === 0 ? [hasFirst, hasSecond] : [hasSecond, hasFirst];
    // A rejected write had no effect, even if the other write had the same value.
    const isOtherKept = hasOther && (!hasLoser || writes[loser].outcome === "fail");
    const isShown = isConcurrent && writes[1 - loser]!.outcome === "ok" && isOtherKept;
    return isShown ? { result: "not-acknowledged", loser } : undefined;
  }
  if (read.values.length > 1) {
    if (!hasFirst || !hasSecond || first.value === second.value) return undefined;
    if (hadSeen) return { result: "false-conflict" };
    return isSet ? undefined : { result: "siblings" };
  }
  if (hadSeen && hasSecond && !hasFirst) return { result: "sequential" };
  if (isSet) return undefined;
  // An earlier read may simply be stale, unless the timestamps show that the write has lost.
  const isSettled =
    read.isFinal || (second.timestamp ?? Number.NaN) < (first.timestamp ?? Number.NaN);
  if (!isSettled) return undefined;
  if (
    hasFirst !== hasSecond &&
    isMixedRow(writes[hasFirst ? 0 : 1], writes[hasFirst ? 1 : 0], read)
  )
    return { result: "mixed-row" };
  if (first.kind === "update" && second.kind === "update") {
    // Equal results do not show which of the two increments survived.
    if (String(first.base) !== String(second.base) || !(hasFirst || hasSecond)) return undefined;
    return { result: "increment-lost", ...(hasFirst !== hasSecond && { loser: hasFirst ? 1 : 0 }) };
  }
  if (hasFirst === hasSecond) return undefined;
  if (hasFirst && isLater)
    return { result: second.kind === "delete" ? "key-returned" : "later-write-lost", loser: 1 };
  return isConcurrent ? { result: "one-kept", loser: hasFirst ? 1 : 0 } : undefined;
}

/** True if the row has the winner's value but a column that only the other write set. */
const isMixedRow = (winner: VersionWrite, other: VersionWrite, { columns = {} }: VersionRead) =>
  Object.entries(winner.columns ?? {}).some(
    ([name, value]) =>
      columns[name] !== undefined &&
      columns[name] !== value &&
      columns[name] === other.columns?.[name],
  );
