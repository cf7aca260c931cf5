import { assertNever } from "./assert.ts";
import type { EffectBuffer } from "./effect-buffer.ts";
import type { Network } from "./hardware/network.ts";
import type { Hosts } from "./hosts.ts";
import { eventKinds } from "./pending-events.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { Run } from "./run.ts";
import type { Duration } from "./time.ts";
import { noIndex, traceCodes } from "./trace/trace.ts";

/**
 * Applies the effects that a handler requested, in order. Disk operations and timers become future
 * events in `run.pending`, which stores each event's details in arrays indexed by slot. Each disk
 * event records the role's epoch, so that a crash invalidates it.
 */
export class Interpreter {
  private readonly run: Run;
  private readonly network: Network;
  private readonly hosts: Hosts;

  constructor(run: Run, network: Network, hosts: Hosts) {
    this.run = run;
    this.network = network;
    this.hosts = hosts;
  }

  interpret(instance: RoleInstance, buffer: EffectBuffer): void {
    for (let index = 0; index < buffer.count; index++) {
      const effect = buffer.written[index]!;
      switch (effect.kind) {
        case "send":
          this.network.send(instance, effect.to, effect.message, effect.bytes);
          break;
        case "disconnect":
          this.network.disconnect(instance, effect.peer);
          break;
        case "persist":
          this.append(instance, effect.record, effect.bytes, false);
          break;
        case "checkpoint":
          this.append(instance, effect.record, effect.bytes, true);
          break;
        case "fetch":
          this.fetch(instance, effect.ticket);
          break;
        case "set-timer":
          this.setTimer(instance, effect.timer, effect.min, effect.max);
          break;
        case "cancel-timer":
          this.cancelTimer(instance, effect.timer);
          break;
        case "mark":
          this.mark(instance, effect.name);
          break;
        case "note":
          this.run.observers.note(instance.address, effect.fact, this.run.now);
          break;
        case "host":
          this.hosts.host(instance, effect);
          break;
        case "unhost":
          this.hosts.unhost(instance, effect.address);
          break;
        default:
          assertNever(effect);
      }
    }
  }

  private append(
    instance: RoleInstance,
    record: unknown,
    bytes: number,
    isCheckpoint: boolean,
  ): void {
    const { pending, now, current, draws } = this.run;
    const { disk, bootsInstantly } = instance.machine;
    const flushedAt = disk.flushed(now, bytes, draws);
    // A role's writes complete in order, so this one cannot finish before the previous one.
    const completionTime = Math.max(
      instance.log.lastDone,
      now === 0 && bootsInstantly ? now : flushedAt,
    );
    instance.log.lastDone = completionTime;
    instance.log.append(record, isCheckpoint);
    const slot = pending.add(completionTime, eventKinds.flushed, instance.index, current);
    pending.epoch[slot] = instance.epoch;
  }

  private fetch(instance: RoleInstance, ticket: number): void {
    const { pending, now, current, draws } = this.run;
    const completionTime = instance.machine.disk.read(now, draws);
    const slot = pending.add(completionTime, eventKinds.fetched, instance.index, current);
    pending.epoch[slot] = instance.epoch;
    pending.value[slot] = ticket;
  }

  private setTimer(instance: RoleInstance, timer: string, min: Duration, max: Duration): void {
    const { pending, now, current, draws } = this.run;
    const replacedSlot = instance.timers.get(timer);
    if (replacedSlot !== undefined) pending.queue.cancel(replacedSlot);
    // `draws`, which is undefined in a normal run, replaces the role's random stream.
    let wait: number = min;
    if (max > min) {
      const { delays } = instance;
      wait = draws?.timerDelay(timer, min, max, delays) ?? min + delays.below(max - min + 1);
    }
    const { clock, bootsInstantly } = instance.machine;
    if (now === 0 && max === 1 && bootsInstantly) wait = 0;
    // The deadline is on the machine's monotonic clock. `whenCounted` converts it to simulation
    // time.
    const deadline = clock.count(now) + instance.applyPhase(timer, wait);
    const slot = pending.add(
      clock.whenCounted(deadline, now),
      eventKinds.timer,
      instance.index,
      current,
    );
    pending.value[slot] = deadline;
    pending.what[slot] = timer;
    instance.timers.set(timer, slot);
  }

  private cancelTimer(instance: RoleInstance, timer: string): void {
    const slot = instance.timers.get(timer);
    if (slot === undefined) return;
    instance.timers.delete(timer);
    this.run.pending.queue.cancel(slot);
  }

  private mark(instance: RoleInstance, name: string): void {
    const { recorder, observers, now, current } = this.run;
    const label = recorder.labels.of(name);
    recorder.countMark(label);
    recorder.record(now, traceCodes.mark, instance.index, noIndex, label, current);
    observers.mark(instance.address, name, now);
  }
}
