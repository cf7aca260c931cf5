/** Measures the write outages of a case, and decides which of them clients would notice. */

import type { History } from "../../sim/client/history.ts";
import {
  coversOutage,
  findOutages,
  findSlowLatency,
  isOnMinoritySide,
  listWriteRequests,
  minOutage,
  type Outage,
  selectLongest,
} from "../../sim/client/outage.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Measures } from "../property.ts";
import type { CaseFacts, OutageFacts } from "./case-facts.ts";
import type { LeadershipRecorder } from "./leadership.ts";
import { findLocalOutage, overlaps } from "./local-outage.ts";
import {
  findReadOutages,
  isClearlyLonger,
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
  const shortest = Math.max(
    getShortestOutage(usualLatency),
    findSlowLatency(history.operations, history.scopes?.faults),
  );
  const isNoticeable = ({ length }: Outage): boolean => length >= shortest;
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
  const writes = isNoticeable(longest)
    ? listWrites().filter((each) => !isOnMinoritySide(scopes, each))
    : undefined;
  const outage = writes && {
    ...toOutageFacts(history, longest, false),
    ...describeExtent(outages, longest, isNoticeable),
    ...(coversOutage(outages.table, longest) &&
      describeSeries(longest, outages.all.filter(isNoticeable), (each) =>
        isUndersampled(history, writes, each),
      )),
    ...(isOutsidePartition && { isOutsidePartition }),
    ...(isUndersampled(history, writes, longest, shownByReads)
      ? { isLowerBound: true as const }
      : describeFailover(outages, longest, explain)),
  };
  return {
    ...(outage && { outage }),
    ...(reads && describeReads(history, reads, outages, shortest)),
    ...(possibleOutage > longest.length && { possibleOutage }),
    ...(outages.ongoing && { endsInOutage: true }),
    ...(minority &&
      isNoticeable(minority) && {
        minorityOutage: describeMinority(
          history,
          listWrites(),
          minority,
          outages.allMinority.filter(isNoticeable),
        ),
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

function describeMinority(
  history: History,
  writes: History["operations"],
  longest: Outage,
  all: readonly Outage[],
): OutageFacts {
  const mayBeLonger = (outage: Outage) =>
    isUndersampled(history, selectIsolated(history, writes, outage), outage);
  return {
    ...toOutageFacts(history, longest, true),
    ...(mayBeLonger(longest) && { isLowerBound: true }),
    ...(longest.partition === undefined && describeSeries(longest, all, mayBeLonger)),
  };
}

/** Counts the separate outages. A brief pause next to a long outage may be only a few unlucky writes. */
function describeSeries(
  longest: Outage,
  all: readonly Outage[],
  mayBeLonger: (outage: Outage) => boolean,
): Pick<OutageFacts, "series"> {
  const separate = [longest];
  for (const outage of [...all].sort((one, other) => other.length - one.length)) {
    if (outage.length < Math.min(minExcess, longest.length / 2)) break;
    if (!separate.some((each) => overlaps(each, outage))) separate.push(outage);
  }
  if (separate.length === 1) return {};
  const total = separate.reduce((sum, { length }) => sum + length, 0);
  const isLowerBound = separate.some((each) => each.isUnfinished || mayBeLonger(each));
  return { series: { count: separate.length, total, ...(isLowerBound && { isLowerBound }) } };
}

/** Selects all writes of the clients that were on a minority side during the outage. */
function selectIsolated({ scopes }: History, writes: History["operations"], outage: Outage) {
  const sides = scopes!.isolatedSides!.filter(
    ({ from, until, hasOtherClients }) =>
      hasOtherClients && from < outage.until && outage.from < until,
  );
  return writes.filter(({ process }) => sides.some(({ clients }) => clients.has(process)));
}

/** Reports the longest read outage, unless a write outage at that time was about as long. */
function describeReads(
  history: History,
  outages: Outages,
  writes: Outages,
  shortest: number,
): Pick<CaseFacts, "readOutage"> {
  const longest = selectLongest(outages);
  const { from, until, length, isUnfinished } = longest;
  const writeOutage = [...writes.all, ...writes.partitions.values(), ...writes.equalSides]
    .filter((each) => overlaps(each, longest))
    .reduce((max, each) => Math.max(max, each.length), shortest);
  if (!isClearlyLonger(length, writeOutage)) return {};
  const isPartial = !coversOutage(outages.table, longest);
  const attempts = history.operations.filter(
    (each) => each.phase === "load" && !mayWrite(each) && !isOnMinoritySide(history.scopes!, each),
  );
  const mayBeLonger = (outage: Outage) => isUndersampled(history, attempts, outage);
  const noticeable = outages.all.filter((each) => each.length >= shortest);
  return {
    readOutage: {
      from,
      until,
      ...(isUnfinished && { isUnfinished }),
      ...(mayBeLonger(longest) && { isLowerBound: true }),
      ...(isPartial ? { isPartial } : describeSeries(longest, noticeable, mayBeLonger)),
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
