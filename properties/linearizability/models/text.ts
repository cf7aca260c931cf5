import { anyFootprint, illegal, type Model } from "../model.ts";

/** `value` is the string that was put or appended, or that a get returned. */
export interface TextCall {
  readonly kind: "get" | "put" | "append";
  readonly value: string;
}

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
    // `lowers` means that the call may decrease the state's rank, which is the string's length.
    if (kind === "append") return { ...anyFootprint, lowers: false };
    // A get is legal only in the state that it observed (`watches`, `needs`), and a put is legal in
    // any state. Either way, the string is then `value` (`leaves`).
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
};
