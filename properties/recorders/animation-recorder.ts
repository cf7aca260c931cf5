/**
 * Collects the data for an animation whose scope is known: its messages, the copies of one item,
 * logs and leases.
 */

import type { MessageRecord, Observer, Step, World } from "../../sim/kernel/observer.ts";
import type { System } from "../../sim/kernel/system.ts";
import type { Placement } from "../../sim/kernel/topology.ts";
import type { ItemKey } from "../../sim/parts/requests/item-key.ts";
import type { PropagatedUpdate } from "../contracts/animation-checks.ts";
import { getSystemChecks, type SystemChecks } from "../contracts/system-checks.ts";
import type { LeaseChange, LogChange, ReplicaValueChange } from "../results/animation.ts";
import type { DrawnMessage } from "../results/diagram-data.ts";
import { createMessageFormatter } from "./message-display.ts";

export interface AnimationRecorder {
  readonly observer: Observer;
  readonly copies: readonly ReplicaValueChange[];
  readonly leases: readonly LeaseChange[];
  readonly logs?: readonly LogChange[];
  /** Keyed by message ID. */
  readonly messages: ReadonlyMap<string, RecordedMessage>;
  /** The messages that propagated the item to an index or another Region since `after`. */
  readonly carried: readonly RecordedMessage[];
}

export interface RecordedMessage extends DrawnMessage, Pick<MessageRecord, "fault"> {
  /** The system's own description of the message. */
  readonly action?: string | undefined;
  readonly update?: PropagatedUpdate & { readonly attempt: number };
}

interface Span {
  readonly from: number;
  readonly until: number;
}

export interface AnimationScope extends Span {
  readonly item?: ItemKey;
  /** The same item in other Regions. */
  readonly remoteItems?: readonly ItemKey[];
  /** The spans in which every change to a log is needed. Defaults to the whole scope. */
  readonly shown?: readonly Span[];
  /** The IDs of the messages to record. */
  readonly messages: ReadonlySet<string>;
  /** The time of a write whose propagation should be followed. If omitted, none is followed. */
  readonly after?: number;
}

/**
 * Identifies a message, both here and in the trace. Delivered messages have an event number, but
 * lost messages do not. `cause` distinguishes those that a broken connection drops together.
 */
export const getMessageId = (
  event: number | undefined,
  at: number,
  from: string,
  to: string,
  kind: string,
  cause?: number,
): string =>
  event === undefined ? `${at} ${from} ${to} ${kind} ${cause ?? ""}`.trimEnd() : `event ${event}`;

/** Lease renewals shorter than this, in µs, are not shown. */
const minRenewal = 1_000;

/** Returns when the role's lease ends in simulation time, or undefined if it is not serving. */
function readLeaseEnd(
  { servesUntil, status }: SystemChecks,
  world: World,
  { address, role }: Placement,
): number | undefined {
  if (servesUntil === undefined) return undefined;
  const view = world.at(address);
  if (view === undefined || status?.(role, view.state)?.state !== "serving") return undefined;
  const end = servesUntil(view, world);
  return end === undefined ? undefined : world.now + end - view.clock;
}

function createLeaseRecorder() {
  const leases: LeaseChange[] = [];
  const leaseEnds = new Map<string, number>();
  const add = (at: number, role: string, until: number | undefined): void => {
    if (until === undefined || until - (leaseEnds.get(role) ?? 0) < minRenewal) return;
    leaseEnds.set(role, until);
    leases.push({ at, role, until });
  };
  return { leases, add };
}

/** The number of entries that are shown at the end of each log. */
const tailLength = 4;

/** A change is replaced by the role's next one unless some part of `shown` lies between them. */
function createLogRecorder({ readLog }: SystemChecks, shown?: readonly Span[]) {
  const logs: LogChange[] = [];
  const latest = new Map<string, LogChange>();
  const read = (at: number, { address: role, role: type }: Placement, state: unknown): void => {
    const log = state === undefined ? undefined : readLog?.(type, state);
    if (log === undefined) return;
    const { last, durable, committed, vote } = log;
    const old = latest.get(role);
    const isSame = old?.last === last && old.durable === durable && old.committed === committed;
    if (isSame && old.vote === vote) return;
    const epochs: number[] = [];
    for (let position = Math.max(1, last - tailLength + 1); position <= last; position++)
      epochs.push(log.getEpoch(position) ?? 0);
    const change = { at, role, last, durable, committed, vote, epochs };
    if (old && shown?.every(({ from, until }) => at < from || old.at > until))
      return void Object.assign(old, change);
    latest.set(role, change);
    logs.push(change);
  };
  return { logs, read };
}

/** Bounds the memory that following a hot key takes. */
const maxCarried = 20_000;

export function recordAnimation(
  scope: AnimationScope,
  system: System,
  placements: readonly Placement[],
): AnimationRecorder {
  const { from, until, item, after = Number.POSITIVE_INFINITY } = scope;
  const checks = getSystemChecks(system);
  const { messageGroup, carriedBy, explainMessage, readUpdate } = checks;
  const format = createMessageFormatter(placements, messageGroup);
  const machines = new Map(placements.map(({ address, machine }) => [address, machine]));
  const formatMessage = (record: MessageRecord): RecordedMessage => ({
    action: explainMessage?.(record.message, machines.get(record.to) ?? record.to),
    ...format(record),
  });
  const { copies, leases, logs, onStep } = sampleReplicas(scope, checks, placements);
  const messages = new Map<string, RecordedMessage>();
  // Looking up a number is much cheaper than building the ID of every delivered message.
  const events = new Set([...scope.messages].map((id) => Number(id.replace("event ", ""))));
  const carried: RecordedMessage[] = [];
  const trackPropagation = (record: MessageRecord): void => {
    if (item === undefined || record.sentAt < after) return;
    const attempt = carriedBy?.(record.message, item);
    if (attempt === undefined) return;
    // A throttled update can be retried for many minutes. Only its first and last attempts are shown.
    if (carried.length >= maxCarried) carried.splice(maxCarried / 2, maxCarried / 4);
    const update = { attempt, id: String(attempt), ...readUpdate?.(record.message) };
    carried.push({ update, fault: record.fault, ...formatMessage(record) });
  };
  return {
    copies,
    leases,
    logs,
    messages,
    carried,
    observer: {
      onMessage(record: MessageRecord) {
        if (record.now < from || record.now > until) return;
        const { event, now, message, cause } = record;
        if (event === undefined || events.has(event)) {
          const id = [cause, undefined]
            .map((each) => getMessageId(event, now, record.from, record.to, message.kind, each))
            .find((each) => scope.messages.has(each));
          if (id !== undefined) messages.set(id, formatMessage(record));
        }
        trackPropagation(record);
      },
      onStep,
    },
  };
}

/** Samples all replicas in the scope's first step, and afterward only the one that took a step. */
function sampleReplicas(
  { from, until, item, remoteItems = [], shown }: AnimationScope,
  checks: SystemChecks,
  placements: readonly Placement[],
) {
  const placementsByAddress = new Map(placements.map((each) => [each.address, each]));
  const copies: ReplicaValueChange[] = [];
  const lastCopies = new Map<string, string>();
  const { leases, add: addLease } = createLeaseRecorder();
  const { logs, read: readLog } = createLogRecorder(checks, shown);
  const appliedPositions = new Map<string, number | undefined>();
  let hasStarted = false;
  const sample = (world: World, placement: Placement): void => {
    const role = placement.address;
    addLease(world.now, role, readLeaseEnd(checks, world, placement));
    const view = world.at(role);
    readLog(world.now, placement, view?.state);
    const position = view && checks.appliedPosition?.(view);
    if (position !== undefined && position === appliedPositions.get(role)) return;
    appliedPositions.set(role, position);
    let text = item && checks.copyAt?.(world, role, item);
    for (const remote of remoteItems) text ??= checks.copyAt?.(world, role, remote);
    if (text === undefined || text === lastCopies.get(role)) return;
    lastCopies.set(role, text);
    copies.push({ at: world.now, role, text });
  };
  const onStep = (step: Step, world: World): void => {
    if (world.now < from || world.now > until) return;
    if (!hasStarted) for (const each of placements) sample(world, each);
    hasStarted = true;
    const actor = placementsByAddress.get(step.actor.address);
    if (actor !== undefined) sample(world, actor);
  };
  return { copies, leases, logs, onStep };
}
