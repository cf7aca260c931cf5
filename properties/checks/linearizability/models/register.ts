import { illegal, type Model } from "../model.ts";

export type RegisterValue = string | number | undefined;

/** A register that was never written has the value `undefined`. */
export type RegisterCall =
  | { readonly kind: "read"; readonly value: RegisterValue }
  | { readonly kind: "write"; readonly value: RegisterValue };

export const register: Model<RegisterValue, RegisterCall> = {
  name: "register",
  initial: undefined,
  step(state, call) {
    if (call.kind === "write") return call.value;
    return call.value === state ? state : illegal;
  },
  keyOf: (state) => state,
  rank: () => 0,
  footprint({ kind, value }) {
    const isReadOnly = kind === "read";
    // A read is legal only in the state that it observed, and a write is legal in any state. Either
    // way, the register then holds `value`.
    const watches = isReadOnly ? [value] : [];
    return { isReadOnly, watches, needs: isReadOnly, leaves: [value], lowers: true };
  },
  signature: ({ kind, value }) => JSON.stringify([kind, typeof value, value]),
};
