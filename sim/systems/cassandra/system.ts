/** The Cassandra deployment: identical peer nodes, and one client driver per zone. */

import { lognormal } from "../../kernel/random/distribution.ts";
import type { Address } from "../../kernel/role.ts";
import type { Deployment, MembershipChange, Plan, System } from "../../kernel/system.ts";
import { type Duration, ms } from "../../kernel/time.ts";
import { place, withInstantBoot } from "../../kernel/topology.ts";
import type { SecondaryIndex } from "../../parts/items/secondary-index.ts";
import { describeMachine } from "../../parts/settings/machine-settings.ts";
import { settingTexts } from "../../parts/settings/setting-texts.ts";
import { counted } from "../../parts/text/counted.ts";
import { formatDuration } from "../../parts/text/duration-text.ts";
import { bugs } from "./bugs.ts";
import { clientDriver } from "./driver/client-driver.ts";
import { createInitialDisks } from "./initial-items.ts";
import { findRingChange } from "./membership.ts";
import { node } from "./node.ts";
import { getReplicationFactor, parseReplication } from "./replication-factors.ts";
import { type Config, configure, settings, withImpliedLayout } from "./settings.ts";
import { estimateRoundTrips, withStartupTimes } from "./startup.ts";
import type { Cluster, NodeLocation, NodeSetup } from "./state.ts";

const { shown: listSettings, changed: parseSettings } = settingTexts<Config>(settings, bugs);

/** Assumption: the latency of an append to the page cache, which is all that periodic mode awaits. */
const bufferedAppend = lognormal({ median: ms(0.02), p99: ms(0.1) });

export interface CassandraOptions extends Partial<Config> {
  /** Named indexes. A query can also give an attribute as the name of its index. */
  readonly indexes?: readonly SecondaryIndex[];
}

export function cassandra({ indexes = [], ...changes }: CassandraOptions = {}): System {
  const config = configure(changes);
  return {
    name: "cassandra",
    settings: listSettings(config),
    deploy: (plan) => deploy(plan, config, indexes),
    with: (texts) =>
      cassandra({ indexes, ...config, ...withImpliedLayout(parseSettings(config, texts)) }),
  };
}

function deploy(plan: Plan, given: Config, indexes: readonly SecondaryIndex[]): Deployment {
  const { zones, stored = [], keySalt, membership: changes } = plan;
  const config = withStartupTimes(given, plan);
  const storage = zones.flatMap(({ name: zone, machines }) =>
    Array.from({ length: machines }, (_, index) => ({
      zone,
      name: `storage-${zone}-${index + 1}` as Address,
      ...describeMachine(config),
      ...(config.commitlogSync === "periodic" && { flush: bufferedAppend }),
    })),
  );
  const places = Object.fromEntries(
    storage.map(({ name, zone }) => [name, getZoneLocation(zone, config)]),
  );
  const dataCentres = [...new Set(Object.values(places).map(({ dataCentre }) => dataCentre))];
  const listNodes = (dataCentre: string): Address[] =>
    storage.map(({ name }) => name).filter((name) => places[name]!.dataCentre === dataCentre);
  const members = storage.map(({ name }) => name);
  const joining = changes
    ? members.filter((name) => changes.some((it) => it.kind === "join" && it.machine === name))
    : members.slice(Math.max(0, members.length - config.joiningNodes));
  const factors = parseReplication(config, dataCentres);
  const cluster: Cluster = {
    places,
    dataCentres,
    factors,
    members,
    joining,
    keySalt,
    ...(changes && { changes }),
  };
  const warnings: string[] = [];
  for (const dataCentre of dataCentres) {
    const nodes = listNodes(dataCentre);
    const { length } = nodes.filter((name) => !joining.includes(name));
    const factor = getReplicationFactor({ cluster, config }, dataCentre);
    if (length < factor) {
      const [owner, level] =
        dataCentres.length > 1 ? [dataCentre, "LOCAL_QUORUM"] : ["the cluster", "QUORUM"];
      warnings.push(
        `The replication factor is ${factor}, but ${owner} has only ${counted(length, "node")}, and ${level} needs ${Math.floor(factor / 2) + 1}. Add nodes under topology.`,
      );
    }
    // Streaming is modeled only for a node that replaces a replica.
    if (length < factor && length < nodes.length) {
      throw new RangeError(
        `expected at least ${factor} storage machines (the replication factor) on the ring in a data center that nodes join, got ${length}`,
      );
    }
  }
  if (members.length === 0) throw new RangeError("expected at least 1 storage machine, got 0");
  const drivers = zones.map(({ name: zone }) => ({ zone, name: `driver-${zone}` as Address }));
  const initialItems = stored.filter(({ sort }) => sort === undefined);
  const shared = { cluster, config };
  const setup = { ...shared, indexes, initialItems };
  const roundTrips = new Map(
    zones.map(({ name }) => [name, estimateRoundTrips(name, storage, plan)]),
  );
  const disks = createInitialDisks(setup);
  const membership = members
    .flatMap((name) => [findRingChange(setup, name, "join"), findRingChange(setup, name, "remove")])
    .flatMap((it) => (it ? { ...it, mark: it.kind === "join" ? "node-normal" : "node-left" } : []))
    .sort((one, other) => one.at - other.at);
  if (changes) validateRingChanges(setup, membership);
  return {
    membership,
    warnings,
    stored: initialItems,
    ...(config.restartTime > 0 && {
      restartTimes: Object.fromEntries(members.map((name) => [name, config.restartTime])),
    }),
    machines: withInstantBoot([...storage, ...drivers], plan.warmStart),
    placements: [
      ...storage.map(({ name: address, zone }) =>
        place({
          address,
          machine: address,
          role: node,
          setup: { ...setup, roundTrips: roundTrips.get(zone) },
          disk: disks.get(address)!,
        }),
      ),
      ...drivers.map(({ name: address, zone }) => {
        const nodes = listNodes(getZoneLocation(zone, config).dataCentre);
        return place({
          address,
          machine: address,
          role: clientDriver,
          setup: { nodes, ...shared },
        });
      }),
    ],
    connections: {},
    entry: Object.fromEntries(drivers.map(({ zone, name }) => [zone, name])),
  };
}

function validateRingChanges(setup: NodeSetup, changes: readonly MembershipChange[]): void {
  const { cluster, config } = setup;
  if (config.joiningNodes > 0 || config.leaveAfter > 0)
    throw new RangeError("the timeline has joins or removals, so settings cannot schedule others");
  const ring = new Set<string>(cluster.members.filter((name) => !cluster.joining.includes(name)));
  const locate = (name: string) => cluster.places[name as Address]!.dataCentre;
  let previous: MembershipChange | undefined;
  for (const change of changes) {
    const { kind, machine, at, streaming } = change;
    // One ring delay spreads the change, and another allows for its streams and its completion.
    const gap = (2 * config.ringDelay) as Duration;
    if (previous && at < previous.at + gap) {
      throw new RangeError(
        `${previous.machine} may still be streaming when ${machine} starts, and only one node can stream at a time: expected changes at least two ring delays apart, as with every: ${formatDuration(gap)}`,
      );
    }
    if (streaming) previous = change;
    if (kind === "join") ring.add(machine);
    else ring.delete(machine);
    const factor = getReplicationFactor(setup, locate(machine));
    if ([...ring].filter((name) => locate(name) === locate(machine)).length < factor)
      throw new RangeError(`without ${machine}, fewer nodes than the ${factor} replicas remain`);
  }
}

const getZoneLocation = (zone: string, { zoneMapping }: Config): NodeLocation => ({
  dataCentre: zoneMapping === "data-centers" ? zone : "all",
  rack: zoneMapping === "racks" ? zone : "all",
});
