import type { Part } from "./part.ts";

/** Returned by `step` when a call's observed result is impossible in the given state. */
export const illegal: unique symbol = Symbol("illegal");

/**
 * The sequential specification of an object, as pure functions over immutable states. A call
 * includes its observed result, if known, and `step` verifies it.
 */
export interface Model<State, Call> {
  readonly name: string;
  readonly initial: State;
  /** Returns the state after the call, or `illegal` if its result is impossible. */
  step(state: State, call: Call): State | typeof illegal;
  /** Returns a `Map` key that is equal exactly for equal states. */
  keyOf(state: State): unknown;
  /**
   * A measure such as a counter's value or a list's length. It helps pruning when calls never lower
   * it.
   */
  rank(state: State): number;
  /** Describes which states the call depends on and produces, which saves most of the search. */
  footprint(call: Call): Footprint<State>;
  /**
   * Equal only for calls that have the same effect in every state. Used only for unfinished calls.
   */
  signature(call: Call): string;
  /**
   * Uses the results in a whole part to restate its calls in a form that is easier to search. Once
   * unfinished reads are omitted, the same orders must be legal in both forms.
   */
  reduce?(part: Part<Call>, initial: State): Reduction;
}

/** A replacement for each call of a part, and the model of the replacements. */
export interface Reduction {
  readonly model: Model<unknown, unknown>;
  readonly calls: readonly unknown[];
}

export const reducePart = <Call>(part: Part<Call>, model: Model<unknown, Call>): Reduction =>
  model.reduce?.(part, model.initial) ?? { model, calls: part.calls };

/** The properties of a call that do not depend on the current state. */
export interface Footprint<State> {
  /** Whether the call never changes the state, like a read or a rejected write. */
  readonly isReadOnly: boolean;
  /**
   * The states that the call treats specially, such as the value that a read returned. The call
   * behaves the same in all other states: it is legal in all or none of them, and either leaves
   * them unchanged or maps them to one state. Undefined if there is no short list.
   */
  readonly watches: readonly State[] | undefined;
  /**
   * Whether the call is legal only in the states that it watches or, if unfinished, has an effect
   * only in them.
   */
  readonly needs: boolean;
  /**
   * The possible states directly after the call takes effect. Undefined if there is no short list.
   */
  readonly leaves: readonly State[] | undefined;
  /** Whether the call may lead to a state of lower rank. */
  readonly lowers: boolean;
}

/** The most conservative footprint, which is valid for any call. */
export const anyFootprint: Footprint<never> = {
  isReadOnly: false,
  watches: undefined,
  needs: false,
  leaves: undefined,
  lowers: true,
};
