import { getStart, toTime } from "../../../sim/client/event-order.ts";
import type { History, Operation } from "../../../sim/client/history.ts";
import { countBefore } from "../../../sim/parts/collections/count-before.ts";
import { CountedValues } from "../../../sim/parts/collections/counted-values.ts";
import type { IndexDefinition } from "../../contracts/index-definition.ts";
import { defineSelection } from "../../history-analysis/history-index.ts";
import {
  getReadType,
  listReturnedItems,
  type ReadType,
  readTypes,
} from "../../history-analysis/read-results.ts";
import { renumberReusedPositions } from "../../history-analysis/reused-positions.ts";
import {
  type AcknowledgedWrite,
  findMissedWrites,
  type WriteIndex,
} from "../../history-analysis/staleness/acknowledged-writes.ts";
import type { MissingItems } from "../../history-analysis/staleness/stale-queries.ts";
import { checkQueries } from "../../history-analysis/staleness/stale-queries.ts";
import { type CheckedReads, checkReads } from "../../history-analysis/staleness/stale-reads.ts";
import { omitUnobservedItems } from "../../history-analysis/untouched-items.ts";
import type { QueryFacts } from "../../results/case-facts.ts";
import type { StaleRequest } from "../../results/incident.ts";
import type { Measure } from "../../results/measure.ts";
import type { StalenessCurve } from "../../results/run-result.ts";
import { computeSessionMetrics } from "../session-metrics.ts";
import { listWorkloadOperations } from "../workload-operations.ts";
import { measureEventualReads, measureStaleShares } from "./staleness-metrics.ts";
import { createStalenessTally, type StalenessTally } from "./tally.ts";

/**
 * Computes the staleness metrics and curves together, so that the writes are indexed only once.
 *
 * A curve gives the probability that a read returns a write that was acknowledged a given time
 * earlier. Each read is compared with one write from each earlier time interval. A simple share of
 * all reads would be near 100% whenever recently written items are rarely read. There is no curve if
 * all reads are strong, because the `linearizable` check covers those.
 */
export function computeStaleness(
  recorded: History,
  indexes: readonly IndexDefinition[] = [],
): {
  readonly queries: readonly QueryFacts[];
  readonly staleQueries: readonly StaleRequest[];
  readonly reads: CheckedReads;
  readonly metrics: Record<string, Measure>;
  readonly curves: readonly StalenessCurve[];
  /** How long before each stale eventual read the write that it missed was acknowledged. */
  readonly ages: CountedValues;
} {
  const observed = omitUnobservedItems(recorded);
  const history = renumberReusedPositions(observed);
  const { facts: queries, stale, missing, revisedPages } = checkQueries(history, indexes);
  const revised =
    revisedPages.size === 0
      ? history.operations
      : history.operations.map((each) => revisedPages.get(each) ?? each);
  const operations = omitFinalReads(revised);
  const isWeak = (type: ReadType | undefined): boolean => type === "eventual" || type === "index";
  const hasWeakReads = operations.some((operation) => isWeak(getReadType(operation)));
  const tallies = {
    strong: createStalenessTally("strong"),
    eventual: createStalenessTally("eventual"),
    index: createStalenessTally("index"),
  };
  const ages = new CountedValues();
  const onPart = (part: readonly Operation[], index: WriteIndex): void => {
    if (hasWeakReads) recordReads(tallies, part, index);
  };
  const allReads = checkReads({ ...history, operations }, onPart);
  const isCounted = ({ isIncidental }: StaleRequest) => !isIncidental;
  const reads = { ...allReads, stale: allReads.stale.filter(isCounted) };
  // Without the items that a query omitted, a curve would show only the writes that were found.
  for (const { type, ages: omitted = [] } of hasWeakReads ? missing : [])
    for (const age of omitted) {
      tallies[type].noteRead(1);
      tallies[type].noteWrite(age, false);
    }
  const absent = allReads.stale.flatMap(({ missing: writer, isEventual }): MissingItems[] =>
    writer
      ? [{ type: isEventual ? "eventual" : "strong", count: 1, own: Number(writer === "own") }]
      : [],
  );
  // The omitted initial items are no part of the workload, so they need no second count.
  const isRenumbered = history !== recorded && revised !== observed.operations;
  const metrics = {
    ...measureEventualReads(reads, ages),
    ...measureStaleShares(reads, queries),
    ...computeSessionMetrics(
      listWorkloadOperations(revised),
      [...missing, ...absent],
      isRenumbered ? listWorkloadOperations(recorded.operations) : undefined,
    ),
  };
  return {
    reads,
    queries,
    staleQueries: stale.filter(isCounted),
    metrics,
    ages,
    curves: readTypes.flatMap((type) => tallies[type].curve() ?? []),
  };
}

const omitFinalReads = defineSelection(({ phase }) => phase !== "audit");

function recordReads(
  tallies: Readonly<Record<ReadType, StalenessTally>>,
  operations: readonly Operation[],
  { acknowledged, resolveVersion, itemsWithoutPositions }: WriteIndex,
): void {
  for (const operation of operations) {
    const type = getReadType(operation);
    if (type === undefined || operation.outcome !== "ok") continue;
    for (const { item, version } of listVersionsRead(operation, resolveVersion)) {
      const writes = acknowledged.get(item);
      if (writes !== undefined && !itemsWithoutPositions.has(item))
        recordVersionRead(tallies[type], writes, version, operation);
    }
  }
}

const listVersionsRead = (
  operation: Operation,
  resolveVersion: (read: Operation) => number,
): readonly { readonly item: string; readonly version: number }[] =>
  operation.kind === "get" && operation.result === undefined
    ? [{ item: operation.key, version: resolveVersion(operation) }]
    : listReturnedItems(operation);

function recordVersionRead(
  tally: StalenessTally,
  writes: readonly AcknowledgedWrite[],
  versionRead: number,
  read: Operation,
): void {
  const { invoked } = read;
  const start = getStart(read);
  let count = countBefore(writes, start);
  if (count === 0) return;
  tally.noteRead(findMissedWrites(writes, versionRead, start).versions);
  // Walk back in time and sample the latest write of each age interval.
  while (count > 0) {
    const { at, version } = writes[count - 1]!;
    const intervalEnd = tally.noteWrite(invoked - toTime(at), version <= versionRead);
    count = countEarlierWrites(writes, count - 1, invoked - intervalEnd + 1);
  }
}

/** Counts the writes before `instant` among the first `max`. Few are later, so it searches from the end. */
function countEarlierWrites(
  writes: readonly AcknowledgedWrite[],
  max: number,
  instant: number,
): number {
  let count = max;
  for (let step = 1; step > 0;) {
    const isLater = count >= step && writes[count - step]!.at >= instant;
    if (isLater) count -= step;
    step = isLater ? 2 * step : step >> 1;
  }
  return count;
}
