import { type History, isWrite, type Operation } from "../../sim/client/history.ts";
import { toSeconds } from "../../sim/kernel/time.ts";
import type { Value } from "../../sim/parts/condition.ts";
import { counted } from "../../sim/parts/counted.ts";
import type { HistoryProperty } from "../property.ts";
import { anyRegions } from "./any-regions.ts";
import { partsByItem } from "./by-item.ts";
import { fitsCounterBounds } from "./counter-bounds.ts";
import { classifyFinalReads } from "./recovers-after-healing.ts";
import { singly } from "./singly.ts";

/**
 * Judged from outside: after everything has healed, every key is read once more. An acknowledged write
 * is lost if what that read sees can only stem from writes that were over before it began; of a
 * global table, in any Region. Queries and scans have no say.
 */
export const acknowledgedWritesSurvive: HistoryProperty = {
  kind: "history",
  needsAudit: true,
  name: "acknowledged-writes-survive",
  statement: "No write that a client was told is done is missing after everything has healed.",
  source: "ATC '22, §5.1 (durability); claims W2, F1",

  judge(history) {
    let [acknowledged, unchecked, keys] = [0, 0, 0];
    for (const part of partsByItem(history)) {
      for (const { finalRead, writes } of itemsReadBack(part)) {
        const { length } = writes.filter(
          (write) => write.key === finalRead.key && isAcknowledgedBefore(write, finalRead),
        );
        keys += 1;
        if (canCheck(writes, finalRead)) acknowledged += length;
        else unchecked += length;
      }
    }
    const lost = lostInParts(history);
    const first = lost[0];
    if (first === undefined) {
      const unread = classifyFinalReads(history).failed.length;
      if (unread > 0) {
        const reason = `${counted(unread, "item")} could not be read at the end`;
        return { verdict: "unknown", checked: acknowledged, reason, isIncomplete: true };
      }
      const rest =
        unchecked === 0
          ? ""
          : `; ${counted(unchecked, "write")} to items with several Regions, siblings or non-numeric updates could not be checked`;
      if (acknowledged === 0) {
        return {
          verdict: "unknown",
          checked: 0,
          reason: `no acknowledged write was read at the end${rest}`,
        };
      }
      const reason = `${counted(acknowledged, "acknowledged write")} to ${counted(keys, "key")}, none lost${rest}`;
      return { verdict: "holds", checked: acknowledged, reason };
    }
    return {
      verdict: "broken",
      checked: acknowledged,
      reason: `${lost.length} of ${counted(acknowledged, "acknowledged write")} lost, first r${first.request} to ${first.key}, acknowledged at ${toSeconds(first.completed ?? first.invoked)} s`,
      ...(first.completed === undefined ? {} : { at: first.completed }),
      operations: lost.slice(0, 10).map(({ request }) => request),
    };
  },
};

/** Acknowledged writes that the final reads show to be missing, in the order of invocation. */
export const lostWrites = (history: History): Operation[] =>
  [...lostIn(history)].sort(byInvocation);

type Lost = Pick<Operation, "request" | "key" | "invoked" | "completed">;

/** What is to be told of them: the operations themselves would keep their part in memory. */
export function lostInParts(history: History): readonly Lost[] {
  const lost: Lost[] = [];
  for (const part of partsByItem(history)) {
    for (const { request, key, invoked, completed } of lostIn(part)) {
      lost.push({ request, key, invoked, completed });
    }
  }
  return lost.sort(byInvocation);
}

const byInvocation = (one: Lost, two: Lost): number =>
  one.invoked - two.invoked || one.request - two.request;

const lostIn = (history: History): ReadonlySet<Operation> =>
  new Set(
    itemsReadBack(history).flatMap(({ writes, finalRead }) =>
      canCheck(writes, finalRead) ? lostOf(writes, finalRead) : [],
    ),
  );

interface ItemReadBack {
  readonly finalRead: Operation;
  /** The writes to the item, in any Region, that started before the final read ended. */
  readonly writes: readonly Operation[];
}

function itemsReadBack(history: History): readonly ItemReadBack[] {
  const found = [...finalReads(history).values()];
  const byItem = new Map<string, Operation[]>(
    found.map((finalRead) => [anyRegions(finalRead), []]),
  );
  for (const operation of singly(history.operations)) {
    if (isWrite(operation)) byItem.get(anyRegions(operation))?.push(operation);
  }
  return found.map((finalRead) => ({
    finalRead,
    writes: byItem.get(anyRegions(finalRead))!.filter((write) => !isAfter(write, finalRead)),
  }));
}

/**
 * Updates are checked by their sum, which needs one numeric value. Where several Regions add to an item, one
 * may overwrite the sum of another; `overwrittenUpdates` counts that.
 */
const canCheck = (writes: readonly Operation[], { siblings }: Operation): boolean =>
  !writes.some(({ kind }) => kind === "update") ||
  (siblings === undefined &&
    writes.every(
      ({ kind, key, argument }) =>
        key === writes[0]!.key && (kind === "delete" || typeof argument === "number"),
    ));

/** The first answered final read of each key. */
export function finalReads({ operations }: History): Map<string, Operation> {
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

/** Whether the final read must have seen this write, or what came after it. */
function isAcknowledgedBefore(write: Operation, finalRead: Operation | undefined): boolean {
  if (!isWrite(write) || write.outcome !== "ok" || finalRead === undefined) return false;
  return (write.completed ?? write.invoked) < finalRead.invoked;
}

function lostOf(writes: readonly Operation[], finalRead: Operation): Operation[] {
  // Sums have no one write that made them: judged by their bounds.
  if (writes.some(({ kind }) => kind === "update")) return lostAdds(writes, finalRead);
  const seen = finalRead.siblings ?? [finalRead.result];
  const latest = Math.max(...seen.map((value) => latestMaker(writes, value)));
  return writes.filter((write) => isAcknowledgedBefore(write, finalRead) && write.invoked > latest);
}

/** Latest instant at which a write that leaves what was seen may have taken effect. */
function latestMaker(writes: readonly Operation[], seen: Value | undefined): number {
  // Nothing was there before the first write.
  let latest = Number.NEGATIVE_INFINITY;
  for (const { kind, argument, outcome, completed } of writes) {
    const leaves = kind === "delete" ? undefined : argument;
    if (leaves !== seen || outcome === "fail") continue;
    const end = outcome === "ok" ? completed : undefined;
    latest = Math.max(latest, end ?? Number.POSITIVE_INFINITY);
  }
  return latest;
}

/** A sum does not show which additions it lacks, so the most recent ones are blamed. */
function lostAdds(writes: readonly Operation[], finalRead: Operation): Operation[] {
  const acknowledged = writes.filter((write) => isAcknowledgedBefore(write, finalRead));
  const onlyAdds = writes.every(({ kind, argument }) => kind === "update" && Number(argument) > 0);
  if (!onlyAdds) return fitsCounterBounds(writes, finalRead) ? [] : acknowledged.slice(-1);
  const least = acknowledged.reduce((sum, { argument }) => sum + Number(argument), 0);
  let missing = least - Number(finalRead.result ?? 0);
  let first = acknowledged.length;
  while (missing > 0 && first > 0) {
    first -= 1;
    missing -= Number(acknowledged[first]!.argument);
  }
  return acknowledged.slice(first);
}
