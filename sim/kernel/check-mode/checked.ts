/**
 * Check mode: every event is run twice, once as in fast mode and once as an immer recipe over a
 * shadow of the role's state; states, effects and picks must come out the same. Messages, records,
 * facts and setups are frozen. A handler that hides state, makes its own luck, or changes what it
 * shares with a message is caught at the event where it does so.
 *
 * The direct run is the one that counts, so both modes leave the same trace. It is also why the
 * second run is not direct: an object at two places of a state is one object to a handler and two
 * to immer, and a part of the state kept from an earlier event is void in a recipe.
 *
 * What is compared, and what that catches:
 * - effects: a handler that counts or remembers outside of its state;
 * - picks, played back: a handler that draws differently the second time;
 * - containers that the recipe changed: a state that comes out differently, at this event;
 * - the whole state, from time to time: a change that only the direct run makes;
 * - frozen messages, records and setups: data that somebody changes after sending.
 */

import { enableMapSet, enablePatches, Immer, type Patch } from "immer";
import { InvariantViolation } from "../assert.ts";
import { EffectBuffer } from "../effect-buffer.ts";
import { Fifo } from "../fifo.ts";
import { PickTape } from "../random/pick-tape.ts";
import type { AnyMessage, Event } from "../role.ts";
import type { RoleInstance } from "../role-instance.ts";
import type { Run } from "../run.ts";
import type { LocalTime } from "../time.ts";
import { canonicalText } from "../trace/canonical-text.ts";
import { compareChanged, refuseOddities } from "./compare-states.ts";
import { deepFreeze, type Effort, sameData, thawed } from "./plain-data.ts";

enableMapSet();
enablePatches();
// Nothing but recipes ever touches a shadow, and freezing it would cost a third more.
const immer = new Immer({ autoFreeze: false });

/** A role's state as immer has it. */
export interface Shadow {
  state: unknown;
  /** What it cost to compare it as a whole, the last time. */
  readonly effort: Effort;
  /** Events since then. */
  unseen: number;
}

/** What one event changed. */
export interface PatchedEvent {
  readonly event: number;
  readonly role: string;
  readonly patches: readonly Patch[];
}

/** Comparing whole states costs, per event, about as much as comparing this many objects. */
const comparedPerEvent = 4;

export class Checker {
  private readonly run: Run;
  private readonly keep: number;
  private readonly kept = new Fifo<PatchedEvent>();
  private readonly first = new EffectBuffer();
  private readonly second = new EffectBuffer();
  private readonly tape = new PickTape();

  constructor(run: Run, keep: number) {
    this.run = run;
    this.keep = keep;
    this.first.chooser = this.tape;
    this.second.chooser = this.tape;
  }

  /** What the last events changed, oldest first. */
  patches(): readonly PatchedEvent[] {
    return this.kept.toArray();
  }

  /** Starts the role, and leaves its state in the instance. Returns what it asked for. */
  start(instance: RoleInstance, at: LocalTime): EffectBuffer {
    deepFreeze(instance.setup);
    deepFreeze(instance.survived());
    const startOnce = (buffer: EffectBuffer): unknown => {
      buffer.clear();
      const { role, address, setup } = instance;
      return guarded(instance, () => role.start(address, setup, instance.survived(), at, buffer));
    };
    this.tape.record(instance.picks);
    instance.state = startOnce(this.first);
    this.tape.rewind();
    const again = startOnce(this.second);
    const effort = { objects: 0 };
    if (!sameData(instance.state, again, effort))
      throw differs(instance, "state", instance.state, again);
    refuseOddities(instance.address, again);
    refuseSameObject(instance, again);
    this.compareEffects(instance);
    instance.shadow = { state: again, effort, unseen: 0 };
    this.publish();
    return this.first;
  }

  /** Has the role handle the event, and change its state in the instance. */
  handle(instance: RoleInstance, event: Event<AnyMessage, unknown>): EffectBuffer {
    instance.shadow ??= { state: thawed(instance.state), effort: { objects: 0 }, unseen: 0 };
    if (event.kind === "message") deepFreeze(event.message);
    if (event.kind === "persisted") deepFreeze(event.record);
    const seen = Object.freeze({ ...event });

    this.tape.record(instance.picks);
    this.first.clear();
    guarded(instance, () => instance.role.handle(instance.state, seen, this.first));
    this.tape.rewind();
    const next = this.runRecipe(instance, instance.shadow, seen);
    if (!compareChanged(instance.address, instance.shadow.state, next, instance.state)) {
      throw differs(instance, "state", instance.state, next);
    }
    instance.shadow.state = next;
    if (++instance.shadow.unseen * comparedPerEvent >= instance.shadow.effort.objects) {
      this.compareWhole(instance);
    }
    this.publish();
    return this.first;
  }

  /** The next event of this role runs fast. */
  leave(instance: RoleInstance): void {
    this.compareWhole(instance);
    instance.shadow = undefined;
  }

  /** The second run. What it asked for is compared here, for its drafts are void afterwards. */
  private runRecipe(
    instance: RoleInstance,
    shadow: Shadow,
    event: Event<AnyMessage, unknown>,
  ): unknown {
    const buffer = this.second;
    buffer.clear();
    const recipe = (draft: unknown): void => {
      guarded(instance, () => instance.role.handle(draft, event, buffer));
      this.compareEffects(instance);
    };
    if (this.keep === 0) return immer.produce(shadow.state, recipe);
    const [next, patches] = immer.produceWithPatches(shadow.state, recipe);
    if (this.kept.size === this.keep) this.kept.shift();
    this.kept.push({ event: this.run.current, role: instance.address, patches });
    return next;
  }

  private compareEffects(instance: RoleInstance): void {
    const { first, second } = this;
    for (let at = 0; at < Math.max(first.count, second.count); at++) {
      const one = at < first.count ? first.written[at] : undefined;
      const other = at < second.count ? second.written[at] : undefined;
      if (!sameData(one, other)) throw differs(instance, `effect ${at + 1}`, one, other);
    }
  }

  /** Finds what the comparison of the changed parts cannot: a change that the recipe did not make. */
  private compareWhole(instance: RoleInstance): void {
    const { shadow, state } = instance;
    if (shadow === undefined) return;
    shadow.effort.objects = 0;
    shadow.unseen = 0;
    if (!sameData(state, shadow.state, shadow.effort)) {
      throw differs(instance, "state", state, shadow.state);
    }
  }

  /** What was sent, stored or noted is no longer anybody's own: whoever holds it may only read it. */
  private publish(): void {
    for (let at = 0; at < this.first.count; at++) {
      const effect = this.first.written[at]!;
      if (effect.kind === "send") deepFreeze(effect.message);
      else if (effect.kind === "persist" || effect.kind === "checkpoint") deepFreeze(effect.record);
      else if (effect.kind === "note") deepFreeze(effect.fact);
      else if (effect.kind === "host") deepFreeze([effect.setup, effect.disk]);
    }
  }
}

function refuseSameObject(instance: RoleInstance, again: unknown): void {
  if (typeof again !== "object" || again === null || again !== instance.state) return;
  throw new InvariantViolation(
    `${instance.address} starts twice with one and the same state object`,
  );
}

/** The two runs part; the texts begin shortly before the place where they do. */
function differs(
  instance: RoleInstance,
  what: string,
  one: unknown,
  other: unknown,
): InvariantViolation {
  const [first, second] = [canonicalText(one), canonicalText(other)];
  let at = 0;
  while (at < first.length && first[at] === second[at]) at++;
  const excerpt = (text: string): string => text.slice(Math.max(0, at - 60), at + 60);
  return new InvariantViolation(
    `${instance.address}, run twice on the same event, gives another ${what}: first ` +
      `${excerpt(first)}, then ${excerpt(second)}`,
  );
}

/** Says what a handler did when it wrote to something frozen, or used a draft of an earlier event. */
export function guarded<T>(instance: RoleInstance, call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (error instanceof InvariantViolation || !(error instanceof Error)) throw error;
    if (/revoked/.test(error.message)) {
      throw new InvariantViolation(
        `${instance.address} keeps a part of its state outside of it, from one event to another`,
      );
    }
    if (/read only|not extensible|frozen|[Cc]annot (delete|define|assign)/.test(error.message)) {
      throw new InvariantViolation(
        `${instance.address} changes what it may only read: a message, a record, its setup, or an ` +
          `object that it has put into one (${error.message})`,
      );
    }
    throw error;
  }
}
