/**
 * Reads `topology`: zones, Regions or data centers, their distances, and the layout of replicas. An
 * `Entry` is a value of the file. Its `fail` and `expected` methods throw, so `entry?.fail(...)`
 * rejects a key if it is present.
 */

import { type Distribution, lognormal } from "../../../sim/kernel/random/distribution.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { betweenRegions, region } from "../../../sim/parts/replication/region.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { placementModes, type Topology, transports } from "../../engine/scenario.ts";
import { isObject } from "../../inputs/parsing.ts";
import { parseBytes } from "../../inputs/workload/quantities.ts";
import type { Entry } from "../entry.ts";
import { limits } from "../limits.ts";
import {
  memberSchema,
  nodeCountSchema,
  topologySchema,
  zoneNamePattern,
  zoneSchema,
} from "../schema/topology-schema.ts";

export interface FileTopology {
  readonly topology: Topology;
  readonly zones: readonly FileZone[];
  /** Each of `zones` is a Region or a data center. */
  readonly hasDataCenters: boolean;
  /** The list of zones, if the topology has one. */
  readonly entry?: Entry | undefined;
  readonly replicationFactor?: Entry | undefined;
  readonly leader?: Entry | undefined;
  readonly routers: { readonly count?: Entry | undefined; readonly areCold?: Entry | undefined };
  readonly clientFailover?: Entry | undefined;
}

export interface FileZone extends Zone {
  /** Omitted for the default zones. */
  readonly entry?: Entry;
  /** Omitted if the file leaves the number of nodes at its default. */
  readonly nodes?: Entry | undefined;
  readonly hasClientCount?: boolean;
  readonly replicationFactor?: Entry | undefined;
  readonly voter?: Entry | undefined;
  readonly members: readonly Member[];
}

/** Election options for a whole zone or for one machine. */
interface Member {
  readonly place: string;
  readonly priority?: Entry | undefined;
  readonly arbiter?: Entry | undefined;
  readonly nofailover?: Entry | undefined;
}

const defaultClients = 2;

export const createDefaultZone = (name: string): FileZone => ({
  name,
  machines: 1,
  clients: defaultClients,
  members: [],
});

/** @param tableRegions the Regions of the table, which stand in for those of the topology */
export function readTopology(
  entry: Entry | undefined,
  tableRegions?: readonly FileZone[],
): FileTopology {
  const fields = entry?.fields(topologySchema) ?? {};
  const { roundTrip, replicationFactor, leader, placement, transport, clientFailover } = fields;
  const [zoneList, another] = [fields.zones, fields.regions, fields.dataCenters].filter(Boolean);
  another?.fail(`topology has both ${zoneList!.key} and ${another.key}: expected only one`, "key");
  if (tableRegions !== undefined)
    fields.zones?.fail("the table has several Regions: expected regions instead of zones", "key");
  const zones = zoneList
    ? readZones(zoneList)
    : (tableRegions ?? ["a", "b", "c"].map(createDefaultZone));
  const hasDataCenters = (fields.regions ?? fields.dataCenters ?? tableRegions) !== undefined;
  const names = zones.map(({ name }) => name);
  replicationFactor?.number(topologySchema.properties.replicationFactor);
  if (!hasDataCenters) {
    for (const zone of zones) {
      zone.replicationFactor?.fail(
        "a zone has no replication factor of its own: use dataCenters instead of zones, or set topology.replicationFactor",
        "key",
      );
    }
  } else if (roundTrip === undefined && zones.length > 1) {
    fields.dataCenters?.fail(
      "data centers need a distance: add one to topology, such as roundTrip: 60ms",
    );
  }
  if (leader !== undefined) {
    const name = leader.string("the name of a zone");
    if (!names.includes(name)) leader.fail(`unknown zone "${name}"${didYouMean(name, names)}`);
    if (zones[names.indexOf(name)]!.machines === 0)
      leader.fail(`${name} has no nodes: expected a zone that can have the leader`);
  }
  const topology = {
    zones: zones.map(({ name, machines, clients = 0 }) => ({ name, machines, clients })),
    ...region,
    warmStart: fields.warmStart?.boolean() ?? true,
    timerPhases:
      fields.timerPhases?.oneOf(["random", "fixed"] as const, "random or fixed") ?? "random",
    ...(placement && { placement: placement.oneOf(placementModes, "a placement mode") }),
    ...(transport && { transport: transport.oneOf(transports, "connections or datagrams") }),
    ...(hasDataCenters && { regions: Object.fromEntries(names.map((name) => [name, [name]])) }),
    ...(hasDataCenters && !fields.dataCenters && { acrossZones: betweenRegions.near }),
    ...(roundTrip && readDistances(roundTrip, names, hasDataCenters)),
    ...(fields.roundTripInZone && { withinZone: readOneWayDelay(fields.roundTripInZone) }),
    ...(fields.bandwidth && { bandwidth: readBandwidth(fields.bandwidth) }),
  };
  const linkKey = fields.roundTripInZone ?? fields.p99Ratio ?? fields.bandwidth;
  if (hasDataCenters)
    linkKey?.fail(`${linkKey.key} applies only to the zones of one Region`, "key");
  const routers = { count: fields.routers, areCold: fields.coldRouters };
  return {
    topology: applyP99Ratio(topology, fields.p99Ratio),
    zones,
    hasDataCenters,
    entry: zoneList,
    replicationFactor,
    leader,
    routers,
    clientFailover,
  };
}

export function readZones(entry: Entry): readonly FileZone[] {
  const expectation = "a list of names, or a mapping such as {a: {nodes: 3}}";
  const zones = Array.isArray(entry.value)
    ? entry.items(expectation, limits.zones).map((item) => ({
        ...createDefaultZone(item.string("a name")),
        entry: item,
      }))
    : entry.entries(expectation).map(readZone);
  if (zones.length === 0) entry.expected(expectation);
  for (const [index, zone] of zones.entries()) validateName(zone, zones.slice(0, index));
  const totals = {
    zones: zones.length,
    nodes: zones.reduce((sum, { machines }) => sum + machines, 0),
    clients: zones.reduce((sum, { clients = 0 }) => sum + clients, 0),
  };
  for (const noun of ["zones", "nodes", "clients"] as const) {
    if (totals[noun] === 0 || totals[noun] > limits[noun])
      entry.fail(`the topology has ${totals[noun]} ${noun}: expected 1 to ${limits[noun]}`);
  }
  return zones;
}

/** Faults and `roundTrip` give these words a meaning of their own. */
const reservedNames =
  /^(leader|primary|follower|secondary|standby|leader-zone|other-zones|default|(storage|clients)-.*)$/;

function validateName({ name, entry }: FileZone, earlier: readonly FileZone[]): void {
  const fail = (expected: string) =>
    entry!.fail(`invalid zone name "${name}": expected ${expected}`, "key");
  if (!new RegExp(zoneNamePattern).test(name))
    fail("a letter, then up to 39 letters, digits, hyphens or underscores");
  if (reservedNames.test(name)) fail("a name that does not also mean a role or a machine");
  if (earlier.some((zone) => zone.name === name)) fail("each zone only once");
}

function readZone(entry: Entry): FileZone {
  const name = entry.key;
  const fields = isObject(entry.value) ? entry.fields(zoneSchema) : { nodes: entry };
  const { nodes, clients, replicationFactor, priority, arbiter, nofailover, voter } = fields;
  const nodeList = Array.isArray(nodes?.value) ? nodes.items("a list", limits.nodes) : undefined;
  const machines = nodeList?.length ?? nodes?.number(nodeCountSchema) ?? 1;
  if (machines > 0) voter?.fail("voter is for a site without data: add nodes: 0", "key");
  else arbiter?.fail("arbiter applies to no node here: write voter: true instead", "key");
  voter?.boolean();
  if (nodeList !== undefined || machines === 0) {
    const misplaced = priority ?? arbiter ?? nofailover;
    misplaced?.fail(`${misplaced.key} applies to no node here: set it on an entry of nodes`, "key");
  }
  const members = nodeList?.map((node, index) => ({
    place: `storage-${name}-${index + 1}`,
    ...node.fields(memberSchema),
  })) ?? [{ place: name, priority, arbiter, nofailover }];
  for (const member of members) {
    const priorityValue = member.priority?.number(memberSchema.properties.priority) ?? 0;
    if (member.arbiter?.boolean() && priorityValue > 0)
      member.priority?.fail("an arbiter cannot become primary: expected priority 0, or none");
    if (member.nofailover?.boolean() && priorityValue > 0)
      member.priority?.fail("nofailover means priority 0: expected only one of them");
  }
  replicationFactor?.number({
    ...zoneSchema.properties.replicationFactor,
    minimum: Math.min(machines, 1),
  });
  return {
    name,
    machines,
    clients: clients?.number(zoneSchema.properties.clients) ?? defaultClients,
    hasClientCount: clients !== undefined,
    entry,
    nodes,
    replicationFactor,
    voter,
    members,
  };
}

function readDistances(
  entry: Entry,
  names: readonly string[],
  needsEveryPair: boolean,
): Partial<Topology> {
  if (names.length === 1) entry.fail("roundTrip needs at least two zones", "key");
  if (!isObject(entry.value)) return { acrossZones: readOneWayDelay(entry) };
  const pairs: Record<string, Distribution> = {};
  let acrossZones: Distribution | undefined;
  for (const pair of entry.entries("a mapping")) {
    if (pair.key === "default") {
      acrossZones = readOneWayDelay(pair);
      continue;
    }
    const ends = pair.key.split("/").map((end) => end.trim());
    const [one, other] = ends;
    if (ends.length !== 2 || one === other) {
      const example = `${names[0]}/${names[1]}`;
      pair.fail(`invalid pair "${pair.key}": expected two zones, such as ${example}`, "key");
    }
    for (const end of ends)
      if (!names.includes(end)) pair.fail(`unknown zone "${end}"${didYouMean(end, names)}`, "key");
    if (`${one}>${other}` in pairs) pair.fail(`the pair ${pair.key} appears twice`, "key");
    const delay = readOneWayDelay(pair);
    pairs[`${one}>${other}`] = delay;
    pairs[`${other}>${one}`] = delay;
  }
  if (acrossZones !== undefined) return { pairs, acrossZones };
  for (const one of needsEveryPair ? names : []) {
    const other = names.find((name) => name !== one && !(`${one}>${name}` in pairs));
    if (other !== undefined)
      entry.fail(`roundTrip has no time for ${one}/${other}: add that pair, or a default`);
  }
  return { pairs };
}

/**
 * Assumption: the 99th percentile is 10% above the median, but at least as far above it as between
 * the zones of one Region (0.4 ms), and at most twice the median.
 */
function readOneWayDelay(entry: Entry): Distribution {
  const roundTrip = entry.duration();
  if (roundTrip < 10 || roundTrip > seconds(10)) entry.expected("a time from 10us to 10s");
  const median = Math.round(roundTrip / 2);
  const spread = Math.min(median, Math.max(400, Math.round(median / 10)));
  return lognormal({ median: median as Duration, p99: (median + spread) as Duration });
}

function applyP99Ratio(topology: Topology, entry: Entry | undefined): Topology {
  if (entry === undefined) return topology;
  const ratio = entry.number(topologySchema.properties.p99Ratio);
  const apply = (delay: Distribution) =>
    "median" in delay
      ? lognormal({ median: delay.median, p99: Math.round(delay.median * ratio) as Duration })
      : delay;
  const pairs = Object.entries(topology.pairs ?? {}).map(([pair, delay]) => [pair, apply(delay)]);
  return {
    ...topology,
    withinZone: apply(topology.withinZone),
    acrossZones: apply(topology.acrossZones),
    ...(topology.pairs && { pairs: Object.fromEntries(pairs) }),
  };
}

/** Returns bytes per second, or 0 if a message's size does not affect its delay. */
function readBandwidth(entry: Entry): number {
  const expectation = "a bandwidth such as 100MB/s (at least 1B/s), or unlimited";
  const text = entry.string(expectation);
  if (text === "unlimited") return 0;
  return (text.endsWith("/s") && parseBytes(text.slice(0, -2))) || entry.expected(expectation);
}
