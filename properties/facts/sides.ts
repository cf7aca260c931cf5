/** Measures what the clients on each side of a network partition were served. */

import type { History, Operation } from "../../sim/client/history.ts";
import { Gaps, getLength, maxSilence, selectConnected } from "../../sim/client/outage.ts";
import type { Attempt } from "../../sim/client/outage-attempts.ts";
import { minOutage } from "../../sim/client/outage-attempts.ts";
import { classifyFailure, isServed, mayWrite } from "../../sim/client/request-classes.ts";
import {
  groupAttemptsByRequest,
  type SentRequest,
  selectDuringPartitions,
} from "../../sim/client/request-latency.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { overlaps, type Period } from "../history-analysis/periods.ts";
import { getShortestOutage, listOutages } from "../metrics/outage-list.ts";
import { joinRelapses, toPartial } from "../metrics/outages.ts";
import { quantile } from "../metrics/quantile.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { NetworkSide } from "../results/client-impact.ts";
import type { Measures } from "../results/measure.ts";
import type { SideFacts } from "../results/table-facts.ts";

type Side = Pick<NetworkSide, "zones" | "regions" | "clients" | "partitions">;

/** Returns an entry for each side with clients. The repetitions of a network partition share theirs. */
export function summarizeSides(
  history: History,
  sides: readonly NetworkSide[],
  loadEnds: number,
): readonly SideFacts[] {
  const divisions = groupBy(sides[0]?.partitions.keys() ?? [], (index) =>
    sides.map(({ partitions: { [index]: each } }) => `${each!.group} ${each!.position}`).join(),
  );
  let gaps: readonly Gaps[] | undefined;
  return [...divisions.values()].flatMap((indexes) => {
    const own = joinSides(sides, indexes).filter(({ clients }) => clients.length > 0);
    if (own.length < 2) return [];
    gaps ??= [new Gaps(history, 0, loadEnds), new Gaps(history, 0, loadEnds, "read")];
    const periods = own[0]!.partitions.map(({ from, until }) => ({ from, until }));
    return own.map((side) => ({
      ...(divisions.size > 1 && { periods }),
      ...summarizeSide(history, side, gaps!),
    }));
  });
}

/** Joins the sides that the network partitions with these indexes did not separate. */
function joinSides(sides: readonly NetworkSide[], indexes: readonly number[]): readonly Side[] {
  const select = ({ partitions }: NetworkSide) => indexes.map((index) => partitions[index]!);
  const isIsolatedMeanwhile = (side: NetworkSide) =>
    select(side)[0]!.position !== "minority" &&
    side.partitions.some(
      (other) => other.position === "minority" && select(side).some((it) => overlaps(it, other)),
    );
  const groups = groupBy(sides, (side) =>
    isIsolatedMeanwhile(side) ? undefined : select(side)[0]!.group,
  );
  return [...groups.values()].map((members) => ({
    zones: members.flatMap(({ zones }) => zones),
    ...(members.every(({ regions }) => regions) && {
      regions: members.flatMap((it) => it.regions!),
    }),
    clients: members.flatMap(({ clients }) => clients),
    partitions: select(members[0]!),
  }));
}

function summarizeSide(history: History, side: Side, gaps: readonly Gaps[]): SideFacts {
  const { partitions } = side;
  const clients = new Set(side.clients);
  const operations = listWorkloadOperations(history.operations).filter(({ process }) =>
    clients.has(process),
  );
  const requests = groupAttemptsByRequest(operations).map((request): SentRequest => {
    const { invoked, completed = invoked, attempts } = request;
    // `attempts` is absent if there was only one, and the request is then that operation.
    return {
      invoked,
      latency: completed - invoked,
      last: attempts?.at(-1) ?? (request as Operation),
    };
  });
  const writes = requests.filter(({ last }) => mayWrite(last));
  // A long outage can delay most writes, so the usual latency is the 10th percentile.
  const servedWrites = writes.filter(({ last }) => isServed(last));
  const shortestOutage = getShortestOutage(findLatency(servedWrites, 0.1));
  const reads = requests.filter(({ last }) => !mayWrite(last));
  const read = selectDuringPartitions(reads, side, shortestOutage);
  const written = selectDuringPartitions(writes, side, shortestOutage);
  const { position } = partitions[0]!;
  const rolledBack = written.served.filter(({ last }) =>
    history.scopes?.rolledBack?.has(last.request),
  ).length;
  const sent = requests.filter(({ invoked }) =>
    partitions.some(({ from, until }) => from <= invoked && invoked < until),
  );
  const servedAfterHeal =
    sent.filter(({ last }) => isServed(last)).length - read.served.length - written.served.length;
  const throttledWrites = sent.filter(
    ({ last }) => mayWrite(last) && classifyFailure(last)?.cause === "throttled",
  ).length;
  const isUnsupported = createUnsupportedTest(history);
  const count = (during: typeof read, isWrite: boolean) => {
    const unsupported = sent.filter(
      ({ last }) => mayWrite(last) === isWrite && isUnsupported(last),
    ).length;
    return {
      sent: during.sent - unsupported,
      served: during.served.length,
      ...(unsupported > 0 && { unsupported }),
    };
  };
  return {
    position,
    places: locateSide(history, side),
    reads: count(read, false),
    writes: count(written, true),
    ...(servedAfterHeal > 0 && { servedAfterHeal }),
    ...(throttledWrites > 0 && { throttledWrites }),
    ...(rolledBack > 0 && { rolledBack }),
    ...(written.served.length > 0 && { writeLatency: findLatency(written.served, 0.5) }),
    ...summarizeOutages(
      gaps.map((each) => findSideOutages(history, side, each)),
      partitions,
    ),
  };
}

function findSideOutages(history: History, side: Side, gaps: Gaps) {
  const clients = new Set(side.clients);
  const isOwn = ({ operation }: Attempt) => clients.has(operation.process);
  const isConnected =
    side.partitions[0]!.position === "majority" ? selectConnected(history) : undefined;
  const outages = gaps.findOutages((all) => all.some(isOwn) && isConnected?.(all) !== false);
  const listed = listOutages(history, gaps, outages)
    .map(toPartial)
    .filter((outage) => side.partitions.some((each) => overlaps(each, outage)));
  return { ...outages, listed, attempts: gaps.attempts.filter((it) => it.isWaiting && isOwn(it)) };
}

type SideOutages = ReturnType<typeof findSideOutages>;

/** @param byAccess the outages of writes, and then those of reads */
function summarizeOutages(
  byAccess: readonly SideOutages[],
  partitions: readonly Period[],
): Pick<SideFacts, "outage" | "outageCount" | "possibleOutage" | "isAvailable"> {
  const listed = joinRelapses(byAccess[0]!.listed);
  const outageCount = listed.filter((one) => listed.find((it) => overlaps(it, one)) === one).length;
  const results = partitions.flatMap((partition) =>
    byAccess
      .filter(({ attempts }) => attempts.length > 0)
      .map((outages) => isServedAtHealing(outages, partition)),
  );
  const isDecided = results.includes(false) || (results.length > 0 && results.every(Boolean));
  const possible = byAccess[0]!.troubles
    .filter((trouble) => partitions.some((each) => overlaps(each, trouble)))
    .reduce((max, { extent }) => Math.max(max, getLength(extent)), 0);
  return {
    ...(!listed[0] &&
      possible >= minOutage && { possibleOutage: Number.isFinite(possible) ? possible : null }),
    ...(listed[0] && { outage: listed[0] }),
    ...(outageCount > 1 && { outageCount }),
    ...(isDecided && { isAvailable: !results.includes(false) }),
  };
}

/** False if an outage continued until the healing, and undefined if only its upper bound did. */
function isServedAtHealing(
  { stalls, troubles, listed, attempts }: SideOutages,
  { from, until: healedAt }: Period,
): boolean | undefined {
  const lastServed = attempts.findLast((it) => it.isSuccess && it.until < healedAt)?.from ?? -1;
  const isOpen = (start: number, end: number) => start <= healedAt - minOutage && end >= healedAt;
  const isDown = stalls.some(
    (stall) =>
      isOpen(stall.from, stall.gap.until) &&
      getLength(stall) >= minOutage &&
      // Rarely used keys can lack a success long after they have recovered.
      (stall.until + maxSilence >= healedAt || lastServed < stall.from) &&
      listed.some((outage) => overlaps(outage, stall)),
  );
  if (isDown) return false;
  const mayBeDown = troubles.some(
    (each) => isOpen(each.from, each.extent.until) && each.attempts.some((it) => it.isWaiting),
  );
  return lastServed >= from && !mayBeDown ? true : undefined;
}

/** An unsupported request can time out before it is rejected, so it is also recognized by its type. */
function createUnsupportedTest(history: History): (attempt: Operation) => boolean {
  const attempts = listWorkloadOperations(history.operations);
  const getType = ({ kind, condition }: Operation) => `${kind} ${condition !== undefined}`;
  const types = new Set(attempts.filter(({ error }) => error === "unsupported").map(getType));
  if (types.size > 0) for (const each of attempts) if (isServed(each)) types.delete(getType(each));
  return (attempt) => attempt.error === "unsupported" || types.has(getType(attempt));
}

/** A zone is not wholly on its clients' side if any network partition separates them from its nodes. */
function locateSide(
  { scopes }: History,
  { zones, regions = [], clients }: Side,
): SideFacts["places"] {
  const clientZones = clients.flatMap((client) => scopes?.clientPlaces?.get(client)?.zone ?? []);
  const names = [...new Set([...zones, ...clientZones])];
  if (names.length > zones.length)
    return { kind: "zone", names: names.sort((one, other) => (one < other ? -1 : 1)) };
  return regions.length > 0 ? { kind: "region", names: regions } : { kind: "zone", names };
}

const findLatency = (requests: readonly SentRequest[], share: number): number =>
  quantile(
    requests.map(({ latency }) => latency).sort((one, other) => one - other),
    share,
  );

/** Reports shares such as `minorityWritesServed`, for the sides that sent such requests. */
export function measureSides(sides: readonly SideFacts[]): Measures {
  const metrics = (["majority", "minority"] as const).flatMap((position) =>
    (["writes", "reads"] as const).flatMap((kind) => {
      const counts = sides.filter((side) => side.position === position).map((side) => side[kind]);
      const sum = (field: "sent" | "served" | "unsupported") =>
        counts.reduce((total, each) => total + (each[field] ?? 0), 0);
      const sent = sum("sent") + sum("unsupported");
      const name = `${position}${kind === "writes" ? "Writes" : "Reads"}Served`;
      return sent === 0 ? [] : [[name, { value: sum("served") / sent, unit: "share" }]];
    }),
  );
  return Object.fromEntries(metrics);
}
