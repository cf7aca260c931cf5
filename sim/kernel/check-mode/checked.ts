/**
 * Check mode verifies that handlers are deterministic. It executes every event twice: once
 * directly, as in fast mode, and once as an immer recipe on a shadow copy of the role's state. The
 * states, effects and random picks must match. Messages, records, facts and setups are frozen. A
 * handler that keeps hidden state, uses its own randomness or mutates shared data fails at the
 * event where it does so.
 *
 * The direct execution is authoritative, so both modes produce the same trace. The second execution
 * uses immer because that exposes aliasing: an object referenced twice in a state is one object to
 * a handler but two to immer, and a draft retained from an earlier event is revoked.
 *
 * The comparisons detect the following:
 * - effects: a handler that keeps data outside its state;
 * - replayed picks: a handler that requests different random numbers the second time;
 * - containers that the recipe changed: a state that diverges at this event;
 * - the whole state, periodically: a change that only the direct execution makes;
 * - frozen messages, records and setups: data that is mutated after it is sent.
 */

import { enableMapSet, enablePatches, Immer, type Patch } from "immer";
import { InvariantViolation } from "../assert.ts";
import { EffectBuffer } from "../effect-buffer.ts";
import { Fifo } from "../fifo.ts";
import { PickTape } from "../random/pick-tape.ts";
import type { AnyEvent } from "../role.ts";
import type { RoleInstance } from "../role-instance.ts";
import type { Run } from "../run.ts";
import type { LocalTime } from "../time.ts";
import { canonicalText } from "../trace/canonical-text.ts";
import { assertPlainData, compareChanged } from "./compare-states.ts";
import { type ComparisonCost, cloneMutable, deepFreeze, sameData } from "./plain-data.ts";

enableMapSet();
enablePatches();
// Only recipes access a shadow, and freezing it would add a third to the cost.
const immer = new Immer({ autoFreeze: false });

/** The copy of a role's state that immer maintains. */
export interface Shadow {
  state: unknown;
  /** The cost of the last full comparison. */
  readonly effort: ComparisonCost;
  /** The number of events since the last full comparison. */
  unseen: number;
}

/** The state changes made by one event. */
export interface PatchedEvent {
  readonly event: number;
  readonly role: string;
  readonly patches: readonly Patch[];
}

/** Full comparisons are spaced so that they cost about this many objects per event. */
const comparedObjectsPerEvent = 4;

export class Checker {
  private readonly run: Run;
  /** The number of recent events whose state changes are kept. */
  private readonly maxRecentEvents: number;
  private readonly recentEvents = new Fifo<PatchedEvent>();
  private readonly directEffects = new EffectBuffer();
  private readonly repeatedEffects = new EffectBuffer();
  /** Records the random picks of the first execution and replays them to the second. */
  private readonly tape = new PickTape();

  constructor(run: Run, maxRecentEvents: number) {
    this.run = run;
    this.maxRecentEvents = maxRecentEvents;
    this.directEffects.chooser = this.tape;
    this.repeatedEffects.chooser = this.tape;
  }

  /** Returns the state changes of the most recent events, oldest first. */
  patches(): readonly PatchedEvent[] {
    return this.recentEvents.toArray();
  }

  /** Starts the role, stores its state in the instance and returns its effects. */
  start(instance: RoleInstance, at: LocalTime): EffectBuffer {
    deepFreeze(instance.setup);
    deepFreeze(instance.survived());
    const startOnce = (buffer: EffectBuffer): unknown => {
      buffer.clear();
      buffer.clock = instance;
      return callGuarded(instance, () => instance.start(at, buffer));
    };
    this.tape.record(instance.picks);
    instance.state = startOnce(this.directEffects);
    this.tape.rewind();
    const secondState = startOnce(this.repeatedEffects);
    const effort = { objects: 0 };
    if (!sameData(instance.state, secondState, effort))
      throw createMismatchError(instance, "state", instance.state, secondState);
    assertPlainData(instance.address, secondState);
    assertDistinctStates(instance, secondState);
    this.compareEffects(instance);
    instance.shadow = { state: secondState, effort, unseen: 0 };
    this.publish();
    return this.directEffects;
  }

  /** Runs the role's handler twice, updates the instance's state and returns the effects. */
  handle(instance: RoleInstance, event: AnyEvent): EffectBuffer {
    const isOpaque = instance.role.readOpaqueState !== undefined;
    if (!isOpaque)
      instance.shadow ??= {
        state: cloneMutable(instance.state),
        effort: { objects: 0 },
        unseen: 0,
      };
    this.directEffects.clock = instance;
    this.repeatedEffects.clock = instance;
    if (event.kind === "message") deepFreeze(event.message);
    if (event.kind === "persisted") deepFreeze(event.record);
    const frozenEvent = Object.freeze({ ...event });

    this.tape.record(instance.picks);
    this.directEffects.clear();
    callGuarded(instance, () => instance.handle(instance.state, frozenEvent, this.directEffects));
    this.tape.rewind();
    const { shadow } = instance;
    // An opaque state cannot be copied, so its shadow is the state of the second start.
    if (isOpaque && shadow !== undefined) this.repeat(instance, shadow.state, frozenEvent);
    else if (shadow !== undefined) {
      const next = this.runRecipe(instance, shadow, frozenEvent);
      if (!compareChanged(instance.address, shadow.state, next, instance.state)) {
        throw createMismatchError(instance, "state", instance.state, next);
      }
      shadow.state = next;
      if (++shadow.unseen * comparedObjectsPerEvent >= shadow.effort.objects)
        this.compareWhole(instance);
    }
    this.publish();
    return this.directEffects;
  }

  /** Ends checking for this role, so that its next event runs in fast mode. */
  leave(instance: RoleInstance): void {
    this.compareWhole(instance);
    instance.shadow = undefined;
  }

  /**
   * Performs the second execution. Effects are compared inside the recipe, because its drafts are
   * revoked afterward.
   */
  private runRecipe(instance: RoleInstance, shadow: Shadow, event: AnyEvent): unknown {
    const recipe = (draft: unknown): void => this.repeat(instance, draft, event);
    if (this.maxRecentEvents === 0) return immer.produce(shadow.state, recipe);
    const [next, patches] = immer.produceWithPatches(shadow.state, recipe);
    if (this.recentEvents.size === this.maxRecentEvents) this.recentEvents.shift();
    this.recentEvents.push({ event: this.run.current, role: instance.address, patches });
    return next;
  }

  private repeat(instance: RoleInstance, state: unknown, event: AnyEvent): void {
    this.repeatedEffects.clear();
    callGuarded(instance, () => instance.handle(state, event, this.repeatedEffects));
    this.compareEffects(instance);
    this.repeatedEffects.isClosed = true;
  }

  private compareEffects(instance: RoleInstance): void {
    const { directEffects, repeatedEffects } = this;
    for (let index = 0; index < Math.max(directEffects.count, repeatedEffects.count); index++) {
      const one = index < directEffects.count ? directEffects.written[index] : undefined;
      const other = index < repeatedEffects.count ? repeatedEffects.written[index] : undefined;
      if (!sameData(one, other))
        throw createMismatchError(instance, `effect ${index + 1}`, one, other);
    }
  }

  /** Compares the entire state, to detect changes that only the direct execution made. */
  private compareWhole(instance: RoleInstance): void {
    const { shadow, state } = instance;
    if (shadow === undefined) return;
    shadow.effort.objects = 0;
    shadow.unseen = 0;
    if (!sameData(state, shadow.state, shadow.effort)) {
      throw createMismatchError(instance, "state", state, shadow.state);
    }
  }

  /** Freezes everything that was sent, persisted or noted, because that data is now shared. */
  private publish(): void {
    for (let index = 0; index < this.directEffects.count; index++) {
      const effect = this.directEffects.written[index]!;
      if (effect.kind === "send") deepFreeze(effect.message);
      else if (effect.kind === "persist" || effect.kind === "checkpoint") deepFreeze(effect.record);
      else if (effect.kind === "note") deepFreeze(effect.fact);
      else if (effect.kind === "host") deepFreeze([effect.setup, effect.disk]);
    }
  }
}

function assertDistinctStates(instance: RoleInstance, secondState: unknown): void {
  if (typeof secondState !== "object" || secondState === null || secondState !== instance.state)
    return;
  throw new InvariantViolation(
    `${instance.address} returned the same state object from two starts, expected a new object each time`,
  );
}

/** Creates the error for two executions that differ, with excerpts of the first difference. */
function createMismatchError(
  instance: RoleInstance,
  subject: string,
  one: unknown,
  other: unknown,
): InvariantViolation {
  const [first, second] = [canonicalText(one), canonicalText(other)];
  let firstDifference = 0;
  while (firstDifference < first.length && first[firstDifference] === second[firstDifference])
    firstDifference++;
  const excerpt = (text: string): string =>
    text.slice(Math.max(0, firstDifference - 60), firstDifference + 60);
  return new InvariantViolation(
    `${instance.address} is nondeterministic: ${subject} differs between two executions of the same event: first ` +
      `${excerpt(first)}, then ${excerpt(second)}`,
  );
}

/**
 * Calls a handler. If it writes to frozen data or uses a draft from an earlier event, the resulting
 * error is converted to a descriptive InvariantViolation.
 */
export function callGuarded<T>(instance: RoleInstance, call: () => T): T {
  try {
    return call();
  } catch (error) {
    if (error instanceof InvariantViolation || !(error instanceof Error)) throw error;
    if (/revoked/.test(error.message)) {
      throw new InvariantViolation(
        `${instance.address} kept a reference to part of its state outside the state between events`,
      );
    }
    if (/read only|not extensible|frozen|[Cc]annot (delete|define|assign)/.test(error.message)) {
      throw new InvariantViolation(
        `${instance.address} modified read-only data: a message, a record, its setup, or an ` +
          `object that it stored in one of those (${error.message})`,
      );
    }
    throw error;
  }
}
