import type { KeyRange } from "../../../sim/parts/items/key-range.ts";
import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import { recordAt } from "../../../sim/parts/replication/replicated-log.ts";
import { streamName } from "../../../sim/systems/dynamodb/derived.ts";
import { isIndexDeleted } from "../../../sim/systems/dynamodb/index-propagation/index-lifecycle.ts";
import { getConfirmedLsn } from "../../../sim/systems/dynamodb/index-propagation/propagation.ts";
import { changesItem } from "../../../sim/systems/dynamodb/messages/records.ts";
import { getConsumerPosition } from "../../../sim/systems/dynamodb/replication-group/consumer-positions.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import { findShardServer } from "../../../sim/systems/dynamodb/streams/shard-placement.ts";
import { soleTable } from "../../../sim/systems/dynamodb/tables.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";
import { isMajority } from "../../checks/rules/majority.ts";
import type { RunConditions } from "../../guarantee.ts";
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
    "Applies to partitions with a write quorum that includes a replica that can lead (ATC '22, §6.1). A GSI also needs its own quorum and enough capacity, and a stream needs its shard's server. It excludes synchronous GSIs, which DynamoDB does not offer. As a limit of the model, a zone must not lose only its load balancer, a request router or its metadata server.",
  inspectCore(run, core) {
    const exemption = unsafeQuorum(run) ?? explainBrokenRequestPath(run, core);
    if (exemption !== undefined) return exemption;
    if (run.settings.gsiPropagationMode === "synchronous")
      return "with synchronous GSIs, a write can outlast the router's timeout without any fault";
    const states = listReplicationGroups(run.world).flatMap(
      (it) => findQuorumState(it, core) ?? [],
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
            ? !core.has(findShardServer(partition, derived!.streams))
            : isWaiting || isIndexDeleted(state, name)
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
      findPartition({ key, item }) {
        return item?.table === undefined
          ? locate(soleTable, key)
          : locate(item.table, itemKey(item.key, item.sort, salt));
      },
    };
  },
});

function explainBrokenRequestPath({ machines }: RunConditions, core: ReadonlySet<string>) {
  const zones = new Set(machines.flatMap(({ name, zone }) => (core.has(name) ? zone : [])));
  const lost = machines.find(
    ({ name, zone }) =>
      zones.has(zone) && !core.has(name) && /^(balancer|router|metadata)-/.test(name),
  );
  return lost && `the model does not always route around ${lost.name}`;
}

/** Returns the most advanced replica in the core, if the group has a write quorum there. */
function findQuorumState({ members, views }: ReplicationGroup, core: ReadonlySet<string>) {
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
