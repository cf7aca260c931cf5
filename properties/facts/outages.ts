/** Measures the write outages of a case, and decides which of them clients would notice. */

import type { History } from "../../sim/client/history.ts";
import {
  coversOutage,
  findOutages,
  isOnMinoritySide,
  listWriteRequests,
  minOutage,
  type Outage,
  selectLongest,
} from "../../sim/client/outage.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Measures } from "../property.ts";
import type { CaseFacts, OutageFacts } from "./case-facts.ts";
import type { LeadershipRecorder } from "./leadership.ts";
import { findLocalOutage } from "./local-outage.ts";
import {
  findReadOutages,
  isUndersampled,
  measurePossibleOutage,
  minExcess,
} from "./possible-outage.ts";

/** `equalSides` has the outages of the sides of network partitions without a single majority. */
type Outages = ReturnType<typeof findOutages>;

export interface OutageContext {
  readonly loadEnds: SimTime;
  /** The time that a write takes while the database is healthy, in µs. */
  readonly usualLatency: number;
  readonly explain?: LeadershipRecorder["explain"] | undefined;
}

/** A pause counts as an outage only if it is at least this many times the usual write latency. */
export const minSlowdown = 5;

/** Returns the shortest pause between writes that clients would notice. */
export const getShortestOutage = (usualLatency: number): number =>
  Math.max(minOutage, minSlowdown * usualLatency);

export function measureOutages(
  history: History,
  { loadEnds, usualLatency, explain }: OutageContext,
): Pick<
  CaseFacts,
  "outage" | "minorityOutage" | "localOutage" | "readOutage" | "endsInOutage" | "possibleOutage"
> & {
  readonly metrics: Measures;
} {
  const outages = findOutages(history, 0 as SimTime, loadEnds);
  const { minority } = outages;
  const isNoticeable = ({ length }: Outage): boolean => length >= getShortestOutage(usualLatency);
  const longest = selectLongest(outages);
  const reads = findReadOutages(history, 0 as SimTime, loadEnds);
  const possibleOutage = measurePossibleOutage(history, outages, reads);
  const isOutsidePartition =
    minority !== undefined &&
    !history.scopes?.isolatedSides?.some(
      ({ from, until, hasOtherClients }) =>
        hasOtherClients && from < longest.until && longest.from < until,
    );
  const local = findLocalOutage(history, loadEnds, longest);
  const { scopes = {} } = history;
  const listWrites = () => listWriteRequests(history, scopes.startsWrite);
  // A single hung write says nothing about the length of this outage.
  const shownByReads = possibleOutage > outages.longestHang ? possibleOutage : 0;
  const outage = isNoticeable(longest) && {
    ...toOutageFacts(history, longest, false),
    ...describeExtent(outages, longest, isNoticeable),
    ...(isOutsidePartition && { isOutsidePartition }),
    ...(isUndersampled(
      history,
      listWrites().filter((each) => !isOnMinoritySide(scopes, each)),
      longest,
      shownByReads,
    )
      ? { isLowerBound: true as const }
      : describeFailover(outages, longest, explain)),
  };
  return {
    ...(outage && { outage }),
    ...(reads && describeReads(reads, Math.max(longest.length, getShortestOutage(usualLatency)))),
    ...(possibleOutage > longest.length && { possibleOutage }),
    ...(outages.ongoing && { endsInOutage: true }),
    ...(minority &&
      isNoticeable(minority) && {
        minorityOutage: {
          ...toOutageFacts(history, minority, true),
          ...(isUndersampled(
            history,
            selectIsolated(history, listWrites(), minority),
            minority,
          ) && { isLowerBound: true }),
        },
      }),
    ...(local &&
      isNoticeable(local.outage) && {
        localOutage: {
          places: local.places,
          ...toOutageFacts({ ...history, operations: local.writes }, local.outage, false),
          ...(isUndersampled(history, local.writes, local.outage) && { isLowerBound: true }),
        },
      }),
    metrics: {
      longestOutage: { value: longest.length / 1_000, unit: "ms" },
      outageBegins: { value: longest.from / 1_000_000, unit: "s" },
      ...(isNoticeable(longest) &&
        longest.isUnfinished && { unfinishedOutages: { value: 1, unit: "count" } }),
      ...(minority && { minorityOutage: { value: minority.length / 1_000, unit: "ms" } }),
    },
  };
}

/** Selects all writes of the clients that were on a minority side during the outage. */
function selectIsolated({ scopes }: History, writes: History["operations"], outage: Outage) {
  const sides = scopes!.isolatedSides!.filter(
    ({ from, until, hasOtherClients }) =>
      hasOtherClients && from < outage.until && outage.from < until,
  );
  return writes.filter(({ process }) => sides.some(({ clients }) => clients.has(process)));
}

/** If writes are rare, reads can show that an outage was much longer than the writes do. */
function describeReads(outages: Outages, writeOutage: number): Pick<CaseFacts, "readOutage"> {
  const longest = selectLongest(outages);
  const { from, until, length, isUnfinished } = longest;
  if (length - writeOutage < Math.max(minExcess, writeOutage / 2)) return {};
  const isPartial = !coversOutage(outages.table, longest);
  return {
    readOutage: {
      from,
      until,
      ...(isUnfinished && { isUnfinished }),
      ...(isPartial && { isPartial }),
    },
  };
}

/** Returns the table partition that had the outage, or undefined if it was not a single one. */
const findPartition = ({ partitions }: Outages, outage: Outage): string | undefined =>
  [...partitions].find(([, each]) => each === outage)?.[0] ?? outage.partition;

/** Says whether other partitions, or the other side of a network partition, still served writes. */
function describeExtent(
  outages: Outages,
  longest: Outage,
  isNoticeable: (outage: Outage) => boolean,
): Pick<OutageFacts, "isOneSide" | "sideCount" | "partitions"> {
  const { table, partitions, equalSides } = outages;
  if (coversOutage(table, longest)) return {};
  const partition = findPartition(outages, longest);
  const isDownOnAllSides =
    partition !== undefined && coversOutage(partitions.get(partition) ?? table, longest);
  if (equalSides.includes(longest) && !isDownOnAllSides) {
    const concurrent = equalSides.filter(
      (each) => isNoticeable(each) && each.from < longest.until && longest.from < each.until,
    );
    // A side that is part of two network partitions lists the same outage twice.
    const sideCount = new Set(concurrent.map(({ from }) => from)).size;
    return { isOneSide: true, ...(sideCount > 1 && { sideCount }) };
  }
  const affected = [...partitions.values()].filter(isNoticeable).length;
  return { partitions: { affected, total: partitions.size } };
}

function describeFailover(
  outages: Outages,
  longest: Outage,
  explain: OutageContext["explain"],
): Pick<OutageFacts, "phases"> {
  if (longest.isUnfinished) return {};
  const phases = explain?.(longest.from, longest.until, findPartition(outages, longest));
  if (phases === undefined) return {};
  const takeoverAt = longest.until - phases.retries;
  // Clients count as isolated if their side stayed unavailable for at least half of their retries.
  const areClientsIsolated =
    phases.retries >= minOutage &&
    outages.equalSides.some(
      ({ from, until }) =>
        from <= takeoverAt && until - takeoverAt >= (longest.until - takeoverAt) / 2,
    );
  return { phases: { ...phases, ...(areClientsIsolated && { areClientsIsolated }) } };
}

function toOutageFacts(
  { operations, scopes }: History,
  outage: Outage,
  isMinority: boolean,
): OutageFacts {
  const { from, until, isUnfinished } = outage;
  const hasRolledBackWrites =
    scopes?.rolledBack !== undefined &&
    operations.some(
      (each) =>
        scopes.rolledBack!.has(each.request) &&
        each.outcome === "ok" &&
        each.invoked >= from + minOutage &&
        each.invoked < until &&
        isOnMinoritySide(scopes, each) === isMinority,
    );
  return {
    from,
    until,
    ...(isUnfinished && { isUnfinished }),
    ...(outage.partition !== undefined && { isPartial: true }),
    ...(hasRolledBackWrites && { hasRolledBackWrites }),
  };
}
