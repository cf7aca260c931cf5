import { illegal, type Model } from "./model.ts";

/** Returned by `StateTable.step` when the model returns `illegal`. */
export const noState = -1;

/** Wraps a model and numbers its states in order of discovery. The initial state is 0. */
export class StateTable<State, Call> {
  private readonly model: Model<State, Call>;
  private readonly states: State[] = [];
  private readonly numbers = new Map<unknown, number>();

  constructor(model: Model<State, Call>) {
    this.model = model;
    this.numberOf(model.initial);
  }

  get size(): number {
    return this.states.length;
  }

  /** Returns the number of the state after `call`, or `noState`. */
  step(number: number, call: Call): number {
    const state = this.states[number]!;
    const next = this.model.step(state, call);
    if (next === illegal) return noState;
    return next === state ? number : this.numberOf(next);
  }

  /** Whether `after` has a higher rank than `before`. */
  rises(before: number, after: number): boolean {
    return this.model.rank(this.states[after]!) > this.model.rank(this.states[before]!);
  }

  numberOf(state: State): number {
    const key = this.model.keyOf(state);
    const known = this.numbers.get(key);
    if (known !== undefined) return known;
    this.numbers.set(key, this.states.length);
    return this.states.push(state) - 1;
  }
}
