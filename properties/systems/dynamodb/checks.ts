/** DynamoDB's checks and system-specific metrics. */

import {
  hasSameEntries,
  listSortedEntries,
  lookUp,
} from "../../../sim/parts/collections/ordered-map.ts";
import { itemKey } from "../../../sim/parts/items/primary-key.ts";
import { globalAdmissionControl } from "../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import { controlPlane } from "../../../sim/systems/dynamodb/control-plane/control-plane.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaSetup } from "../../../sim/systems/dynamodb/replication-group/setup.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import { loadBalancer } from "../../../sim/systems/dynamodb/request-path/load-balancer.ts";
import { metadataServer } from "../../../sim/systems/dynamodb/request-path/metadata-service.ts";
import { requestRouter } from "../../../sim/systems/dynamodb/request-path/request-router.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import { streamConsumer } from "../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type { ConsumerSetup } from "../../../sim/systems/dynamodb/streams/consumer/state.ts";
import { streamServer } from "../../../sim/systems/dynamodb/streams/stream-server.ts";
import { soleTable } from "../../../sim/systems/dynamodb/tables.ts";
import { transactionCoordinator } from "../../../sim/systems/dynamodb/transactions/coordinator.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import { noStaleRowsInQueries } from "../../checks/histories/no-stale-rows-in-queries.ts";
import { withEstimatedDeadlines } from "../../contracts/estimated-deadlines.ts";
import {
  type FaultTargetChecks,
  groupByRole,
  type MachineGroup,
} from "../../contracts/fault-target-checks.ts";
import type { World } from "../../contracts/property.ts";
import type { Headline, Recorder, SystemChecks } from "../../contracts/system-checks.ts";
import type { TableFeature } from "../../results/metric-records/metric-scope.ts";
import { measureBacklog } from "./background-work.ts";
import { meter } from "./billing/meter.ts";
import { readCommits } from "./commits.ts";
import { listUnguaranteed } from "./consumer-guarantees.ts";
import { watchDemand } from "./demand/demand-recorder.ts";
import { invariants } from "./every-invariant.ts";
import { createGroupEnvironment } from "./exploration/group-environment.ts";
import { consumersCaughtUp } from "./finals/consumers-caught-up.ts";
import { itemCollectionsWithinSizeLimit } from "./finals/item-collections-within-size-limit.ts";
import { partitionsWithinSize } from "./finals/partitions-within-size.ts";
import { findKeySalt, locateFleetItems } from "./groups/fleet-groups.ts";
import { nameLeader, trackPartitions } from "./groups/partition-tracker.ts";
import { RangeIndex } from "./groups/range-index.ts";
import { findNewestReplica, listReplicationGroups } from "./groups/replication-groups.ts";
import { dynamodbGuarantees, strongReadExemption } from "./guarantees.ts";
import { listIndexes } from "./indexes/index-definitions.ts";
import { invariantExemptions } from "./invariant-exemptions.ts";
import { getLeaseEnd } from "./leader-lease-end.ts";
import { computeDynamodbMetrics } from "./measures.ts";
import { computePathMetrics } from "./path-metrics.ts";
import { recordBulkBytes } from "./recorders/bulk-bytes.ts";
import { watchConsumers } from "./recorders/consumer-progress.ts";
import { recordGroupMetrics } from "./recorders/group-metrics.ts";
import { recordPath } from "./recorders/path-recorder.ts";
import { recordProvisionedCost } from "./recorders/provisioned-cost.ts";
import { recordReplication } from "./recorders/replication-metrics.ts";
import { recordRollbacks } from "./recorders/rollbacks.ts";
import { recordSingleLeader } from "./recorders/single-leader.ts";
import { recordStreams } from "./recorders/stream-metrics.ts";
import { recordTableChanges } from "./recorders/table-changes.ts";
import { recordThrottling } from "./recorders/throttling-recorder.ts";
import { watchTokens } from "./recorders/token-levels.ts";
import { documentSize } from "./rules/document-size.ts";
import { dynamodbTiming } from "./timing.ts";
import * as pictures from "./visualization.ts";

export const headline: Headline = { marks: { "split-applied": "split" } };

type Partition = Pick<ReplicaState, "range" | "items">;

/**
 * Reads each item from its partition's leader, because a former leader that committed alone keeps
 * records that the group has rolled back. If a newer ballot exists, it reads the most up-to-date replica.
 * A group without a leader cannot be read, because its replicas may not know which records are committed.
 */
const readFinalState: NonNullable<SystemChecks["readFinalState"]> = (run) => {
  const { world } = run;
  const tables = new Map<string, RangeIndex<Partition>>();
  for (const { views } of listReplicationGroups(world)) {
    const leaders = views.filter(({ state }) => state.role === "leader");
    const ballot = Math.max(...views.map(({ state }) => state.promised));
    const current = leaders.filter(({ state }) => state.promised === ballot);
    const newest = findNewestReplica(current) ?? findNewestReplica(views);
    if (newest === undefined || leaders.length === 0) continue;
    const { table = soleTable } = newest.setup;
    if (!tables.has(table)) tables.set(table, new RangeIndex());
    tables.get(table)!.add({ range: newest.range, items: newest.items });
  }
  const salt = findKeySalt(world);
  const isUnsafe = explainLyingDisk(run) !== undefined;
  return {
    mayHaveLostAllCopies: () => isUnsafe,
    read({ table, key, sort }) {
      // A system with a single table stores its keys without encoding them.
      const stored = table === undefined ? key : itemKey(key, sort, salt);
      const partition = (tables.get(table ?? soleTable) ?? tables.get(soleTable))?.findOwner(
        stored,
      );
      return partition === undefined ? [] : [lookUp(partition.items, stored)?.value];
    },
  };
};

// The parts of DynamoDB that a fault can name.

/** A replicator of a global table is a stream consumer that writes to another Region. */
const groupConsumers = (noun: string, isReplicator: boolean): MachineGroup => ({
  noun,
  has: ({ role, setup }) =>
    role === streamConsumer &&
    ((setup as ConsumerSetup).replication !== undefined) === isReplicator,
});

const faultTargets: FaultTargetChecks = {
  groups: {
    routers: {
      noun: "request router",
      // A transaction coordinator has a router of its own, which serves no client.
      has: ({ role, address, machine }) => role === requestRouter && address === machine,
    },
    "load-balancers": groupByRole("load balancer", loadBalancer),
    "metadata-servers": {
      ...groupByRole("metadata server", metadataServer),
      suggestedFor: ["memds"],
    },
    "admission-servers": {
      ...groupByRole("admission server", globalAdmissionControl),
      suggestedFor: ["gac"],
    },
    "control-plane": groupByRole("control plane server", controlPlane),
    "stream-servers": groupByRole("stream server", streamServer),
    "stream-consumers": {
      ...groupConsumers("stream consumer", false),
      suggestedFor: ["lambda"],
      formerName: "reader",
    },
    replicators: groupConsumers("replicator", true),
    "transaction-coordinators": groupByRole("transaction coordinator", transactionCoordinator),
  },
  trackPartitions,
  nameLeader,
};

const eventualReadReason = "an eventually consistent read can be stale at these settings";

export const dynamodbChecks: SystemChecks = withEstimatedDeadlines({
  getTitle: () => "DynamoDB",
  listUnguaranteed,
  describeLevels: (_, { reads }) => ({ reads }),
  // A GSI has no strongly consistent reads.
  suggestLevel: (run) =>
    strongReadExemption(run) ||
    run.history.operations.some(({ range }) => range?.index !== undefined)
      ? undefined
      : { reason: eventualReadReason, level: "dynamodb:strong" },
  invariants,
  invariantExemptions,
  guarantees: dynamodbGuarantees,
  optional: [
    partitionsWithinSize,
    itemCollectionsWithinSizeLimit,
    consumersCaughtUp,
    noStaleRowsInQueries,
  ],
  explainWeakRead: () => eventualReadReason,
  readFinalState,
  listIndexes,
  listTableFeatures,
  measureBacklog,
  timing: dynamodbTiming,
  assumedSettings: {
    failover: { detection: "failureDetectionTimeout", takeover: "leaderLease" },
    backPressure: ["gsiMinQueueSize", "gsiQueueDuration"],
  },
  readCommits,
  recorders: (loadEnds, permanent) => [
    { measures: computeDynamodbMetrics, isOfHistory: true as const },
    createPathRecorder(recordPath(loadEnds)),
    recordGroupMetrics(permanent),
    recordBulkBytes(loadEnds),
    recordStreams(permanent),
    recordReplication(loadEnds, permanent),
    recordRollbacks(),
    recordSingleLeader(),
    recordTableChanges(),
    recordProvisionedCost(loadEnds),
    recordThrottling(loadEnds),
  ],
  drawn(loadEnds) {
    const tokens = watchTokens(loadEnds);
    return [tokens, watchDemand(loadEnds, tokens.history, tokens.findBusiestKey), watchConsumers()];
  },
  meter,
  sizeOf: documentSize,
  copies: describeDynamodbCopies,
  locateItems: locateFleetItems,
  headline,
  faultTargets,
  ...pictures,
  servesUntil: getLeaseEnd,
  member: {
    role: replica,
    group: (state) => (state as ReplicaState).setup.partition ?? "",
    status: (state) => (state as ReplicaState).role,
  },
  smallGroup: {
    // Only replicas that have their own machine, so that no storage node renews their leases.
    hasMember: ({ role, setup }) => role === replica && (setup as ReplicaSetup).node === undefined,
    environment: createGroupEnvironment,
  },
});

const createPathRecorder = ({ observer, traffic }: ReturnType<typeof recordPath>): Recorder => ({
  observer,
  measures: ({ marks }) => computePathMetrics(traffic(), marks),
});

/**
 * Maps each item to its value and log position on every storage replica. Log replicas are excluded.
 */
export function describeDynamodbCopies(
  world: World,
  onlyDivergent = false,
): ReadonlyMap<string, readonly string[]> {
  const copies = new Map<string, string[]>();
  for (const { partition, views, logMembers } of listReplicationGroups(world)) {
    const storageReplicas = views.filter(({ address }) => !logMembers.includes(address));
    const [first, ...others] = storageReplicas.map(({ state }) => state.items);
    const isEqual = (items: ReplicaState["items"]) =>
      hasSameEntries(first!, items, (a, b) => a.value === b.value && a.lsn === b.lsn);
    if (onlyDivergent && others.every(isEqual)) continue;
    for (const [index, { state }] of storageReplicas.entries()) {
      for (const [key, { value, lsn }] of listSortedEntries(state.items)) {
        const name = `${partition}/${key}`;
        const texts = copies.get(name) ?? storageReplicas.map(() => "nothing");
        copies.set(name, texts);
        texts[index] = `${value} at position ${lsn}`;
      }
    }
  }
  return copies;
}

function listTableFeatures(world: World): readonly TableFeature[] {
  const tables = world.instancesOf(storageNode)[0]?.state.setup.tables.values() ?? [];
  return [...tables].flatMap(({ indexes = [], stream, expiry, regions }): TableFeature[] => [
    "table",
    ...(indexes.some(({ kind }) => kind !== "local") ? ["gsi" as const] : []),
    ...(stream ? ["stream" as const] : []),
    ...(expiry ? ["ttl" as const] : []),
    ...(regions ? ["regions" as const] : []),
  ]);
}
