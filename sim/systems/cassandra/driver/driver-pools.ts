/**
 * The driver's connections (Java driver 4: HeartbeatHandler, NodeStateManager and
 * ExponentialReconnectionPolicy). A node is down only while the driver has no connection to it, so
 * a silent node stays up until a heartbeat fails. A pool is the connections to one node, and its
 * timer is named after that node. The driver accepts ring changes only from its control node.
 */

import type { Address } from "../../../kernel/role.ts";
import { type Duration, type LocalTime, seconds } from "../../../kernel/time.ts";
import {
  abortRequests,
  emptySendBuffer,
  isAtRequestLimit,
  isSendBufferFull,
} from "./driver-sessions.ts";
import type { DriverEffects, DriverState, NodeLoad } from "./driver-state.ts";

/** The delay before an UP event is handled (advanced.metadata.topology-event-debouncer.window). */
const upEventDelay = seconds(1);

const listLoads = ({ sessions }: DriverState, node: Address): readonly NodeLoad[] =>
  Array.from(sessions.values(), ({ loads }) => loads.get(node)!);

export function sendProbe(state: DriverState, node: Address, effects: DriverEffects): void {
  const { heartbeatTimeout } = state.setup.config;
  const pool = state.pools.get(node)!;
  pool.isProbing = true;
  pool.isProbeBlocked =
    pool.isOpen && listLoads(state, node).some((it) => isSendBufferFull(state, it));
  effects.send(node, { kind: "ping" });
  effects.setTimer(node, heartbeatTimeout, heartbeatTimeout);
}

export function onPoolTimer(
  state: DriverState,
  node: Address,
  at: LocalTime,
  effects: DriverEffects,
): void {
  const { isOpen, isProbing, isProbeBlocked, lastReadAt } = state.pools.get(node)!;
  const { heartbeatInterval } = state.setup.config;
  const wait = (lastReadAt + heartbeatInterval - at) as Duration;
  // The wait exceeds the interval only if the clock has stepped back.
  if (isOpen && !isProbing && wait > 0 && wait <= heartbeatInterval)
    return effects.setTimer(node, wait, wait);
  // At the request limit, a new heartbeat gets no stream ID and fails at once.
  const hasFailed = isProbing
    ? !isProbeBlocked
    : isOpen && listLoads(state, node).some(isAtRequestLimit);
  if (isProbing && isProbeBlocked) effects.mark("heartbeat-blocked");
  if (!hasFailed) return sendProbe(state, node, effects);
  if (isOpen) effects.mark("heartbeat-failed");
  effects.disconnect(node);
  onConnectionLost(state, node, effects);
}

/** Handles a node's response to a probe, or its notification of a ring change. */
export function onRing(
  state: DriverState,
  node: Address,
  ring: string,
  at: LocalTime,
  effects: DriverEffects,
): void {
  const pool = state.pools.get(node)!;
  if (pool.isProbing) {
    if (!pool.isOpen) effects.mark("driver-reconnected");
    state.pools.set(node, { isOpen: true, isProbing: false, lastReadAt: at, attempts: 0 });
    for (const load of listLoads(state, node)) emptySendBuffer(load);
    state.controlNode ??= node;
    const { heartbeatInterval } = state.setup.config;
    effects.setTimer(node, heartbeatInterval, heartbeatInterval);
  }
  if (node === state.controlNode) state.ring = ring;
  updateLiveNodes(state);
}

/** An UP event cuts the backoff short. */
export function onNodeUp(state: DriverState, node: Address, effects: DriverEffects): void {
  const pool = state.pools.get(node);
  if (pool === undefined || pool.isOpen || pool.isProbing) return;
  const wait = Math.min(upEventDelay, computeBackoff(state, pool.attempts - 1)) as Duration;
  effects.setTimer(node, wait, wait);
}

export function onConnectionLost(state: DriverState, node: Address, effects: DriverEffects): void {
  for (const client of state.sessions.keys()) abortRequests(state, client, node, effects);
  closePool(state, node, effects);
}

/** Stops routing to a node and schedules the next attempt to reconnect. */
export function closePool(state: DriverState, node: Address, effects: DriverEffects): void {
  const { pools, setup } = state;
  const pool = pools.get(node)!;
  if (!pool.isOpen && !pool.isProbing) return;
  pool.isOpen = pool.isProbing = false;
  const backoff = computeBackoff(state, pool.attempts++);
  const { reconnectBaseDelay, reconnectMaxDelay } = setup.config;
  // The driver adds up to 15% of jitter in either direction.
  const scaleBackoff = (factor: number) =>
    Math.min(
      reconnectMaxDelay,
      Math.max(reconnectBaseDelay, Math.floor(factor * backoff)),
    ) as Duration;
  effects.setTimer(node, scaleBackoff(0.85), scaleBackoff(1.15));
  updateLiveNodes(state);
  if (state.controlNode === undefined || state.controlNode === node)
    chooseControlNode(state, effects);
}

const computeBackoff = ({ setup: { config } }: DriverState, attempts: number): number =>
  Math.min(config.reconnectMaxDelay, config.reconnectBaseDelay * (1 << Math.min(attempts, 30)));

/** Moves the control connection to a random node, and reads the ring from it. */
function chooseControlNode(state: DriverState, effects: DriverEffects): void {
  const open = state.setup.nodes.filter((node) => state.pools.get(node)!.isOpen);
  state.controlNode = open.length === 0 ? undefined : open[effects.pick(open.length)];
  if (state.controlNode === undefined) effects.mark("driver-disconnected");
  else effects.send(state.controlNode, { kind: "ping" });
}

export function updateLiveNodes(state: DriverState): void {
  const members = state.ring.split(" ");
  const { setup, pools } = state;
  state.live = setup.nodes.filter((node) => pools.get(node)!.isOpen && members.includes(node));
}
