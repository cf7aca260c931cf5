import type { Value } from "../../sim/parts/condition.ts";

/** One operation of the two clients that the model checker has. */
export interface Call {
  readonly kind: "put" | "get";
  /** `info`: it was answered, but nobody knows what became of it. */
  readonly state: "waiting" | "open" | "ok" | "info" | "fail";
  /** How many answers there had been when it was asked for. */
  readonly asked: number;
  /** The answer's place among all answers, from 1; 0: there is none. */
  readonly answered: number;
  readonly result: Value | undefined;
}

const idle = { state: "waiting", asked: 0, answered: 0, result: undefined } as const;

/** Nothing has been asked: a put, a get, a put and so on, so many in all. */
export const freshCalls = (operations: number): readonly Call[] =>
  Array.from({ length: operations }, (_, index) => ({
    kind: index % 2 === 0 ? "put" : "get",
    ...idle,
  }));

/** Different for calls that differ. */
export const callsText = (calls: readonly Call[]): string =>
  calls.map((call) => `${call.state} ${call.asked} ${call.answered} ${call.result}`).join();
