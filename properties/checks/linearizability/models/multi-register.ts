import { anyFootprint, illegal, type Model } from "../model.ts";
import type { RegisterValue } from "./register.ts";

/** One step of a transaction. Reads with an unknown result are omitted. */
export interface RegisterStep {
  readonly kind: "read" | "write";
  readonly register: number;
  readonly value: RegisterValue;
}

/** Reads and writes of several registers that take effect atomically, in this order. */
export interface MultiRegisterCall {
  readonly steps: readonly RegisterStep[];
}

type Values = readonly RegisterValue[];

/** A model of several numbered registers. `initial` holds their initial values. */
export const multiRegister = (initial: Values): Model<Values, MultiRegisterCall> => ({
  name: "multi-register",
  initial,
  step(values, { steps }) {
    let next = values;
    for (const { kind, register, value } of steps) {
      if (kind === "write") next = next.with(register, value);
      else if (next[register] !== value) return illegal;
    }
    return next;
  },
  keyOf: (values) => JSON.stringify(values.map((value) => [typeof value, value])),
  rank: () => 0,
  footprint: ({ steps }) => ({
    ...anyFootprint,
    isReadOnly: steps.every(({ kind }) => kind === "read"),
  }),
  signature: ({ steps }) => JSON.stringify(steps),
});
