/**
 * A manually stepped kernel. Messages, disk writes and timers stay pending, and the clock does not
 * advance, until a script command says so. It uses the same effect buffer and disk as the
 * simulation, and differs only in how the next event is chosen.
 */

import { EffectBuffer } from "../../../sim/kernel/effect-buffer.ts";
import { DiskLog } from "../../../sim/kernel/hardware/disk-log.ts";
import type { Address, AnyMessage, AnyRole, Effect, Event } from "../../../sim/kernel/role.ts";
import { after, type LocalTime } from "../../../sim/kernel/time.ts";
import { formatEffect } from "../runner/record/trace-printer.ts";

export interface InFlightMessage {
  readonly from: Address;
  readonly to: Address;
  readonly message: AnyMessage;
}

export interface Actor {
  readonly address: Address;
  readonly setup: unknown;
  readonly disk: DiskLog;
  /** Undefined while the actor is down. */
  state: unknown;
  /** Unflushed disk records, oldest first. */
  writing: AnyMessage[];
  /** Tickets of pending page reads. */
  fetching: number[];
  /** The earliest time at which each pending timer may fire. */
  timers: Map<string, LocalTime>;
  /** True once the actor has been started. */
  restarted: boolean;
}

/** The state of a step script: its actors, messages in flight, clock and output. */
export interface Stage {
  readonly role: AnyRole;
  /** All actors share one clock. */
  now: LocalTime;
  readonly actors: Actor[];
  /** Messages in flight, in the order in which they were sent. */
  flying: InFlightMessage[];
  /** Duplicated messages, held until the `release` command. */
  copies: InFlightMessage[];
  /** Messages that routers have sent. They are delivered immediately. */
  readonly forwarded: InFlightMessage[];
  /** The output so far. */
  readonly lines: string[];
}

type RoleEvent = Event<AnyMessage, AnyMessage>;
/** An event without its timestamp, which the stage's clock supplies. */
export type UntimedEvent = RoleEvent extends infer Each
  ? Each extends RoleEvent
    ? Omit<Each, "at">
    : never
  : never;

export const createStage = (role: AnyRole): Stage => ({
  role,
  now: 0 as LocalTime,
  actors: [],
  flying: [],
  copies: [],
  forwarded: [],
  lines: [],
});

/** Adds an actor that is down and whose disk holds these records. */
export function addActor(
  stage: Stage,
  address: Address,
  setup: unknown,
  records: readonly AnyMessage[],
): Actor {
  const disk = new DiskLog(records);
  const idle = { writing: [], fetching: [], timers: new Map<string, LocalTime>() };
  const actor: Actor = { address, setup, disk, state: undefined, restarted: false, ...idle };
  stage.actors.push(actor);
  return actor;
}

export const printLine = (stage: Stage, line: string): void => void stage.lines.push(line);

/** Starts an actor from the contents of its disk. */
export function startActor(stage: Stage, actor: Actor): void {
  const buffer = new EffectBuffer();
  const { address, setup, disk } = actor;
  actor.state = stage.role.start(
    address,
    setup,
    { ...disk.survived(), restarted: actor.restarted },
    stage.now,
    buffer,
  );
  actor.restarted = true;
  applyEffects(stage, actor, buffer);
}

export function dispatchEvent(stage: Stage, actor: Actor, event: UntimedEvent): void {
  const buffer = new EffectBuffer();
  stage.role.handle(actor.state, { ...event, at: stage.now }, buffer);
  applyEffects(stage, actor, buffer);
}

function applyEffects(stage: Stage, actor: Actor, buffer: EffectBuffer): void {
  for (const effect of buffer.effects()) {
    const line = `${actor.address}  ${formatEffect(effect as Effect<AnyMessage, AnyMessage>, stage.role)}`;
    if (applyEffect(stage, actor, effect)) printLine(stage, line);
  }
}

/** Applies one effect. Returns false if it changed nothing and should not be printed. */
function applyEffect(stage: Stage, actor: Actor, effect: Effect<AnyMessage, unknown>): boolean {
  switch (effect.kind) {
    case "send":
      send(stage, actor.address, effect.to, effect.message);
      return true;
    case "persist":
    case "checkpoint":
      actor.disk.append(effect.record, effect.kind === "checkpoint");
      actor.writing.push(effect.record as AnyMessage);
      return true;
    case "fetch":
      actor.fetching.push(effect.ticket);
      return true;
    case "set-timer":
      actor.timers.set(effect.timer, after(stage.now, effect.min));
      return true;
    case "cancel-timer":
      return actor.timers.delete(effect.timer);
    case "disconnect":
    case "mark":
    case "note":
    case "host":
    case "unhost":
      return true;
  }
}

/**
 * A message to a router or the control plane is printed but never delivered. A message to a machine
 * that is down is lost.
 */
function send(stage: Stage, from: Address, to: Address, message: AnyMessage): void {
  const receiver = stage.actors.find(({ address }) => address === to);
  if (receiver?.state !== undefined) stage.flying.push({ from, to, message });
}
