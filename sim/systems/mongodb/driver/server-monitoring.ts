/**
 * A driver's or router's monitors, one per member (driver specification, server monitoring). With
 * the streaming protocol, a member replies when its state changes and otherwise once per
 * `heartbeatFrequency`. The model requests each periodic reply, which has the same timing.
 */

import type { Address, AnyMessage, Disconnect } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { HelloReply } from "../messages.ts";
import {
  type CloseCause,
  closeConnections,
  type InFlightState,
  type Sender,
} from "../retries/in-flight.ts";
import { completeHandshakes, createConnectionPool } from "./connection-pool.ts";
import { monitorInterval } from "./driver-settings.ts";
import { retryQueuedRequests, rotateDuplicateFilter } from "./request-queue.ts";
import { createPing, noteRoundTrip } from "./round-trips.ts";
import {
  getHeartbeatFrequency,
  markUnknown,
  noteHello,
  type TopologyView,
} from "./server-selection.ts";

interface Monitor {
  /** When the last check began or failed. */
  checkedAt: number;
  /** When the check in progress times out, if there is one. */
  deadline: number | undefined;
  /** The last check timed out, so the next one has to open a connection. */
  isReconnecting?: boolean;
}

export interface MonitorState extends InFlightState {
  readonly monitors: Map<Address, Monitor>;
  readonly roundTrips: Map<Address, number>;
  timerDeadline: number | undefined;
  duplicateFilterRotatedAt: LocalTime;
}

/** A driver or router while it handles one event. */
export interface MonitoringSender extends Sender {
  readonly state: MonitorState;
  /** Returns the view of the member's replica set. */
  readonly getView: (member: Address) => TopologyView;
}

const neverChecked = Number.NEGATIVE_INFINITY;

export const createMonitorState = (members: readonly Address[], at: LocalTime) => ({
  monitors: new Map(
    members.map((member) => [member, { checkedAt: neverChecked, deadline: undefined }]),
  ),
  connections: new Map(members.map((member) => [member, createConnectionPool()])),
  roundTrips: new Map<Address, number>(),
  attemptCounts: new Map<Address, number>(),
  timerDeadline: undefined,
  duplicateFilterRotatedAt: at,
});

/** Checks every member at once. The uptime sets the phase of the later checks. */
export function startMonitors(sender: MonitoringSender, uptime = 0): void {
  const { monitors, setup } = sender.state;
  runMonitors(sender);
  if (uptime === 0) return;
  for (const monitor of monitors.values())
    monitor.checkedAt -= uptime % getHeartbeatFrequency(setup.config);
  runMonitors(sender);
}

/** Fails the checks that have timed out, starts those that are due, and sets the timer. */
export function runMonitors(sender: MonitoringSender): void {
  const { state, at, effects } = sender;
  for (const [member, { deadline }] of state.monitors) {
    if (deadline === undefined || at < deadline) continue;
    effects.mark("monitor-timed-out");
    effects.disconnect(member);
    failMember(sender, member, "monitor-timeout");
    state.monitors.get(member)!.isReconnecting = true;
  }
  let timerDeadline = Number.POSITIVE_INFINITY;
  for (const [member, monitor] of state.monitors) {
    // A clock that was set back must not postpone the check.
    if (at >= getNextCheckTime(sender, member, monitor) || at < monitor.checkedAt) {
      const isFirst = monitor.checkedAt === neverChecked;
      if (!monitor.isReconnecting)
        effects.send(member, isFirst ? { kind: "hello" } : createPing(sender));
      else if (monitor.deadline === undefined)
        effects.send(member, { kind: "hello", isReconnecting: true });
      monitor.checkedAt = at;
      monitor.deadline ??= at + state.setup.config.connectTimeout;
    }
    timerDeadline = Math.min(
      timerDeadline,
      getNextCheckTime(sender, member, monitor),
      monitor.deadline ?? timerDeadline,
    );
  }
  if (state.timerDeadline !== undefined && state.timerDeadline <= timerDeadline) return;
  state.timerDeadline = timerDeadline;
  effects.setTimer("look", (timerDeadline - at) as Duration, (timerDeadline - at) as Duration);
}

/** While requests are waiting, an unknown member is checked more often. */
function getNextCheckTime(
  { state, getView }: MonitoringSender,
  member: Address,
  { checkedAt, deadline }: Monitor,
): number {
  const isUrgent =
    state.waiting.length > 0 && deadline === undefined && !getView(member).servers.has(member);
  return checkedAt + (isUrgent ? monitorInterval : getHeartbeatFrequency(state.setup.config));
}

export function onMonitorTimer(sender: MonitoringSender): void {
  const { state, at } = sender;
  state.timerDeadline = undefined;
  if (Math.abs(at - state.duplicateFilterRotatedAt) >= monitorInterval) {
    state.duplicateFilterRotatedAt = at;
    rotateDuplicateFilter(state);
  }
  runMonitors(sender);
}

export function onHelloReply(sender: MonitoringSender, from: Address, reply: HelloReply): void {
  const { state, at, effects, route, getView } = sender;
  const monitor = state.monitors.get(from);
  // Arbiters are not monitored.
  if (monitor === undefined) return;
  monitor.deadline = undefined;
  monitor.isReconnecting &&= false;
  noteRoundTrip(sender, from, reply);
  // If no connection error was seen, only the reply shows that the member has restarted.
  if (noteHello(getView(from), from, reply, at)) closeConnections(sender, from, "reset");
  completeHandshakes(sender, from);
  retryQueuedRequests(state, at, effects, route);
}

/**
 * TCP doubles the pause between SYNs (1, 3, 7, 15 and 31 s after the first, RFC 6298), so about the
 * second half of the connect timeout passes without one.
 */
export const getLastSynTime = ({ setup }: MonitorState, sent: AnyMessage): Duration | undefined =>
  "isReconnecting" in sent ? (Math.ceil(setup.config.connectTimeout / 2) as Duration) : undefined;

export function onNetworkError(sender: MonitoringSender, { peer, unsent }: Disconnect): void {
  // After its last SYN, a check still waits for its deadline.
  if (unsent !== undefined || !sender.state.monitors.has(peer)) return;
  failMember(sender, peer, "reset");
  runMonitors(sender);
}

/** Fails the member's requests. If the member was reachable, it is checked again at once. */
function failMember(sender: MonitoringSender, member: Address, cause: CloseCause): void {
  const view = sender.getView(member);
  const checkedAt = view.servers.has(member) ? neverChecked : sender.at;
  sender.state.monitors.set(member, { checkedAt, deadline: undefined });
  sender.state.roundTrips.delete(member);
  markUnknown(view, member);
  closeConnections(sender, member, cause);
}
