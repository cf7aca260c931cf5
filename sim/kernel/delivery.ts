/**
 * Handles events that are due. Each is held during a pause, discarded, queued for a CPU, or
 * delivered to a role. An event is a `slot`, an index into the parallel arrays of `run.pending`:
 * `what` holds its message or timer name, and `value` its send time, disk read ticket or break
 * number. A notice reports a broken connection, or a message that could not open one. An `epoch` changes whenever a
 * role restarts or a connection breaks, which invalidates older events. `stalled` is a machine's
 * total paused time, which `link.lastServed` excludes.
 */

import { InvariantViolation } from "./assert.ts";
import type { EventDispatcher } from "./event-dispatcher.ts";
import type { Link } from "./hardware/link.ts";
import type { Machine } from "./hardware/machine.ts";
import type { Network } from "./hardware/network.ts";
import {
  acrossRestartsFlag,
  duplicateFlag,
  eventKinds,
  noticeFlag,
  unorderedFlag,
} from "./pending-events.ts";
import type { Address, AnyMessage, DisconnectReason } from "./role.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { Run } from "./run.ts";
import type { Starter } from "./starter.ts";
import type { Duration, LocalTime, SimTime } from "./time.ts";
import { noIndex, traceCodes } from "./trace/trace.ts";

export class Delivery {
  private readonly run: Run;
  private readonly network: Network;
  private readonly dispatcher: EventDispatcher;
  private readonly starter: Starter;

  // One event object of each kind is reused for the whole run, so handlers must not keep them.
  private readonly messageEvent = {
    kind: "message" as const,
    at: 0 as LocalTime,
    from: "" as Address,
    message: { kind: "" } as AnyMessage,
  };
  private readonly timerEvent = { kind: "timer" as const, at: 0 as LocalTime, timer: "" };
  private readonly persistedEvent = {
    kind: "persisted" as const,
    at: 0 as LocalTime,
    record: undefined as unknown,
  };
  private readonly fetchedEvent = { kind: "fetched" as const, at: 0 as LocalTime, ticket: 0 };

  constructor(run: Run, network: Network, dispatcher: EventDispatcher, starter: Starter) {
    this.run = run;
    this.network = network;
    this.dispatcher = dispatcher;
    this.starter = starter;
  }

  onMessage(slot: number, link: Link): void {
    const { pending, now } = this.run;
    const { machine } = link.to;
    if (pending.flags[slot]! & acrossRestartsFlag && link.to.present)
      pending.epoch[slot] = link.epoch;
    if (this.isLost(slot, link)) return this.lose(slot);
    if (machine.pauses > 0) return this.hold(slot, machine);
    const flags = pending.flags[slot]!;
    const serviceTime =
      flags === noticeFlag ? 0 : getServiceTime(link.to, pending.what[slot] as AnyMessage);
    const unordered = (flags & unorderedFlag) !== 0;
    const { stalled: totalPausedTime } = machine;
    // A message with no service time still waits for earlier messages on its link.
    const earliestStart = unordered ? now : link.lastServed + totalPausedTime;
    let finishAt: number =
      serviceTime === 0 ? now : machine.processor.admit(now, serviceTime, machine.includedBacklog);
    if (finishAt === now && earliestStart <= now) return this.deliver(slot, link);

    if (!unordered) {
      finishAt = Math.max(finishAt, earliestStart);
      link.lastServed = finishAt - totalPausedTime;
    }
    pending.kind[slot] = eventKinds.served;
    pending.stalled[slot] = totalPausedTime;
    pending.queue.requeue(finishAt, slot);
  }

  /** Delivers a message whose CPU service time has elapsed. */
  onServed(slot: number, link: Link): void {
    const { pending, now } = this.run;
    const { machine } = link.to;
    if (this.isLost(slot, link)) return this.lose(slot);
    const { stalled: totalPausedTime } = machine;
    const pausedFor = totalPausedTime - pending.stalled[slot]!;
    if (pausedFor > 0) {
      // A pause interrupted the work, so it finishes later by the length of the pause.
      pending.stalled[slot] = totalPausedTime;
      this.network.recordHold(slot, machine.pausedBy[0], pausedFor);
      pending.queue.requeue(now + pausedFor, slot);
      return;
    }
    if (machine.pauses > 0) return this.hold(slot, machine);
    this.deliver(slot, link);
  }

  onTimer(slot: number, instance: RoleInstance): void {
    const { pending, now, recorder } = this.run;
    if (instance.machine.pauses > 0) return this.hold(slot, instance.machine);
    const timer = pending.what[slot] as string;
    instance.timers.delete(timer);
    const label = recorder.labels.of(timer);
    this.run.begin(traceCodes.timer, instance.index, noIndex, label, pending.cause[slot]!);
    pending.release(slot);
    this.timerEvent.at = instance.machine.clock.read(now);
    this.timerEvent.timer = timer;
    this.dispatcher.handle(instance, this.timerEvent);
  }

  onFlushed(slot: number, instance: RoleInstance): void {
    const { pending, now, recorder } = this.run;
    if (this.discardOrHold(slot, instance)) return;
    const record = instance.log.flush(instance.machine.disk.lying);
    const label = recorder.labels.of(recordKind(record));
    this.run.begin(traceCodes.persisted, instance.index, noIndex, label, pending.cause[slot]!);
    pending.release(slot);
    this.persistedEvent.at = instance.machine.clock.read(now);
    this.persistedEvent.record = record;
    this.dispatcher.handle(instance, this.persistedEvent);
  }

  onFetched(slot: number, instance: RoleInstance): void {
    const { pending, now, recorder } = this.run;
    if (this.discardOrHold(slot, instance)) return;
    const label = recorder.labels.of("page");
    this.run.begin(traceCodes.fetched, instance.index, noIndex, label, pending.cause[slot]!);
    this.fetchedEvent.at = instance.machine.clock.read(now);
    this.fetchedEvent.ticket = pending.value[slot]!;
    pending.release(slot);
    this.dispatcher.handle(instance, this.fetchedEvent);
  }

  /** Starts a role that another role has created. */
  onHosted(slot: number, instance: RoleInstance): void {
    const { pending } = this.run;
    if (this.discardOrHold(slot, instance)) return;
    const cause = pending.cause[slot]!;
    pending.release(slot);
    this.starter.instance(instance, cause);
  }

  private deliver(slot: number, link: Link): void {
    const { run } = this;
    const { pending, now } = run;
    if (pending.flags[slot] === noticeFlag) return this.deliverNotice(slot, link);
    if (!link.to.started) {
      // Start the role first. The message has left the event queue but is not delivered yet, so
      // `heldCount` adds it to the network's count of messages in flight while the role starts.
      this.network.heldCount = 1;
      this.starter.instance(link.to, pending.cause[slot]!);
      this.network.heldCount = 0;
      // The role may have stopped itself immediately.
      if (!link.to.started) return this.lose(slot);
    }
    const message = pending.what[slot] as AnyMessage;
    const isDuplicate = (pending.flags[slot]! & duplicateFlag) !== 0;
    const label = run.recorder.labels.of(message.kind);
    const kind = isDuplicate ? traceCodes.copy : traceCodes.message;
    run.begin(kind, link.to.index, link.from.index, label, pending.cause[slot]!);
    this.network.delivered++;
    if (run.observers.messages.length > 0) {
      const sentAt = pending.value[slot] as SimTime;
      run.observers.message({
        sentAt,
        now,
        from: link.from.address,
        to: link.to.address,
        message,
        fate: isDuplicate ? "copy" : "delivered",
        event: run.current,
        fault: this.network.holds.size > 0 ? this.network.takeHold(slot, now - sentAt) : undefined,
      });
    }
    pending.release(slot);
    this.messageEvent.at = link.to.machine.clock.read(now);
    this.messageEvent.from = link.from.address;
    this.messageEvent.message = message;
    this.dispatcher.handle(link.to, this.messageEvent);
  }

  /** Notifies a role that its connection has ended. A role without a handler gets no event. */
  private deliverNotice(slot: number, link: Link): void {
    const { run } = this;
    const { pending } = run;
    const { from, to } = link;
    const what = pending.what[slot] as DisconnectReason | AnyMessage;
    const [reason, unsent] =
      typeof what === "string" ? [what] : (["timeout", { unsent: what }] as const);
    const [breakNumber, cause] = [pending.value[slot]!, pending.cause[slot]!];
    pending.release(slot);
    const isCurrent = unsent || this.network.connections!.acceptNotice(link, breakNumber);
    if (!isCurrent || !to.started || to.role.onDisconnect === undefined) return;
    const label = run.recorder.labels.of(`connection-${reason}`);
    run.begin(traceCodes.message, to.index, from.index, label, cause);
    const at = to.machine.clock.read(run.now);
    this.dispatcher.handle(to, { kind: "disconnect", at, peer: from.address, reason, ...unsent });
  }

  /**
   * True if the receiver is down, or if it has restarted or the connection has broken since the
   * message was sent.
   */
  private isLost(slot: number, link: Link): boolean {
    const { epoch, flags } = this.run.pending;
    return (epoch[slot] !== link.epoch || !link.to.machine.running) && flags[slot] !== noticeFlag;
  }

  /**
   * Discards the event if its role has restarted or stopped, or holds it if the machine is paused.
   * Returns true in either case.
   */
  private discardOrHold(slot: number, instance: RoleInstance): boolean {
    const { pending } = this.run;
    if (pending.epoch[slot] !== instance.epoch) {
      pending.release(slot);
      return true;
    }
    if (instance.machine.pauses === 0) return false;
    this.hold(slot, instance.machine);
    return true;
  }

  private lose(slot: number): void {
    this.network.dropQueued(slot);
    this.run.pending.release(slot);
  }

  private hold(slot: number, machine: Machine): void {
    machine.held.push({ slot, since: this.run.now });
  }
}

/** Returns the processor time that the role declares for the message, or 0 if it declares none. */
function getServiceTime(instance: RoleInstance, message: AnyMessage): Duration {
  const { role } = instance;
  if (role.serviceTime === undefined) return 0 as Duration;
  const serviceTime = role.serviceTime(message, instance.setup);
  if (!(Number.isInteger(serviceTime) && serviceTime >= 0)) {
    throw new InvariantViolation(
      `${instance.address} declared a service time of ${serviceTime} µs for ${message.kind}, expected a non-negative integer`,
    );
  }
  return serviceTime;
}

/**
 * Returns a disk record's `kind` field, or "record" if it has none. The trace uses it to label the
 * write completion.
 */
export function recordKind(record: unknown): string {
  if (typeof record !== "object" || record === null) return "record";
  const { kind } = record as { readonly kind?: unknown };
  return typeof kind === "string" ? kind : "record";
}
