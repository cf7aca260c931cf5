/** Selects the clients and requests of each side of a network partition, for its figures and pictures. */

import type { History, Operation } from "../../sim/client/history.ts";
import { isServed, mayWrite } from "../../sim/client/request-classes.ts";
import {
  listSentRequests,
  type SentRequest,
  selectDuringPartitions,
} from "../../sim/client/request-latency.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { overlaps } from "../history-analysis/periods.ts";
import { getShortestOutage } from "../metrics/outage-list.ts";
import { quantile } from "../metrics/quantile.ts";
import { listWorkloadOperations } from "../metrics/workload-operations.ts";
import type { NetworkSide } from "../results/client-impact.ts";
import type { SideFacts } from "../results/table-facts.ts";

export type Side = Pick<NetworkSide, "zones" | "regions" | "clients" | "partitions">;

/** Lists the sides that separate clients. The repetitions of a network partition share theirs. */
export function listDividedSides(sides: readonly NetworkSide[]): readonly Side[] {
  const divisions = groupBy(sides[0]?.partitions.keys() ?? [], (index) =>
    sides.map(({ partitions: { [index]: each } }) => `${each!.group} ${each!.position}`).join(),
  );
  return [...divisions.values()].flatMap((indexes) => {
    const own = joinSides(sides, indexes).filter(({ clients }) => clients.length > 0);
    return own.length < 2 ? [] : own;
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

/** Returns all requests of a side's clients, and the reads and writes sent while it was partitioned. */
export function selectSideRequests(history: History, side: Side) {
  const clients = new Set(side.clients);
  const requests = listSentRequests(
    listWorkloadOperations(history.operations).filter(({ process }) => clients.has(process)),
  );
  const writes = requests.filter(({ last }) => mayWrite(last));
  // A long outage can delay most writes, so the usual latency is the 10th percentile.
  const servedWrites = writes.filter(({ last }) => isServed(last));
  const shortestOutage = getShortestOutage(findLatency(servedWrites, 0.1));
  const reads = requests.filter(({ last }) => !mayWrite(last));
  return {
    requests,
    read: selectDuringPartitions(reads, side, shortestOutage),
    written: selectDuringPartitions(writes, side, shortestOutage),
  };
}

/** An unsupported request can time out before it is rejected, so it is also recognized by its type. */
export function createUnsupportedTest(history: History): (attempt: Operation) => boolean {
  const attempts = listWorkloadOperations(history.operations);
  const getType = ({ kind, condition }: Operation) => `${kind} ${condition !== undefined}`;
  const types = new Set(attempts.filter(({ error }) => error === "unsupported").map(getType));
  if (types.size > 0) for (const each of attempts) if (isServed(each)) types.delete(getType(each));
  return (attempt) => attempt.error === "unsupported" || types.has(getType(attempt));
}

/** A zone is not wholly on its clients' side if any network partition separates them from its nodes. */
export function locateSide(
  { scopes }: History,
  { zones, regions = [], clients }: Side,
): SideFacts["places"] {
  const clientZones = clients.flatMap((client) => scopes?.clientPlaces?.get(client)?.zone ?? []);
  const names = [...new Set([...zones, ...clientZones])];
  if (names.length > zones.length)
    return { kind: "zone", names: names.sort((one, other) => (one < other ? -1 : 1)) };
  return regions.length > 0 ? { kind: "region", names: regions } : { kind: "zone", names };
}

export const findLatency = (requests: readonly SentRequest[], share: number): number =>
  quantile(
    requests.map(({ latency }) => latency).sort((one, other) => one - other),
    share,
  );
