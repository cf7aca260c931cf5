/**
 * Computes and caches the steps of individual roles. A handler's result depends only on its state,
 * the event and the clock, so each step is computed once, however many global states contain it.
 * States, messages and records are interned as integers (collapse compression, Holzmann 1997).
 */

import { InvariantViolation } from "../assert.ts";
import { cloneMutable } from "../check-mode/plain-data.ts";
import { assertSynchronous, EffectBuffer } from "../effect-buffer.ts";
import type { Address, AnyMessage, AnyRole, Effect, Event } from "../role.ts";
import type { LocalTime } from "../time.ts";
import { Labels } from "../trace/labels.ts";
import type { ExternalRequest } from "./environment.ts";
import { Interner } from "./interner.ts";

/** Enumerates every combination of a handler's random picks, starting with all zeros. */
class PickPaths {
  private readonly picks: number[] = [];
  private readonly counts: number[] = [];
  private at = 0;

  below(count: number): number {
    if (this.at === this.picks.length) {
      this.picks.push(0);
      this.counts.push(count);
    }
    return this.picks[this.at++]!;
  }

  /** Moves to the next combination. Returns false if there are no more. */
  advance(): boolean {
    this.at = 0;
    while (this.picks.length > 0) {
      const pick = this.picks.pop()! + 1;
      const count = this.counts.pop()!;
      if (pick === count) continue;
      this.picks.push(pick);
      this.counts.push(count);
      return true;
    }
    return false;
  }
}

/** A role in the search. Each role has its own machine. */
export interface Player {
  readonly address: Address;
  readonly role: AnyRole;
  readonly setup: object;
}

type AnyEffect = Effect<AnyMessage, unknown>;
export type TimerEffect = Extract<AnyEffect, { kind: "set-timer" | "cancel-timer" }>;

/** The result of handling an event, for one combination of random picks. */
export interface Outcome {
  /** The ID of the role's state after the step. */
  readonly state: number;
  readonly effects: readonly AnyEffect[];
  /** The messages to other roles, in the order sent. */
  readonly sends: readonly { readonly to: number; readonly message: number }[];
  /** Each write is encoded as 2 * record ID, plus 1 for a checkpoint. */
  readonly writes: readonly number[];
  readonly timers: readonly TimerEffect[];
  /** The names of the notable events that the handler reported. */
  readonly marks: readonly string[];
  /** A cache that maps the ID of the timer set before the step to the ID of the set after it. */
  readonly timersAfter: Map<number, number>;
  /** The message of a failed assertion in the role, if any. */
  readonly wrong: string | undefined;
}

/**
 * An event, encoded with the IDs of the tables in `LocalSteps`. The object is reused, so do not
 * retain it.
 */
export interface EncodedEvent {
  kind: "message" | "asked" | "timer" | "persisted";
  /** The ID of the message, external request ("asked"), timer name or record. */
  what: number;
  /** The index of the sender, or 0 if the event has none. */
  from: number;
  at: LocalTime;
}

const eventKindOrder: readonly EncodedEvent["kind"][] = ["message", "asked", "timer", "persisted"];
/** Bounds on the components of a cache key. With up to 2^13 instants, a key fits in 53 bits. */
const maxPlayers = 16;
const maxInternedValues = 1 << 26;

/** The state ID of a role that is not running. */
export const downStateId = 0;

export class LocalSteps {
  readonly states = new Interner<unknown>();
  readonly messages = new Interner<AnyMessage>();
  readonly records = new Interner<unknown>();
  readonly timers = new Labels();
  /** The interned external requests. */
  readonly askings = new Interner<ExternalRequest>();
  private readonly players: readonly Player[];
  private readonly roleIndexByAddress: ReadonlyMap<Address, number>;
  private readonly buffer = new EffectBuffer();
  /** Cached outcomes, indexed by state ID and then keyed by event and time. */
  private readonly cachedOutcomes: Map<number, readonly Outcome[]>[] = [];
  private readonly cachedStarts = new Map<string, readonly Outcome[]>();
  private readonly instants = new Map<LocalTime, number>();

  constructor(players: readonly Player[]) {
    this.players = players;
    this.roleIndexByAddress = new Map(players.map(({ address }, index) => [address, index]));
    // Reserve ID 0 (`downStateId`) for a role that is not running.
    this.states.numberOf(undefined);
  }

  handle(roleIndex: number, state: number, encodedEvent: EncodedEvent): readonly Outcome[] {
    const key = this.toCacheKey(encodedEvent);
    this.cachedOutcomes[state] ??= new Map();
    const cached = this.cachedOutcomes[state].get(key);
    if (cached !== undefined) return cached;
    const event = this.eventOf(encodedEvent);
    const outcomes = this.runWithEveryPick(roleIndex, encodedEvent.at, () => {
      const copy = cloneMutable(this.states.valueOf(state));
      const { role } = this.players[roleIndex]!;
      assertSynchronous(role, "handle", role.handle(copy, event, this.buffer));
      return copy;
    });
    this.cachedOutcomes[state].set(key, outcomes);
    return outcomes;
  }

  /** Returns the outcomes of a first start, or of a restart with the records in `disk`. */
  start(
    roleIndex: number,
    disk: readonly unknown[],
    restarted: boolean,
    at: LocalTime,
  ): readonly Outcome[] {
    const key = `${roleIndex} ${restarted} ${at} ${this.records.numberOf(disk)}`;
    const cached = this.cachedStarts.get(key);
    if (cached !== undefined) return cached;
    const { role, address, setup } = this.players[roleIndex]!;
    const outcomes = this.runWithEveryPick(roleIndex, at, () => {
      const survived = { records: disk, torn: undefined, restarted };
      return role.start(address, setup, survived, at, this.buffer);
    });
    this.cachedStarts.set(key, outcomes);
    return outcomes;
  }

  /** Decodes an event into the form that a role receives. */
  eventOf({ kind, what: contentId, from, at }: EncodedEvent): Event<AnyMessage, unknown> {
    switch (kind) {
      case "message":
        return {
          kind,
          from: this.players[from]!.address,
          message: this.messages.valueOf(contentId),
          at,
        };
      case "asked": {
        const { from: requester, message } = this.askings.valueOf(contentId);
        return { kind: "message", from: requester, message, at };
      }
      case "timer":
        return { kind, timer: this.timers.names[contentId]!, at };
      case "persisted":
        return { kind, record: this.records.valueOf(contentId), at };
    }
  }

  private toCacheKey({ kind, what: contentId, from, at }: EncodedEvent): number {
    let instant = this.instants.get(at);
    if (instant === undefined) {
      instant = this.instants.size;
      this.instants.set(at, instant);
    }
    return (
      ((instant * maxPlayers + from) * 4 + eventKindOrder.indexOf(kind)) * maxInternedValues +
      contentId
    );
  }

  /** Runs `runHandler` once for each combination of random picks and returns the outcomes. */
  private runWithEveryPick(
    roleIndex: number,
    at: LocalTime,
    runHandler: () => unknown,
  ): readonly Outcome[] {
    const outcomes: Outcome[] = [];
    const pickPaths = new PickPaths();
    this.buffer.chooser = pickPaths;
    do outcomes.push(this.runOnce(roleIndex, at, runHandler));
    while (pickPaths.advance());
    return outcomes;
  }

  /**
   * Runs `runHandler`, which returns the role's new state, and captures its effects or its failed
   * assertion.
   */
  private runOnce(roleIndex: number, at: LocalTime, runHandler: () => unknown): Outcome {
    const effects: AnyEffect[] = [];
    try {
      this.buffer.clear();
      const state = runHandler();
      this.gather(effects);
      this.fetchAtOnce(roleIndex, state, at, effects);
      return this.createOutcome(roleIndex, state, effects, undefined);
    } catch (error) {
      if (!(error instanceof InvariantViolation)) throw error;
      return this.createOutcome(roleIndex, undefined, effects, error.message);
    }
  }

  /**
   * Completes page reads immediately. The search still covers other events before and after the
   * read.
   */
  private fetchAtOnce(
    roleIndex: number,
    state: unknown,
    at: LocalTime,
    effects: AnyEffect[],
  ): void {
    const { role } = this.players[roleIndex]!;
    for (const effect of effects) {
      if (effect.kind !== "fetch") continue;
      this.buffer.clear();
      role.handle(state, { kind: "fetched", ticket: effect.ticket, at }, this.buffer);
      this.gather(effects);
    }
  }

  /** Copies the effects out of the buffer, which reuses its objects. */
  private gather(effects: AnyEffect[]): void {
    for (let index = 0; index < this.buffer.count; index++)
      effects.push({ ...this.buffer.written[index]! });
  }

  private createOutcome(
    roleIndex: number,
    state: unknown,
    effects: readonly AnyEffect[],
    violation: string | undefined,
  ): Outcome {
    const sends: { to: number; message: number }[] = [];
    const writes: number[] = [];
    const timers: TimerEffect[] = [];
    const marks: string[] = [];
    for (const effect of effects) {
      if (effect.kind === "send") {
        const to = this.roleIndexByAddress.get(effect.to);
        if (to !== undefined) sends.push({ to, message: this.messages.numberOf(effect.message) });
      } else if (effect.kind === "persist" || effect.kind === "checkpoint") {
        const checkpoint = effect.kind === "checkpoint" ? 1 : 0;
        writes.push(this.records.numberOf(effect.record) * 2 + checkpoint);
      } else if (effect.kind === "set-timer" || effect.kind === "cancel-timer") {
        timers.push(effect);
      } else if (effect.kind === "mark") {
        marks.push(effect.name);
      } else if (effect.kind === "host" || effect.kind === "unhost") {
        throw new RangeError(
          "the search does not support roles that host other roles: expected one role per machine",
        );
      }
    }
    const stateId = this.states.numberOf(state, roleIndex + 1);
    return {
      state: stateId,
      effects,
      sends,
      writes,
      timers,
      marks,
      timersAfter: new Map(),
      wrong: violation,
    };
  }
}
