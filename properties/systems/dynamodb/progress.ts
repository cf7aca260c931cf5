import type { Address } from "../../../sim/kernel/role.ts";
import type { KeyRange } from "../../../sim/parts/items/key-range.ts";
import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import { recordAt } from "../../../sim/parts/replication/replicated-log.ts";
import { streamName } from "../../../sim/systems/dynamodb/derived.ts";
import { isIndexDeleted } from "../../../sim/systems/dynamodb/index-propagation/index-lifecycle.ts";
import { getConfirmedLsn } from "../../../sim/systems/dynamodb/index-propagation/propagation.ts";
import { changesItem } from "../../../sim/systems/dynamodb/messages/records.ts";
import { getConsumerPosition } from "../../../sim/systems/dynamodb/replication-group/consumer-positions.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import { loadBalancer } from "../../../sim/systems/dynamodb/request-path/load-balancer.ts";
import { metadataServer } from "../../../sim/systems/dynamodb/request-path/metadata-service.ts";
import { requestRouter } from "../../../sim/systems/dynamodb/request-path/request-router.ts";
import { streamServer } from "../../../sim/systems/dynamodb/streams/stream-server.ts";
import { soleTable } from "../../../sim/systems/dynamodb/tables.ts";
import { listDamagedMachines } from "../../checks/exemptions/disk-exemptions.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";
import type { Connectivity, RunConditions } from "../../contracts/guarantee.ts";
import { isMajority } from "../../history-analysis/rules/majority.ts";
import { unsafeQuorum } from "./exemptions.ts";
import { findKeySalt } from "./groups/fleet-groups.ts";
import { RangeIndex } from "./groups/range-index.ts";
import {
  findNewestReplica,
  listReplicationGroups,
  type ReplicationGroup,
} from "./groups/replication-groups.ts";
import { dynamodbTiming } from "./timing.ts";

export const dynamodbProgress = defineProgressGuarantee({
  scope:
    "Applies to partitions with a write quorum that includes a replica that can lead (ATC '22, §6.1). A GSI also needs its own quorum and enough capacity, and a stream needs a majority of the stream servers. It excludes synchronous GSIs, which DynamoDB does not offer. A route needs any one load balancer, request router and metadata server. A leader that keeps its quorum is not replaced, even if a router cannot reach it, and without the pre-vote, a replica that cannot hear the leader keeps deposing it (§6.2).",
  inspectCore(run, core, links) {
    const exemption = unsafeQuorum(run);
    if (exemption !== undefined) return exemption;
    if (run.settings.gsiPropagationMode === "synchronous")
      return "with synchronous GSIs, a write can outlast the router's timeout without any fault";
    const states = listReplicationGroups(run.world).flatMap(
      (it) => findQuorumState(it, core, links) ?? [],
    );
    if (states.length === 0) return "no partition has a write quorum";
    const tables = new Map<string, RangeIndex<{ range: KeyRange; partition: string }>>();
    for (const {
      range,
      setup: { table = soleTable, partition = "" },
    } of states) {
      if (!tables.has(table)) tables.set(table, new RangeIndex());
      tables.get(table)!.add({ range, partition });
    }
    const locate = (table: string, key: string) =>
      (tables.get(table) ?? tables.get(soleTable))?.findOwner(key)?.partition;
    const routes = listRoutes(run, core, links);
    const feeds = new Map<string, { position: number; target: number }>();
    for (const state of states) {
      const {
        setup: { derived, partition = "", config },
        propagating,
        publishing,
      } = state;
      for (const name of derived?.followers ?? []) {
        const queue = propagating?.feeds.find((each) => each.name === name);
        const isWaiting = [...(propagating?.pendingWrites.taken.values() ?? [])].some(
          ({ feed, key, request, rejections }) =>
            propagating!.feeds[feed] === queue &&
            // Before its first attempt, an entry waits out the configured propagation delay.
            (locate(name, key) === undefined ||
              (rejections > 0
                ? queue!.throttle
                : request === undefined &&
                  config.gsiMaxDelay > dynamodbTiming(run.settings).failover)),
        );
        const isStream = name === streamName;
        if (
          isStream
            ? !canPublish(run, core, state)
            : isWaiting ||
              !derived!.routers.some((each) => routes.has(each)) ||
              isIndexDeleted(state, name)
        )
          continue;
        const confirmed = isStream ? publishing?.durableUpTo : queue && getConfirmedLsn(queue);
        feeds.set(`${isStream ? "the stream" : `the GSI ${name}`} of partition ${partition}`, {
          position: confirmed ?? getConsumerPosition(state, name),
          target: findLastWrite(state),
        });
      }
    }
    const salt = findKeySalt(run.world);
    return {
      feeds,
      hasRoute: (entry) => routes.has(entry),
      findPartition({ key, item }) {
        return item?.table === undefined
          ? locate(soleTable, key)
          : locate(item.table, itemKey(item.key, item.sort, salt));
      },
    };
  },
});

/** Whether the core has enough stream servers to accept the partition's next batch. */
function canPublish(run: RunConditions, core: ReadonlySet<string>, state: Readonly<ReplicaState>) {
  const { partition = "", derived } = state.setup;
  const { streams } = derived!;
  const servers = streams.filter((server) => core.has(server));
  // After the loss of a disk, the only copy of a published record can be outside the core.
  const hasRecords = (server: Address) =>
    (run.world.at(server, streamServer)?.state.shardsByPartition.get(partition)?.upTo ?? 0) >=
    (state.publishing?.durableUpTo ?? getConsumerPosition(state, streamName));
  const hasLostDisk = listDamagedMachines(run).some((name) => servers.includes(name as Address));
  return isMajority(servers.length, streams.length) && (!hasLostDisk || servers.some(hasRecords));
}

/** Lists the routers and load balancers that have everything they need in the core. */
function listRoutes({ world }: RunConditions, core: ReadonlySet<string>, links: Connectivity) {
  // One metadata server can stand in for all its peers.
  const metadata = world
    .instancesOf(metadataServer)
    .flatMap((it) => (core.has(it.machine) ? [it.address, ...it.state.setup.peers] : []));
  const routes = new Set<string>();
  for (const { address, machine, state } of world.instancesOf(requestRouter)) {
    if (core.has(machine) && state.setup.metadata.every((each) => metadata.includes(each)))
      routes.add(address);
  }
  for (const { address, machine, state } of world.instancesOf(loadBalancer)) {
    const { near, far } = state.setup;
    // A router passes its health check even if it cannot reach the storage nodes.
    const targets = [near, far]
      .map((all) => all.filter((each) => links.connects(machine, each)))
      .find((all) => all.length > 0);
    if (targets?.every((each) => routes.has(each))) routes.add(address);
  }
  return routes;
}

/** Returns the most advanced replica in the core, if the group must have its leader and a quorum there. */
function findQuorumState(
  { members, views }: ReplicationGroup,
  core: ReadonlySet<string>,
  { connects, delivers }: Connectivity,
) {
  const hasRival = views.some(({ machine, state }) => {
    if (core.has(machine)) return false;
    if (!state.setup.config.preVote)
      return views.some((it) => core.has(it.machine) && delivers(machine, it.machine));
    const peers = views.filter((it) => connects(machine, it.machine));
    return state.role === "leader" && isMajority(peers.length, members.length);
  });
  if (hasRival) return undefined;
  const voters = views.filter(
    ({ machine, state: { role } }) =>
      core.has(machine) && role !== "recovering" && role !== "joining",
  );
  const leader = voters.find(({ state }) => state.role === "leader")?.state;
  const state = leader ?? findNewestReplica(voters.filter(({ state }) => !state.draining));
  const required = Math.min(state?.setup.config.writeQuorum ?? 0, members.length);
  return isMajority(voters.length, members.length) && voters.length >= required ? state : undefined;
}

/** Returns the position of the last committed change of an item that the log still has, or 0. */
function findLastWrite({ log, committed }: Readonly<ReplicaState>): number {
  let record = recordAt(log, committed);
  while (record && !changesItem(record)) record = recordAt(log, record.lsn - 1);
  return record?.lsn ?? 0;
}
