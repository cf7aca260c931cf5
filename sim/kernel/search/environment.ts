/**
 * The environment of a search sends requests to the roles and checks their behavior. A player is
 * one of the searched roles, identified by its index.
 */

import type { Address, AnyMessage, Effect, Event } from "../role.ts";
import type { LocalTime } from "../time.ts";

/** A request from outside the searched roles. It is delivered as soon as it is sent. */
export interface ExternalRequest {
  readonly from: Address;
  /** The index of the player that receives the request. */
  readonly to: number;
  readonly message: AnyMessage;
}

/**
 * One player's step and the state of all players after it. The object is reused, so it is valid
 * only during the call.
 */
export interface SearchStep {
  /** The index of the player that took the step. */
  readonly actor: number;
  /** The event that was handled or lost. Undefined for a crash or a restart. */
  readonly event: Event<AnyMessage, unknown> | undefined;
  readonly effects: readonly Effect<AnyMessage, unknown>[];
  readonly now: LocalTime;
  /** The index of the environment request that caused this step, or -1. */
  readonly requestIndex: number;
  /** The player's state before the step, or undefined if it was down. */
  readonly before: unknown;
  /** Returns a player's state, or undefined if it is down. */
  stateOf(player: number): unknown;
  /** Returns a player's durable records. */
  diskOf(player: number): readonly unknown[];
}

/** The result of checking one step. */
export interface StepCheckResult<Memory> {
  /**
   * The environment's new state, or the same object if nothing changed. Undefined prunes the step
   * from the search.
   */
  readonly memory: Memory | undefined;
  /** A description of the violation, or undefined if there is none. */
  readonly wrong: string | undefined;
}

/**
 * `Memory` is the environment's own state and is part of the searched state. It must be plain data
 * and should be minimal, because states that differ only in memory are searched separately.
 */
export interface Environment<Memory extends object> {
  readonly initial: Memory;
  /**
   * Returns the requests that the environment can send next. The result must depend only on
   * `memory`.
   */
  askings(memory: Memory): readonly ExternalRequest[];
  /** Checks one step for violations and returns the environment's new state. */
  judge(memory: Memory, step: SearchStep): StepCheckResult<Memory>;
  /**
   * Called after the search. Returns a reason if the checks had nothing to check, which makes the
   * verdict unknown.
   */
  whyUnchecked?(): string | undefined;
}
