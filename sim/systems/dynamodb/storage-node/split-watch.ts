/**
 * A storage node monitors the throughput and size of its partitions, and asks the control plane to
 * split partitions or move replicas (ATC '22, §4.3, §4.4). It repeats each request as long as the
 * cause remains, so requests survive a control plane crash.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import { seconds } from "../../../kernel/time.ts";
import { computeHashSpaceFraction, pointAt } from "../../../parts/items/key-range.ts";
import {
  computeMeanUsage,
  isMonitorIdle,
  type PartitionMonitor,
} from "../admission/partition-monitor.ts";
import { getTimeAboveThreshold, meanOver } from "../admission/throughput-window.ts";
import type { MoveCandidate, PartitionSize } from "../messages/nodes.ts";
import type { Route } from "../messages/routing.ts";
import { replicaOn } from "../tables.ts";
import { requestThroughputSplits } from "./capacity.ts";
import { getLeaderNode } from "./delegated-leases.ts";
import {
  createKeySample,
  findIsolatingSplitPoint,
  findReasonNotToSplit,
  findSplitPoint,
} from "./key-sample.ts";
import {
  getPartitionRoute,
  hostsPartition,
  type NodeEffects,
  type NodeState,
} from "./node-state.ts";
import { listMemberNodes } from "./routes.ts";

/** Schedules the next check. A node without a control plane does not check. */
export function scheduleSplitWatch({ setup }: NodeState, effects: NodeEffects): void {
  const { splitCheckInterval } = setup.config;
  if (setup.control !== undefined)
    effects.setTimer("split-watch", splitCheckInterval, splitCheckInterval);
}

export function onSplitWatch(state: NodeState, at: LocalTime, effects: NodeEffects): void {
  const { control, config } = state.setup;
  if (control === undefined) return;
  const { monitors } = state.admission;
  for (const [partition, monitor] of monitors) {
    if (isMonitorIdle(monitor, at)) monitors.delete(partition);
    if (!config.splitting || !isTooBusy(monitor, config.splitTriggerDelay, at)) continue;
    const route = getPartitionRoute(state, partition);
    if (route?.leader === undefined || !hostsPartition(state, partition)) continue;
    // Eventually consistent reads also load followers, whose routes do not reflect elections.
    const leaderNode = getLeaderNode(state, partition);
    const leader = leaderNode === undefined ? route.leader : replicaOn(partition, leaderNode);
    requestSplit(state, { ...route, leader }, monitor, control, effects);
  }
  requestThroughputSplits(state, control, effects);
  reportLoad(state, control, at, effects);
  scheduleSplitWatch(state, effects);
}

const isTooBusy = (
  { read, write }: PartitionMonitor,
  threshold: Duration,
  at: LocalTime,
): boolean =>
  getTimeAboveThreshold(read.consumed, at) >= threshold ||
  getTimeAboveThreshold(write.consumed, at) >= threshold;

/**
 * Requests a split at the key that halves the consumed capacity, or next to a hot item. Skips a
 * split that would not help.
 */
function requestSplit(
  { setup }: NodeState,
  { id: partition, range, leader }: Route,
  { sample = createKeySample() }: PartitionMonitor,
  control: Address,
  effects: NodeEffects,
): void {
  const {
    hotKeyThreshold: hottestShare,
    sequentialAccessThreshold: movingShare,
    bugs,
  } = setup.config;
  const reason = findReasonNotToSplit(sample, range, { hottestShare, movingShare });
  const isolatingKey =
    reason === "one-hot-key" && setup.config.isolateHotItems
      ? findIsolatingSplitPoint(sample, range)
      : undefined;
  if (leader !== undefined && isolatingKey !== undefined) {
    effects.mark("split-wanted-for-hot-item");
    const request = { partition, leader, at: isolatingKey, cause: "consumption" } as const;
    return effects.send(control, { kind: "split-wanted", ...request });
  }
  if (reason !== undefined) return effects.mark(`split-refused-${reason}`);
  const middle =
    computeHashSpaceFraction({ from: "", to: range.from }) + computeHashSpaceFraction(range) / 2;
  const splitKey = bugs.includes("split-in-the-middle-of-the-range")
    ? pointAt(middle)
    : findSplitPoint(sample, range);
  if (splitKey === undefined || leader === undefined) return;
  effects.mark("split-wanted-for-consumption");
  effects.send(control, {
    kind: "split-wanted",
    partition,
    leader,
    at: splitKey,
    cause: "consumption",
  });
}

/** A local leader reports that its partition has become too large. */
export function onPartitionSize(
  { setup }: NodeState,
  leader: Address,
  { partition, middle: splitKey }: PartitionSize,
  effects: NodeEffects,
): void {
  const { control } = setup;
  if (control === undefined) return;
  if (splitKey === undefined) return effects.mark("split-refused-no-two-keys");
  effects.mark("split-wanted-for-size");
  effects.send(control, { kind: "split-wanted", partition, leader, at: splitKey, cause: "size" });
}

/** Reports utilization and, after a sustained overload, the replicas that could move. */
function reportLoad(state: NodeState, control: Address, at: LocalTime, effects: NodeEffects): void {
  const { rebalanceThreshold, rebalanceDelay } = state.setup.config;
  const shares = computeReplicaShares(
    state,
    Math.max(1, Math.round(rebalanceDelay / seconds(1))),
    at,
  );
  const utilization = shares.reduce((sum, { share }) => sum + share, 0);
  // An idle node sends no report.
  if (utilization === 0) return;
  const moveCandidates: MoveCandidate[] =
    utilization > rebalanceThreshold
      ? shares.map(({ partition, share }) => ({
          partition,
          share,
          nodes: listMemberNodes(state, partition),
        }))
      : [];
  effects.send(control, { kind: "node-load", used: utilization, offers: moveCandidates });
}

type ReplicaShare = Pick<MoveCandidate, "partition" | "share">;

/** Returns the fraction of the node's capacity that each local replica uses, busiest first. */
function computeReplicaShares(
  state: NodeState,
  durationSeconds: number,
  at: LocalTime,
): ReplicaShare[] {
  const { nodeReadCapacity, nodeWriteCapacity, consumptionWindow } = state.setup.config;
  const windowSeconds = Math.min(durationSeconds, consumptionWindow);
  const shares: ReplicaShare[] = [];
  for (const [partition, { readUnits, write }] of state.admission.monitors) {
    const share =
      meanOver(readUnits, at, windowSeconds) / nodeReadCapacity +
      computeMeanUsage(write, windowSeconds, at).consumed / nodeWriteCapacity;
    if (share > 0) shares.push({ partition, share });
  }
  return shares.sort(
    (left, right) => right.share - left.share || (left.partition < right.partition ? -1 : 1),
  );
}
