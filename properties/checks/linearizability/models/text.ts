import { anyFootprint, illegal, type Model } from "../model.ts";
import type { TextCall } from "./text-reduction.ts";
import { reduceTextCalls } from "./text-reduction.ts";

export type { TextCall };

/** A string that starts empty and supports get, put and append. */
export const text: Model<string, TextCall> = {
  name: "text",
  initial: "",
  step(state, { kind, value }) {
    if (kind === "get") return value === state ? state : illegal;
    return kind === "put" ? value : state + value;
  },
  keyOf: (state) => state,
  rank: (state) => state.length,
  footprint({ kind, value }) {
    if (kind === "append") return { ...anyFootprint, lowers: false };
    // A get is legal only in the state that it observed, and a put is legal in any state. Either
    // way, the string is then `value`.
    const isReadOnly = kind === "get";
    return {
      isReadOnly,
      watches: isReadOnly ? [value] : [],
      needs: isReadOnly,
      leaves: [value],
      lowers: !isReadOnly,
    };
  },
  signature: ({ kind, value }) => JSON.stringify([kind, value]),
  reduce: reduceTextCalls,
};
