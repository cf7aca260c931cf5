/** Measures what the clients on each side of a network partition were served. */

import type { History, Operation } from "../../sim/client/history.ts";
import {
  coversOutage,
  findOutages,
  isOnMinoritySide,
  listWriteRequests,
  type Outage,
  selectLongest,
} from "../../sim/client/outage.ts";
import { classifyFailure, isServed, mayWrite } from "../../sim/client/request-classes.ts";
import {
  groupAttemptsByRequest,
  type SentRequest,
  selectDuringPartitions,
} from "../../sim/client/request-latency.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { NetworkSide } from "../client-impact.ts";
import { quantile } from "../metrics/quantile.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { Measures } from "../property.ts";
import { getShortestOutage } from "./outages.ts";
import { isUndersampled } from "./possible-outage.ts";
import type { SideFacts } from "./table-facts.ts";

/** With more sides, several network partitions overlap, and no side is the same for long. */
const maxSides = 3;

/** Returns one entry for each side with clients, or none unless there are two or three. */
export function summarizeSides(
  history: History,
  sides: readonly NetworkSide[],
  loadEnds: number,
): readonly SideFacts[] {
  const withClients = sides.filter(({ clients }) => clients.length > 0);
  if (withClients.length < 2 || withClients.length > maxSides) return [];
  return withClients.map((side) => summarizeSide(history, withOnePosition(side), loadEnds));
}

/** If a side was ever in the minority, only those times count. A mixed share would describe neither. */
function withOnePosition(side: NetworkSide): NetworkSide {
  const partitions = side.partitions.filter(({ position }) => position === "minority");
  return partitions.length === 0 ? side : { ...side, partitions };
}

function summarizeSide(history: History, side: NetworkSide, loadEnds: number): SideFacts {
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
  const outage = partitions.every(({ position }) => position === "majority")
    ? findMajorityOutage(history, side, loadEnds, shortestOutage)
    : findSideOutage({ ...history, operations }, side, loadEnds, shortestOutage);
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
  const [position, ...otherPositions] = new Set(partitions.map((each) => each.position));
  return {
    ...(position && otherPositions.length === 0 && { position }),
    places: locateSide(history, side),
    reads: count(read, false),
    writes: count(written, true),
    ...(servedAfterHeal > 0 && { servedAfterHeal }),
    ...(throttledWrites > 0 && { throttledWrites }),
    ...(rolledBack > 0 && { rolledBack }),
    ...(written.served.length > 0 && { writeLatency: findLatency(written.served, 0.5) }),
    ...(outage && { outage }),
  };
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
  { zones, regions = [], clients }: NetworkSide,
): SideFacts["places"] {
  const clientZones = clients.flatMap((client) => scopes?.clientPlaces?.get(client)?.zone ?? []);
  const names = [...new Set([...zones, ...clientZones])];
  if (names.length > zones.length)
    return { kind: "zone", names: names.sort((one, other) => (one < other ? -1 : 1)) };
  return regions.length > 0 ? { kind: "region", names: regions } : { kind: "zone", names };
}

/** Measures the whole majority, as the case's outage does, even if `side` is only a part of it. */
function findMajorityOutage(
  history: History,
  side: NetworkSide,
  loadEnds: number,
  shortest: number,
): SideFacts["outage"] {
  const outages = side.partitions.map((period) => {
    const found = findOutages(history, 0 as SimTime, loadEnds as SimTime, "write", period);
    return { table: found.table, longest: selectLongest({ ...found, equalSides: [] }) };
  });
  const { table, longest } = outages.sort(
    (one, other) => other.longest.length - one.longest.length,
  )[0]!;
  if (longest.length < shortest) return undefined;
  const operations = history.operations.filter(
    (each) => !isOnMinoritySide(history.scopes ?? {}, each),
  );
  return toSideOutage({ ...history, operations }, longest, !coversOutage(table, longest));
}

const toSideOutage = (
  history: History,
  { from, until, isUnfinished }: Outage,
  isPartial: boolean,
): SideFacts["outage"] => ({
  from,
  until,
  ...(isUnfinished && { isUnfinished }),
  ...(isUndersampled(history, listWriteRequests(history, history.scopes?.startsWrite), {
    from,
    until,
  }) && { isLowerBound: true }),
  ...(isPartial && { isPartial }),
});

/** @param history only the requests of the side's clients */
function findSideOutage(
  history: History,
  side: NetworkSide,
  loadEnds: number,
  shortest: number,
): SideFacts["outage"] {
  const clients = new Set(side.clients);
  const isolatedSides = side.partitions.map((each) => ({
    ...each,
    clients,
    hasOtherClients: false,
  }));
  const own = { ...history, scopes: { ...history.scopes, isolatedSides } };
  const { equalSides, partitions } = findOutages(own, 0 as SimTime, loadEnds as SimTime);
  // Each side's outage is chosen in the same way as the case's outage that it is part of.
  const isIsolated = history.scopes?.isolatedSides?.some((each) =>
    each.clients.has(side.clients[0]!),
  );
  const [longest] = [...equalSides, ...(isIsolated ? [] : partitions.values())]
    .filter(({ length }) => length >= shortest)
    .filter(({ from, until }) =>
      isolatedSides.some((each) => from < each.until && each.from < until),
    )
    .sort((one, other) => other.length - one.length);
  if (longest === undefined) return undefined;
  const isPartial = equalSides.every(
    (each) => each.partition !== undefined || !coversOutage(each, longest),
  );
  return toSideOutage(history, longest, isPartial);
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
