/**
 * Checks whether clients observed a single copy of the data, regardless of what the system
 * guarantees.
 */

import type {
  ComparedOperation,
  LinearizabilityResult,
} from "../../properties/comparison-result.ts";
import { linearizable } from "../../properties/histories/linearizable.ts";
import { groupWritesByItem } from "../../properties/histories/possible-writes.ts";
import { splitTransactions } from "../../properties/histories/single-item-operations.ts";
import { classifyFreshness } from "../../properties/staleness/freshness-by-value.ts";
import { isWrite, type Operation } from "../../sim/client/history.ts";
import { hasWritten } from "./write-outage.ts";
import type { ZonePartition } from "./zone-partitions.ts";

/**
 * Returns, in order, the successful reads that definitely missed a write acknowledged before they
 * started.
 */
export function findStaleReads(load: readonly Operation[]): readonly Operation[] {
  const byItem = groupWritesByItem(splitTransactions(load));
  return load.filter(
    (read) =>
      isAnsweredRead(read) && classifyFreshness(read, byItem.get(read.key) ?? []) === "stale",
  );
}

/**
 * Checks all requests as if the system guaranteed linearizability for each of them.
 *
 * @param stale the stale reads; the first one is a sufficient counterexample
 */
export function checkLinearizable(
  operations: readonly Operation[],
  [stale]: readonly Operation[],
): LinearizabilityResult {
  if (!hasWritten(operations)) {
    return { verdict: "unknown", reason: "no write was acknowledged", operations: [] };
  }
  const result = linearizable.judge({ operations: operations.map(asStrong) });
  const { verdict, reason } = result;
  if (verdict !== "broken") return { verdict, reason, operations: [] };
  const counterexample =
    stale === undefined
      ? pickLastConflict(operations, result.operations ?? [])
      : [...findPrecedingWrite(stale, operations), stale];
  return { verdict, reason, operations: counterexample.map(summarizeOperation) };
}

/**
 * Returns the latest write acknowledged before the read started, or an empty list if there is none.
 */
const findPrecedingWrite = (
  read: Operation,
  operations: readonly Operation[],
): readonly Operation[] =>
  operations
    .filter(
      ({ key, kind, outcome, completed = Number.POSITIVE_INFINITY }) =>
        key === read.key && isWrite({ kind }) && outcome === "ok" && completed < read.invoked,
    )
    .sort((one, other) => one.invoked - other.invoked)
    .slice(-1);

/**
 * Picks the last two of the conflicting operations when no single read is a counterexample. The
 * checker reports a read of several versions by itself, so the preceding write is added.
 */
function pickLastConflict(
  operations: readonly Operation[],
  conflictingRequests: readonly number[],
): readonly Operation[] {
  const counterexample = operations.filter(({ request }) =>
    conflictingRequests.slice(-2).includes(request),
  );
  const [first] = counterexample;
  if (counterexample.length !== 1 || first?.kind !== "get") return counterexample;
  return [...findPrecedingWrite(first, operations), first];
}

export const isAnsweredRead = ({ kind, outcome }: Operation): boolean =>
  kind === "get" && outcome === "ok";

export const asStrong = (operation: Operation): Operation => {
  const { promised: _, consistency: __, ...rest } = operation;
  return { ...rest, consistency: operation.kind === "get" ? "strong" : undefined };
};

const summarizeOperation = (operation: Operation): ComparedOperation => {
  const { request, process, kind, key, argument, result, siblings, invoked, completed } = operation;
  const value = kind === "get" ? (siblings?.join(" beside ") ?? result) : (argument ?? result);
  return {
    request,
    client: process,
    kind,
    key,
    value: value ?? null,
    from: invoked,
    until: completed ?? invoked,
  };
};

/**
 * Counts the keys that diverged: during a network partition, more than one side acknowledged a
 * write to the key without being able to see the other side's write. Returns undefined if there was
 * no partition.
 */
export function countDivergentKeys(
  load: readonly Operation[],
  partitions: readonly ZonePartition[],
  zoneOf: ReadonlyMap<string, string>,
): number | undefined {
  if (partitions.length === 0) return undefined;
  const divergent = new Set<string>();
  for (const { from, until, groupOf } of partitions) {
    const firstWriterGroup = new Map<string, number>();
    for (const operation of load) {
      const { key, outcome, invoked, completed = until, process } = operation;
      if (!isWrite(operation) || outcome !== "ok" || invoked < from || completed >= until) continue;
      const group = groupOf.get(zoneOf.get(process) ?? "");
      if (group === undefined) continue;
      if ((firstWriterGroup.get(key) ?? group) === group) firstWriterGroup.set(key, group);
      else divergent.add(key);
    }
  }
  return divergent.size;
}
