import { type History, isWrite, type Operation } from "../../sim/client/history.ts";
import { toSeconds } from "../../sim/kernel/time.ts";
import type { Value } from "../../sim/parts/condition.ts";
import { counted } from "../../sim/parts/counted.ts";
import type { HistoryProperty } from "../property.ts";
import { splitHistoryByItem } from "./by-item.ts";
import { fitsCounterBounds } from "./counter-bounds.ts";
import { getRegionlessItemName } from "./global-item-name.ts";
import { classifyFinalReads } from "./recovers-after-healing.ts";
import { splitTransactions } from "./single-item-operations.ts";

/**
 * A black-box durability check. After all faults have healed, every key is read once more in the
 * "audit" phase. An acknowledged write is lost if the final value can only come from writes that
 * ended before that write began. For a global table, writes in all Regions count. Queries and scans
 * are ignored.
 */
export const acknowledgedWritesSurvive: HistoryProperty = {
  kind: "history",
  needsAudit: true,
  name: "acknowledged-writes-survive",
  label: "acknowledged writes survive",
  aspect: "loss",
  violation: { noun: "write", predicate: "lost" },
  statement: "No acknowledged write is lost after all faults have healed.",
  source: "ATC '22, §5.1 (durability); claims W2, F1",

  judge(history) {
    let [acknowledged, preloaded, unchecked, keys] = [0, 0, 0, 0];
    for (const part of splitHistoryByItem(history)) {
      for (const { finalRead, writes } of listItemsReadBack(part)) {
        const covered = listCoveredWrites({ finalRead, writes });
        keys += 1;
        if (canCheck(writes, finalRead)) {
          acknowledged += covered.length;
          preloaded += covered.filter(isPreload).length;
        } else unchecked += covered.length;
      }
    }
    const lost = summarizeLostWrites(history);
    const first = lost[0];
    if (first === undefined) {
      const unread = classifyFinalReads(history).failed.length;
      if (unread > 0) {
        const reason = `${counted(unread, "item")} could not be read at the end of the run`;
        return { verdict: "unknown", checked: acknowledged, reason, isIncomplete: true };
      }
      const uncheckedNote =
        unchecked === 0
          ? ""
          : `; ${counted(unchecked, "write")} to items with several Regions, siblings or non-numeric updates could not be checked`;
      if (acknowledged === 0) {
        return {
          verdict: "unknown",
          checked: 0,
          reason: `no acknowledged write was covered by a final read${uncheckedNote}`,
        };
      }
      const preloadNote = preloaded === 0 ? "" : ` and ${counted(preloaded, "preloaded item")}`;
      const reason = `${counted(acknowledged - preloaded, "acknowledged write")} to ${counted(keys, "key")}${preloadNote}, none lost${uncheckedNote}`;
      return { verdict: "holds", checked: acknowledged, reason };
    }
    const evidence = first.isCounter
      ? `the final value of ${first.key} lacks updates, but does not show which ones`
      : `the first was r${first.request} to ${first.key}, acknowledged at ${toSeconds(first.completed ?? first.invoked)} s`;
    return {
      verdict: "broken",
      checked: acknowledged,
      count: lost.length,
      reason: `lost ${lost.length} of ${counted(acknowledged, "acknowledged write")}; ${evidence}`,
      ...(first.completed === undefined ? {} : { at: first.completed }),
      operations: lost.slice(0, 10).map(({ request }) => request),
    };
  },
};

const listCoveredWrites = ({ finalRead, writes }: ItemReadBack): readonly Operation[] =>
  writes.filter((write) => write.key === finalRead.key && isAcknowledgedBefore(write, finalRead));

/** Preloaded items appear in the history as puts that no client sent. */
const isPreload = ({ client }: Operation): boolean => client === -1;

/** Counts the workload's acknowledged writes whose loss the final reads could have revealed. */
export function countWritesReadBack(history: History): number {
  let count = 0;
  for (const part of splitHistoryByItem(history)) {
    for (const item of listItemsReadBack(part)) {
      if (!canCheck(item.writes, item.finalRead)) continue;
      count += listCoveredWrites(item).filter(({ phase }) => phase === "load").length;
    }
  }
  return count;
}

/** Acknowledged writes that the final reads show to be missing, in the order of invocation. */
export const findLostWrites = (history: History): Operation[] =>
  [...collectLostWrites(history)].sort(byInvocation);

type LostWrite = Pick<Operation, "request" | "kind" | "key" | "invoked" | "completed"> & {
  /** The item is checked by its sum, so this write only stands in for one that is missing. */
  readonly isCounter: boolean;
};

/**
 * Like `findLostWrites`, but returns only summaries, because holding the operations would keep each
 * part of the history in memory.
 */
export function summarizeLostWrites(history: History): readonly LostWrite[] {
  const lost: LostWrite[] = [];
  for (const part of splitHistoryByItem(history)) {
    const writes = collectLostWrites(part);
    if (writes.size === 0) continue;
    const updates = splitTransactions(part.operations).filter(({ kind }) => kind === "update");
    const counters = new Set(updates.map(({ key }) => key));
    for (const { request, kind, key, invoked, completed } of writes) {
      lost.push({ request, kind, key, invoked, completed, isCounter: counters.has(key) });
    }
  }
  return lost.sort(byInvocation);
}

const byInvocation = (one: Omit<LostWrite, "isCounter">, two: typeof one): number =>
  one.invoked - two.invoked || one.request - two.request;

const collectLostWrites = (history: History): ReadonlySet<Operation> =>
  new Set(
    listItemsReadBack(history).flatMap(({ writes, finalRead }) =>
      canCheck(writes, finalRead) ? findLostItemWrites(writes, finalRead) : [],
    ),
  );

interface ItemReadBack {
  readonly finalRead: Operation;
  /** The writes to the item, in any Region, that started before the final read ended. */
  readonly writes: readonly Operation[];
}

function listItemsReadBack(history: History): readonly ItemReadBack[] {
  const finalReads = [...findFinalReads(history).values()];
  const byItem = new Map<string, Operation[]>(
    finalReads.map((finalRead) => [getRegionlessItemName(finalRead), []]),
  );
  for (const operation of splitTransactions(history.operations)) {
    if (isWrite(operation)) byItem.get(getRegionlessItemName(operation))?.push(operation);
  }
  return finalReads.map((finalRead) => ({
    finalRead,
    writes: byItem
      .get(getRegionlessItemName(finalRead))!
      .filter((write) => !isAfter(write, finalRead)),
  }));
}

/**
 * Whether the final read can reveal lost writes to this item. Updates are checked by their sum,
 * which needs a single numeric value in a single Region. If several Regions add to an item, one
 * Region may overwrite another's sum. The `overwrittenUpdates` metric counts that case.
 */
const canCheck = (writes: readonly Operation[], { siblings }: Operation): boolean =>
  !writes.some(({ kind }) => kind === "update") ||
  (siblings === undefined &&
    writes.every(
      ({ kind, key, argument }) =>
        key === writes[0]!.key && (kind === "delete" || typeof argument === "number"),
    ));

/** Finds the first successful final read of each key. */
export function findFinalReads({ operations }: History): Map<string, Operation> {
  const seen = new Map<string, Operation>();
  for (const operation of operations) {
    const { phase, kind, key, outcome } = operation;
    if (phase === "audit" && kind === "get" && outcome === "ok" && !seen.has(key)) {
      seen.set(key, operation);
    }
  }
  return seen;
}

const isAfter = (write: Operation, finalRead: Operation): boolean =>
  write.invoked > (finalRead.completed ?? finalRead.invoked);

/** Whether the final read must reflect this write or a later one. */
function isAcknowledgedBefore(write: Operation, finalRead: Operation | undefined): boolean {
  if (!isWrite(write) || write.outcome !== "ok" || finalRead === undefined) return false;
  return (write.completed ?? write.invoked) < finalRead.invoked;
}

function findLostItemWrites(writes: readonly Operation[], finalRead: Operation): Operation[] {
  // No single write determines a counter's value, so it is checked against bounds.
  if (writes.some(({ kind }) => kind === "update")) return findLostAdditions(writes, finalRead);
  const seen = finalRead.siblings ?? [finalRead.result];
  const latest = Math.max(...seen.map((value) => findLatestEffectTime(writes, value)));
  return writes.filter((write) => isAcknowledgedBefore(write, finalRead) && write.invoked > latest);
}

/** The latest time at which a write that produces `value` may have taken effect. */
function findLatestEffectTime(writes: readonly Operation[], value: Value | undefined): number {
  // The item was absent before the first write.
  let latest = Number.NEGATIVE_INFINITY;
  for (const { kind, argument, outcome, completed } of writes) {
    const writtenValue = kind === "delete" ? undefined : argument;
    if (writtenValue !== value || outcome === "fail") continue;
    const end = outcome === "ok" ? completed : undefined;
    latest = Math.max(latest, end ?? Number.POSITIVE_INFINITY);
  }
  return latest;
}

/**
 * Returns the additions that a counter's final value lacks. A sum does not show which additions are
 * missing, so the most recent ones are reported.
 */
function findLostAdditions(writes: readonly Operation[], finalRead: Operation): Operation[] {
  const acknowledged = writes.filter((write) => isAcknowledgedBefore(write, finalRead));
  const onlyAdds = writes.every(({ kind, argument }) => kind === "update" && Number(argument) > 0);
  if (!onlyAdds) return fitsCounterBounds(writes, finalRead) ? [] : acknowledged.slice(-1);
  const minTotal = acknowledged.reduce((sum, { argument }) => sum + Number(argument), 0);
  let missing = minTotal - Number(finalRead.result ?? 0);
  let first = acknowledged.length;
  while (missing > 0 && first > 0) {
    first -= 1;
    missing -= Number(acknowledged[first]!.argument);
  }
  return acknowledged.slice(first);
}
