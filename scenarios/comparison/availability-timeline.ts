/** Builds the report's timeline of served requests, for each side of a network partition. */

import { describePlaces } from "../../properties/facts/place-names.ts";
import {
  createUnsupportedTest,
  listDividedSides,
  locateSide,
  type Side,
  selectSideRequests,
} from "../../properties/facts/side-requests.ts";
import { listWorkloadOperations } from "../../properties/metrics/workload-operations.ts";
import type { NetworkSide } from "../../properties/results/client-impact.ts";
import type { OutcomeSeries } from "../../properties/results/comparison.ts";
import type { History } from "../../sim/client/history.ts";
import { isServed, mayWrite } from "../../sim/client/request-classes.ts";
import { listSentRequests, type SentRequest } from "../../sim/client/request-latency.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";

interface TimelineOptions {
  /** The IDs of the attempts that returned stale data. */
  readonly staleRequests: ReadonlySet<number>;
  /** In µs, like the next two fields. */
  readonly deadline: number;
  /** The time at which the workload ends. */
  readonly loadEnds: number;
  readonly window: number;
}

interface TimelineEntry {
  readonly row: string;
  readonly request: SentRequest;
  readonly wasServed: boolean;
  /** The row's shares count it. Those of a side count only the time of its network partitions. */
  readonly isCounted: boolean;
}

/** With more sides, each would have too few requests to show a pattern. */
const maxSides = 3;

/**
 * Returns a row for each side, or else for writes and for reads, unless it had no requests. A
 * request is counted in the window of its first attempt.
 */
export function buildAvailabilityTimeline(
  history: History,
  networkSides: readonly NetworkSide[],
  options: TimelineOptions,
): readonly OutcomeSeries[] {
  const bySide = groupBy(listSideEntries(history, listDividedSides(networkSides)), (it) => it.row);
  const rows =
    bySide.size > 0 && bySide.size <= maxSides
      ? bySide
      : groupBy(listAccessEntries(history), (it) => it.row);
  return [...rows]
    .map(([name, entries]) => ({ name, ...countOutcomes(entries, options) }))
    .sort((one, other) => getRank(one) - getRank(other) || (one.name < other.name ? -1 : 1));
}

const getRank = ({ name }: OutcomeSeries): number => Number(name === "reads");

const listAccessEntries = ({ operations }: History): readonly TimelineEntry[] =>
  listSentRequests(listWorkloadOperations(operations)).map((request) => ({
    row: mayWrite(request.last) ? "writes" : "reads",
    request,
    wasServed: isServed(request.last),
    isCounted: true,
  }));

/** Outside a network partition, a client belongs to its side in the next one, or else in the last one. */
function listSideEntries(history: History, sides: readonly Side[]): readonly TimelineEntry[] {
  const isUnsupported = createUnsupportedTest(history);
  const hasMajority = sides.some(({ partitions }) => partitions[0]!.position === "majority");
  const periods = sides
    .flatMap((side) => side.partitions.map(({ from, until }) => ({ from, until, side })))
    .sort((one, other) => one.from - other.from);
  // During a network partition, the side's figures decide which requests count.
  const findSideOutside = ({ invoked, last }: SentRequest) => {
    const own = periods.filter(({ side }) => side.clients.includes(last.process));
    const next = own.find(({ until }) => invoked < until);
    if (next === undefined) return own.at(-1)!.side;
    return invoked < next.from ? next.side : undefined;
  };
  return sides.flatMap((side) => {
    const { position } = side.partitions[0]!;
    const row =
      hasMajority && (position === "majority" || position === "minority")
        ? `${position} side`
        : describePlaces(locateSide(history, side));
    const { requests, read, written } = selectSideRequests(history, side);
    const unserved = new Set([...read.unserved, ...written.unserved]);
    const counted = new Set([...read.served, ...written.served, ...unserved]);
    return requests
      .filter(
        (each) =>
          !isUnsupported(each.last) && (counted.has(each) || findSideOutside(each) === side),
      )
      .map((request) => ({
        row,
        request,
        wasServed: isServed(request.last) && !unserved.has(request),
        isCounted: counted.has(request),
      }));
  });
}

function countOutcomes(entries: readonly TimelineEntry[], options: TimelineOptions) {
  const { staleRequests, deadline, loadEnds, window } = options;
  const length = Math.ceil(loadEnds / window);
  const windows = Array.from({ length }, () => ({ asked: 0, fresh: 0, stale: 0, late: 0 }));
  const totals = { sent: 0, unserved: 0, late: 0 };
  for (const { request, wasServed, isCounted } of entries) {
    const isLate = wasServed && request.latency > deadline;
    if (isCounted) {
      totals.sent += 1;
      totals.unserved += Number(!wasServed);
      totals.late += Number(isLate);
    }
    // The write of a read-modify-write can follow the end of the workload.
    const counts = windows[Math.min(Math.floor(request.invoked / window), length - 1)]!;
    counts.asked += 1;
    if (isLate) counts.late += 1;
    else if (wasServed) counts[staleRequests.has(request.last.request) ? "stale" : "fresh"] += 1;
  }
  return { windows, totals };
}
