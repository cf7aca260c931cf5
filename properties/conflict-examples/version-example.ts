/**
 * Chooses the pair of writes that best shows how a system resolved conflicting versions. For
 * example, this history of one key has the result "later-write-lost":
 *
 *     client A: put 1, acknowledged
 *     client B: put 2, sent afterward and acknowledged, but with an older timestamp
 *     final read: 1
 */

import { toTime } from "../../sim/client/event-order.ts";
import type { History } from "../../sim/client/history.ts";
import type { VersionDetails } from "../contracts/version-recorder.ts";
import {
  type VersionExample,
  type VersionRead,
  type VersionWrite,
  versionResults,
} from "../results/example-data.ts";
import { type KeyHistory, listKeyHistories } from "./key-history.ts";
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
  for (const keyHistory of listKeyHistories(history, suspects, details)) {
    const isSet = holdsSets(keyHistory);
    const conflicts = [
      ...(isSet ? listSetConflicts(keyHistory) : []),
      ...listAdjacentConflicts(keyHistory, isSet, findPartition),
    ];
    for (const conflict of conflicts) {
      const partition = findPartition(conflict.writes);
      const rank = rankConflict(conflict, partition !== undefined);
      if (best !== undefined && rank >= best.rank) continue;
      best = {
        rank,
        example: { ...toExample(keyHistory, conflict), isSet, ...(partition && { partition }) },
      };
    }
    examined += keyHistory.writes.length;
    if (examined > maxWrites) break;
  }
  return best?.example;
}

const maxClarity = 7;

/**
 * Lower is better. Among equal results, the clearest pair wins: a network partition counts most,
 * then a common base value, and then a common coordinator.
 */
function rankConflict({ result, writes }: VersionConflict, isPartitioned: boolean): number {
  const [first, second] = writes;
  const hasCommonBase = first.base?.length === 1 && String(first.base) === String(second.base);
  const hasOneCoordinator = first.node !== undefined && first.node === second.node;
  const clarity =
    result === "sequential"
      ? Math.min(maxClarity, second.clock?.length ?? 0)
      : 4 * Number(isPartitioned) + 2 * Number(hasCommonBase) + Number(hasOneCoordinator);
  return (maxClarity + 1) * versionResults.indexOf(result) - clarity;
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
  return {
    key,
    ...conflict,
    writes: [withTimes(first), withTimes(second)] as const,
    reads: conflict.reads.map(withTimes),
    isAnomaly,
    otherWrites: others.length,
  };
}

const withTimes = <Step extends { sent: number; ended?: number | undefined }>(
  step: Step,
): Step => ({
  ...step,
  sent: toTime(step.sent),
  ended: step.ended && toTime(step.ended),
});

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
  const finalReads = reads.filter(({ isFinal }) => isFinal);
  let [earlierEnd, nextRead] = [Number.NEGATIVE_INFINITY, 0];
  return writes.slice(1).flatMap((second, index) => {
    const [first, next] = [writes[index]!, writes[index + 2]];
    const areEarlierWritesDone = earlierEnd <= first.sent;
    earlierEnd = Math.max(earlierEnd, first.ended ?? Number.POSITIVE_INFINITY);
    if (!areEarlierWritesDone || second.ended === undefined || first.ended === undefined) return [];
    const end = Math.max(first.ended, second.ended);
    while (nextRead < reads.length && reads[nextRead]!.sent < end) nextRead += 1;
    const laterReads =
      next === undefined && finalReads.length > 0
        ? finalReads
        : reads.slice(nextRead, nextRead + 1);
    const [read] = laterReads;
    if (read === undefined || read.sent < end || (next !== undefined && read.ended >= next.sent))
      return [];
    const pair = [first, second] as const;
    const other = laterReads.find(
      ({ region, values }) => region !== read.region && String(values) !== String(read.values),
    );
    if (other !== undefined) return [{ result: "diverged", writes: pair, reads: [read, other] }];
    const verdict = classifyPair(pair, read, isSet, findPartition(pair) !== undefined);
    return verdict === undefined ? [] : [{ ...verdict, writes: pair, reads: [read] }];
  });
}

type Classification = Pick<VersionConflict, "result" | "loser"> | undefined;

/** How two writes relate. `showsFirst` and `showsSecond` mean that the read returned that write. */
interface PairFacts {
  readonly writes: WritePair;
  readonly read: VersionRead;
  readonly showsFirst: boolean;
  readonly showsSecond: boolean;
  /** The first write ended before the second began. */
  readonly isSequential: boolean;
  readonly isConcurrent: boolean;
}

function classifyPair(
  writes: WritePair,
  read: VersionRead,
  isSet: boolean,
  isPartitioned: boolean,
): Classification {
  const [first, second] = writes;
  const [showsFirst = false, showsSecond = false] = writes.map(({ kind, value }) =>
    kind === "delete" ? read.values.length === 0 : read.values.includes(value!),
  );
  const isSequential = first.ended! < second.sent;
  const secondSawFirst =
    isSequential &&
    (first.value === undefined ? second.base?.length === 0 : second.base?.includes(first.value));
  const isConcurrent =
    first.client !== second.client && !secondSawFirst && (isPartitioned || !isSequential);
  const facts = { writes, read, showsFirst, showsSecond, isSequential, isConcurrent };
  if (first.outcome !== "ok" || second.outcome !== "ok") return classifyUnacknowledged(facts);
  if (read.values.length > 1) {
    if (!showsFirst || !showsSecond || first.value === second.value) return undefined;
    if (secondSawFirst) return { result: "false-conflict" };
    return isSet ? undefined : { result: "siblings" };
  }
  if (secondSawFirst && showsSecond && !showsFirst) return { result: "sequential" };
  return isSet ? undefined : classifyOverwrite(facts);
}

function classifyUnacknowledged(facts: PairFacts): Classification {
  const { writes, showsFirst, showsSecond, isConcurrent } = facts;
  const loser = writes[0].outcome === "ok" ? 1 : 0;
  const [showsLoser, showsOther] =
    loser === 0 ? [showsFirst, showsSecond] : [showsSecond, showsFirst];
  // A rejected write had no effect, even if the other write had the same value.
  const isOtherKept = showsOther && (!showsLoser || writes[loser].outcome === "fail");
  const isClearExample = isConcurrent && writes[1 - loser]!.outcome === "ok" && isOtherKept;
  return isClearExample ? { result: "not-acknowledged", loser } : undefined;
}

/** Classifies two acknowledged writes, of which the read returned at most one. */
function classifyOverwrite(facts: PairFacts): Classification {
  const { writes, read, showsFirst, showsSecond, isSequential, isConcurrent } = facts;
  const [first, second] = writes;
  const hasOlderTimestamp = (second.timestamp ?? Infinity) < (first.timestamp ?? -Infinity);
  // An earlier read may simply be stale, unless the timestamps show that the write has lost.
  if (!read.isFinal && !hasOlderTimestamp) return undefined;
  const hasWinner = showsFirst !== showsSecond;
  const loser = showsFirst ? 1 : 0;
  if (hasWinner && isMixedRow(writes[1 - loser]!, writes[loser], read))
    return { result: "mixed-row" };
  if (first.kind === "update" && second.kind === "update") {
    if (String(first.base) !== String(second.base) || !(showsFirst || showsSecond))
      return undefined;
    // Equal results do not show which of the two increments survived.
    return { result: "increment-lost", ...(hasWinner && { loser }) };
  }
  if (!hasWinner) return undefined;
  if (showsFirst && isSequential)
    return { result: second.kind === "delete" ? "key-returned" : "later-write-lost", loser };
  return isConcurrent ? { result: "one-kept", loser } : undefined;
}

/** True if the row has the winner's value but a column that only the other write set. */
const isMixedRow = (winner: VersionWrite, other: VersionWrite, { columns = {} }: VersionRead) =>
  Object.entries(winner.columns ?? {}).some(
    ([name, value]) =>
      columns[name] !== undefined &&
      columns[name] !== value &&
      columns[name] === other.columns?.[name],
  );
