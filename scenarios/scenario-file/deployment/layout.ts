/** Translates the layout keys of `topology` into each system's settings. */

import { listedSystems } from "../../systems/registry/databases.ts";
import type { Entry } from "../entry.ts";
import type { FileTopology } from "./topology.ts";

const listDatabases = (areLeaderless: boolean): readonly string[] =>
  listedSystems
    .filter(({ isLeaderless = false }) => isLeaderless === areLeaderless)
    .map(({ name }) => name)
    .sort((one, other) => (one < other ? -1 : 1));

const withLeader = listDatabases(false);
const leaderless = listDatabases(true);

export interface LayoutSetting {
  /** The key that the setting comes from. */
  readonly entry: Entry;
  readonly systems: readonly string[];
  readonly name: string;
  readonly value: string;
  /** The file did not ask for this value, so it need not apply and `settings` may replace it. */
  readonly isImplied?: true;
}

export function listLayoutSettings(topology: FileTopology, file: Entry): readonly LayoutSetting[] {
  const { zones, leader } = topology;
  const members = zones.flatMap((zone) => zone.members);
  const ranked = members.filter(
    (it) => (it.priority || it.nofailover?.value) && !it.arbiter?.value,
  );
  const priorities = ranked.map(({ place, priority }) => `${place}:${priority?.value ?? 0}`);
  const excluded = members.filter(({ nofailover }) => nofailover?.value);
  const voters = zones.flatMap(({ name, voter }) =>
    voter?.value ? { place: name, arbiter: voter } : [],
  );
  const arbiters = [...members.filter(({ arbiter }) => arbiter?.value), ...voters];
  const join = (list: readonly { place: string }[]) => list.map(({ place }) => place).join(",");
  return [
    ...listReplicationSettings(topology),
    ...listRelationalSettings(topology, file),
    ...ifPresent(leader, withLeader, "firstLeader", `${leader?.value}`),
    ...ranked.flatMap((it) =>
      ifPresent(it.priority ?? it.nofailover, ["mongodb"], "priorities", priorities.join(",")),
    ),
    ...arbiters.flatMap((it) => ifPresent(it.arbiter, ["mongodb"], "arbiters", join(arbiters))),
    ...ifPresent(excluded[0]?.nofailover, ["relational"], "nofailover", join(excluded)),
  ];
}

const ifPresent = (
  entry: Entry | undefined,
  systems: readonly string[],
  name: string,
  value: string,
): readonly LayoutSetting[] => (entry === undefined ? [] : [{ entry, systems, name, value }]);

function listRelationalSettings({ zones }: FileTopology, entry: Entry): readonly LayoutSetting[] {
  const implied = { entry, systems: ["relational"], isImplied: true } as const;
  const hasLargeZone = zones.some(({ machines }) => machines > 1);
  // A site without nodes or clients can have no other purpose.
  const voters = zones.filter((it) => it.voter?.value ?? it.machines + (it.clients ?? 0) === 0);
  const voter = voters.find((it) => it.voter)?.voter;
  const voterZones = { name: "voterZones", value: voters.map(({ name }) => name).join(",") };
  return [
    ...(voter ? [{ entry: voter, systems: ["relational"], ...voterZones }] : []),
    ...(!voter && voters.length > 0 ? [{ ...implied, ...voterZones }] : []),
    ...(hasLargeZone ? [{ ...implied, name: "serversPerZone", value: "all" }] : []),
  ];
}

function listReplicationSettings({
  zones,
  hasDataCenters,
  replicationFactor: shared,
}: FileTopology): readonly LayoutSetting[] {
  const copies = ifPresent(shared, leaderless, "replicationFactor", `${shared?.value}`);
  if (!hasDataCenters) return copies;
  const factors = zones
    .filter(({ machines, replicationFactor }) => machines > 0 || replicationFactor?.value)
    .map(({ name, machines, replicationFactor = shared }) => {
      return `${name}:${replicationFactor?.value ?? Math.min(3, machines)}`;
    });
  const own = zones.find(({ replicationFactor }) => replicationFactor)?.replicationFactor;
  const implied = { entry: zones[0]!.entry!, systems: ["cassandra"], isImplied: true } as const;
  const replication = { name: "dataCenterReplication", value: factors.join(",") };
  return [
    ...copies,
    { ...implied, name: "zoneMapping", value: "data-centers" },
    own === undefined
      ? { ...implied, ...replication }
      : { entry: own, systems: ["cassandra"], ...replication },
  ];
}

/**
 * Dynamo's default timeouts suit one Region. Over longer distances, nodes would consider healthy
 * peers failed, so an operator would raise them.
 */
export function listDynamoTimeouts(
  { topology: { zones, acrossZones, pairs } }: FileTopology,
  entry: Entry,
): readonly LayoutSetting[] {
  const delays = zones.flatMap((from) =>
    zones
      .filter((to) => to !== from)
      .map((to) => pairs?.[`${from.name}>${to.name}`] ?? acrossZones),
  );
  const slowest = Math.max(...delays.map((delay) => ("p99" in delay ? delay.p99 : 0)));
  const roundTripMs = Math.ceil((2 * slowest) / 1_000);
  if (roundTripMs <= 25) return [];
  const peerTimeout = 2 * roundTripMs;
  // A request must have time to contact a substitute.
  const coordinatorTimeout = Math.max(500, 2 * peerTimeout);
  return Object.entries({
    peerTimeout,
    coordinatorTimeout,
    connectionTimeout: 2 * coordinatorTimeout,
  }).map(([name, value]) => ({
    entry,
    systems: ["dynamo"],
    name,
    value: `${value}ms`,
    isImplied: true,
  }));
}

/** Lists the systems that follow a key, which can stand for a different setting in each. */
export const listFollowers = (layout: readonly LayoutSetting[], key: Entry): readonly string[] =>
  layout.flatMap(({ entry, systems }) => (entry === key ? systems : []));
