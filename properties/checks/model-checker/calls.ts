import type { Value } from "../../../sim/parts/requests/condition.ts";

/** One operation of the model checker's two clients. */
export interface Call {
  readonly kind: "put" | "get";
  /**
   * `waiting` means not yet sent, `open` means sent without a response, and `info` means that the
   * response left the outcome unknown.
   */
  readonly state: "waiting" | "open" | "ok" | "info" | "fail";
  /** The number of responses that had arrived when this call was sent. */
  readonly asked: number;
  /** The 1-based position of this call's response among all responses, or 0 if it has none. */
  readonly answered: number;
  readonly result: Value | undefined;
}

const idle = { state: "waiting", asked: 0, answered: 0, result: undefined } as const;

/** Creates `operations` alternating puts and gets that have not started. */
export const createCalls = (operations: number): readonly Call[] =>
  Array.from({ length: operations }, (_, index) => ({
    kind: index % 2 === 0 ? "put" : "get",
    ...idle,
  }));

/** Serializes calls so that different calls give different strings. */
export const serializeCalls = (calls: readonly Call[]): string =>
  calls.map((call) => `${call.state} ${call.asked} ${call.answered} ${call.result}`).join();
