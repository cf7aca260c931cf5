/**
 * Finds the stale gets of any database. A read is stale if it certainly missed a write, in any
 * Region, that was acknowledged before the read began.
 */

import { getEnd, getStart, toTime } from "../../../sim/client/event-order.ts";
import { type History, isWeak, type Operation } from "../../../sim/client/history.ts";
import { trackItems } from "../../../sim/kernel/activity.ts";
import type { StaleRequest } from "../../results/incident.ts";
import { splitHistoryByItem } from "../by-item.ts";
import { getRegionlessItemName } from "../global-item-name.ts";
import { hasObservedWrite } from "../observed-writes.ts";
import { renumberReusedPositions } from "../reused-positions.ts";
import { createWriteIndex, findMissedWrites, type WriteIndex } from "./acknowledged-writes.ts";
import { type ItemState, mayHold } from "./item-states.ts";
import { indexReadBackWrites } from "./read-back-writes.ts";
import { indexWrittenItems, type WrittenItems } from "./written-items.ts";

interface StaleRead extends StaleRequest {
  readonly isEventual: boolean;
  /** How long before the read the first write that it missed was acknowledged, in µs. */
  readonly age: number;
  /** That write was made in another Region. */
  readonly isRemote: boolean;
  /** Set if the read found no item. It is "own" if the read's client had written the item. */
  readonly missing?: "own" | "other";
}

export interface CheckedReads {
  /** The successful gets of the workload. */
  total: number;
  /** Those at a level that is weaker than linearizable. */
  eventual: number;
  /** False for a system without a log, whose levels do not divide into strong and eventual. */
  hasPositions: boolean;
  /** Whether an eventual read observed an item that the workload had written. */
  hasEvidence?: boolean;
  readonly stale: StaleRead[];
}

/**
 * @param history a result of `renumberReusedPositions`
 * @param onPart receives each indexed part of the history, so that it is indexed only once
 */
export function checkReads(
  history: History,
  onPart?: (operations: readonly Operation[], index: WriteIndex) => void,
): CheckedReads {
  const reads: CheckedReads = { total: 0, eventual: 0, hasPositions: false, stale: [] };
  for (const part of splitHistoryByItem(history)) {
    const index = createWriteIndex(part.operations);
    onPart?.(part.operations, index);
    const findTestedWrite = indexReadBackWrites(part.operations);
    const isIncidental = (read: Operation, { since }: Miss): boolean => {
      const write = findTestedWrite(read);
      return write !== undefined && since > getEnd(write);
    };
    let items: WrittenItems | undefined;
    for (const read of trackItems("finding stale reads", part.operations)) {
      if (read.kind !== "get" || read.outcome !== "ok" || read.phase !== "load") continue;
      const isEventual = isWeak(read);
      reads.total += 1;
      if (isEventual) reads.eventual += 1;
      const hasPositions = !index.itemsWithoutPositions.has(read.key);
      reads.hasPositions ||= hasPositions;
      // A position does not identify the delete behind an absent item, or another Region's writes.
      const isPlaced = hasPositions && read.result !== undefined;
      const name = getRegionlessItemName(read);
      let miss = isPlaced ? compareByPosition(read, index) : undefined;
      if ((miss === undefined || isIncidental(read, miss)) && (!isPlaced || name !== read.key)) {
        items ??= indexWrittenItems(part);
        miss = compareByValue(read, name, items) ?? miss;
      }
      if (miss === undefined) continue;
      const { request, invoked: from, completed: until = from } = read;
      const { since, ...found } = miss;
      reads.stale.push({
        ...{ request, from, until, isEventual, age: from - toTime(since), ...found },
        ...(isIncidental(read, miss) && { isIncidental: true }),
      });
    }
    if (reads.eventual > 0)
      reads.hasEvidence ||= hasObservedWrite(
        part.operations,
        part.operations.filter((each) => each.kind === "get" && isWeak(each)),
      );
  }
  return reads;
}

/** Lists the request IDs of the stale gets. */
export const listStaleReads = (history: History): number[] =>
  checkReads(renumberReusedPositions(history)).stale.map(({ request }) => request);

interface Miss extends Pick<StaleRead, "missed" | "isRemote" | "missing"> {
  /** The instant at which the first missed write was acknowledged. */
  readonly since: number;
}

function compareByPosition(read: Operation, { acknowledged }: WriteIndex): Miss | undefined {
  const { since, request: missed } = findMissedWrites(
    acknowledged.get(read.key),
    read.version!,
    getStart(read),
  );
  return since === undefined ? undefined : { since, missed, isRemote: false };
}

/** A read that returned siblings is as fresh as its freshest value. */
function compareByValue(read: Operation, name: string, items: WrittenItems): Miss | undefined {
  const states = items.getStates(name);
  const values = read.siblings ?? [read.result];
  const explains = (state: ItemState): boolean => values.some((value) => mayHold(state, value));
  const seen = states.findOutdatedByValue(read, values);
  if (seen === undefined) return undefined;
  return {
    since: seen.until,
    missed: seen.replacedBy!.request,
    isRemote: seen.replacedBy!.key !== read.key,
    ...(values[0] === undefined && {
      missing: states.hasOwnWrite(read, explains) ? "own" : "other",
    }),
  };
}
