/** How often reads went back in time, by where they looked. */

import { isWrite, type Operation } from "../../sim/client/history.ts";
import {
  countSessionReads,
  type Guarantee,
  type SessionCounts,
} from "../histories/session-reads.ts";
import { type ReadType, readTypeOf, readTypes } from "../histories/shown-items.ts";
import type { Measure } from "../result.ts";

/**
 * Only where somebody reads replicas or indexes: strong reads alone have `linearizable`. None where
 * answers do not say which write they show.
 *
 * `strongUnlikeOwnWrites`, `strongBackInTime` and so on, where clients query a global index: items read
 * that broke read-your-writes or monotonic reads, as a share of those read in that way. Then counts of
 * what broke each guarantee: `eventualReadYourWritesBroken` and so on, for each type of read that there
 * was, and `monotonicWritesBroken`.
 */
export function sessions(load: readonly Operation[]): Record<string, Measure> {
  const isWeak = load.some((operation) => {
    const type = readTypeOf(operation);
    return type === "eventual" || type === "index";
  });
  const asksIndexes = load.some(({ range }) => range?.index !== undefined);
  if ((!isWeak && !asksIndexes) || !load.some(isWrite)) return {};
  const reads = countSessionReads(load);
  if (reads.unplaced > 0) return {};
  const asked = readTypes.filter((type) => reads.seen[type] > 0);
  return {
    ...(asksIndexes ? sharesOf(reads, asked) : {}),
    ...(isWeak ? countsOf(reads, asked) : {}),
  };
}

function sharesOf(reads: SessionCounts, types: readonly ReadType[]): Record<string, Measure> {
  const share = (type: ReadType, guarantee: Guarantee): Measure => ({
    value: reads.count(type, guarantee) / reads.seen[type],
    unit: "share of items read",
  });
  return Object.fromEntries(
    types.flatMap((type) => [
      [`${type}UnlikeOwnWrites`, share(type, "read-your-writes")],
      [`${type}BackInTime`, share(type, "monotonic-reads")],
    ]),
  );
}

const counted = [
  ["ReadYourWritesBroken", "read-your-writes"],
  ["MonotonicReadsBroken", "monotonic-reads"],
  ["WritesFollowReadsBroken", "writes-follow-reads"],
  ["CausalBroken", "causal"],
] as const;

function countsOf(reads: SessionCounts, types: readonly ReadType[]): Record<string, Measure> {
  const count = (type: ReadType | undefined, guarantee: Guarantee): Measure => ({
    value: reads.count(type, guarantee),
    unit: "count",
  });
  const judged = counted.filter(([, guarantee]) => guarantee !== "causal" || reads.isCausalKnown);
  return Object.fromEntries([
    ...types.flatMap((type) =>
      judged.map(([name, guarantee]) => [`${type}${name}`, count(type, guarantee)] as const),
    ),
    ["monotonicWritesBroken", count(undefined, "monotonic-writes")] as const,
  ]);
}
