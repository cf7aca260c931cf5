/**
 * A storage node is a machine that hosts replicas of many partitions and tenants (ATC '22, §3,
 * §4.3). Each replica is a separate role. The node tracks which replicas it hosts, applies
 * admission control to their requests, and exchanges heartbeats on their behalf. This file
 * dispatches events to their handlers and is the best place to start reading.
 */

import { type Address, type Role, shutdownSignal, stepDownSignal } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { noteSplits } from "../admission/division.ts";
import { describe } from "../describe.ts";
import type { DynamoMessage } from "../messages.ts";
import { requestTablesAfterRestart } from "../table-lifecycle/table-tracker.ts";
import {
  onAllocations,
  onCapacityTimer,
  onRatesChanged,
  restoreCapacity,
  scheduleCapacityReport,
} from "./capacity.ts";
import { dropIfWithdrawn, onCovered, onFollow, onUncover, onUnfollow } from "./delegated-leases.ts";
import { onHeartbeat, onHeartbeatReply, onHeartbeatTimer } from "./heartbeats.ts";
import {
  computeShutdownTime,
  onDiscardReplica,
  onDrainNode,
  onHostingPersisted,
  onHostReplica,
  onStepDownNode,
  restoreHostedReplicas,
} from "./hosted-replicas.ts";
import type { NodeSetup } from "./node-setup.ts";
import {
  createNodeState,
  type NodeDiskRecord,
  type NodeEffects,
  type NodeState,
} from "./node-state.ts";
import { onForward, onReplicaResponse } from "./requests.ts";
import { onRouteChanged, onRoutePassed, onRouteResendTimer } from "./routes.ts";
import { updateSharedGroups } from "./shared-groups.ts";
import {
  onSpareCapacityReport,
  onSpareCapacityTimer,
  scheduleSpareCapacityReport,
} from "./spare-capacity.ts";
import { onPartitionSize, onSplitWatch, scheduleSplitWatch } from "./split-watch.ts";
import { onTableSteps, recordStepCount, requestStepCount } from "./tables.ts";

export const storageNode: Role<NodeState, DynamoMessage, NodeDiskRecord, NodeSetup> = {
  name: "storage-node",
  periodicTimers: ["beat", "health", "room", "split-watch"],
  describe,
  serviceTime: (message, { config }) =>
    message.kind === "forward" ? config.admissionCpuTime : (0 as Duration),
  shutdownTime: computeShutdownTime,
  acceptsStepDown: () => true,

  start(self, setup, disk, at, effects) {
    const state = createNodeState(self, setup, disk.restarted, at);
    restoreHostedReplicas(state, disk.records);
    for (const partition of state.hostingChanges.keys())
      updateSharedGroups(state, partition, at, effects);
    if (disk.restarted) restoreCapacity(state, disk.records, at, effects);
    onHeartbeatTimer(state, at, effects);
    reportHealth(state, effects);
    scheduleSplitWatch(state, effects);
    scheduleSpareCapacityReport(state, effects);
    scheduleCapacityReport(state, effects);
    requestTablesAfterRestart(setup.helpers && setup.control, disk.restarted, effects);
    return state;
  },

  handle(state, event, effects) {
    if (event.kind === "timer") onTimer(state, event.timer, event.at, effects);
    else if (event.kind === "persisted") {
      onHostingPersisted(state, event.record, effects);
      if (event.record.kind === "given-up")
        updateSharedGroups(state, event.record.partition, event.at, effects);
    } else if (event.kind === "message") {
      onMessage(state, event.from, event.message, event.at, effects);
    }
  },
};

function onTimer(state: NodeState, timer: string, at: LocalTime, effects: NodeEffects): void {
  switch (timer) {
    case "beat":
      return onHeartbeatTimer(state, at, effects);
    case "health":
      requestStepCount(state, effects);
      return reportHealth(state, effects);
    case "room":
      return onSpareCapacityTimer(state, at, effects);
    case "capacity":
      return onCapacityTimer(state, at, effects);
    case "split-watch":
      return onSplitWatch(state, at, effects);
    case "tell-routes":
      return onRouteResendTimer(state, effects);
    case shutdownSignal:
      return onDrainNode(state, effects);
    case stepDownSignal:
      return onStepDownNode(state, effects);
    default:
      throw new RangeError(`unknown storage node timer "${timer}"`);
  }
}

function onMessage(
  state: NodeState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: NodeEffects,
): void {
  switch (message.kind) {
    case "forward":
      return onForward(state, from, message, at, effects);
    case "done":
    case "rejected":
    case "failed":
    case "not-leader":
    case "out-of-range":
      return onReplicaResponse(state, message, at, effects);
    case "beat":
      return onHeartbeat(state, from, message, at, effects);
    case "beat-reply":
      return onHeartbeatReply(state, from, message, at, effects);
    case "node-room":
      return onSpareCapacityReport(state, from, message, at);
    case "capacity-set":
      return onAllocations(state, message, at);
    case "rates-changed":
      return onRatesChanged(state, message, at, effects);
    case "split-count":
      return noteSplits(state.admission, message.partition, message.table, message.splits, at);
    case "current-capacity":
      for (const change of message.changes) onRatesChanged(state, change, at, effects);
      return recordStepCount(state, message, effects);
    case "follow":
    case "unfollow":
    case "covered":
    case "uncover":
    case "give-up":
      onDelegationMessage(state, message, at, effects);
      return updateSharedGroups(state, message.partition, at, effects);
    case "route-changed":
      onRouteChanged(state, message, at, effects);
      return updateSharedGroups(state, message.route.id, at, effects);
    case "route-passed":
      return onRoutePassed(state, message);
    case "partition-size":
      return onPartitionSize(state, from, message, effects);
    case "host-replica":
      return onHostReplica(state, message, effects);
    case "table-steps":
      return onTableSteps(state, from, message, at, effects);
    case "drain":
      return onDrainNode(state, effects);
    default:
      throw new RangeError(
        `a storage node received an unexpected "${message.kind}" message from ${from}`,
      );
  }
}

/**
 * These messages start and stop the use of node heartbeats to renew a group's lease. "follow" comes
 * from a local follower and "covered" from a local leader.
 */
function onDelegationMessage(
  state: NodeState,
  message: Extract<
    DynamoMessage,
    { kind: "follow" | "unfollow" | "covered" | "uncover" | "give-up" }
  >,
  at: LocalTime,
  effects: NodeEffects,
): void {
  switch (message.kind) {
    case "follow":
      return onFollow(state, message, at);
    case "unfollow":
      return onUnfollow(state, message, at);
    case "covered":
      onCovered(state, message, at);
      return dropIfWithdrawn(state, message, effects);
    case "uncover":
      return onUncover(state, message);
    case "give-up":
      // A local replica is no longer needed. Stop using node heartbeats on its behalf, or this node
      // would keep granting leases for a replica that no longer exists.
      onUnfollow(state, { kind: "unfollow", partition: message.partition }, at);
      return onDiscardReplica(state, message.partition, effects);
  }
}

/**
 * A storage node periodically tells the control plane that it is alive. The report contains nothing
 * else.
 */
function reportHealth({ setup }: NodeState, effects: NodeEffects): void {
  if (setup.control === undefined) return;
  const { healthReportInterval } = setup.config;
  effects.send(setup.control, { kind: "node-health" });
  effects.setTimer("health", healthReportInterval, healthReportInterval);
}
