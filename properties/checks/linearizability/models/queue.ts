import { anyFootprint, illegal, type Model } from "../model.ts";

/**
 * Values are numbered. A dequeue has the value "empty" if it found the queue empty. It has the
 * value "unknown" if its result is unknown, in which case it removes the first element, if there is
 * one.
 */
export type QueueCall =
  | { readonly kind: "enqueue"; readonly value: number }
  | { readonly kind: "dequeue"; readonly value: number | "empty" | "unknown" };

/**
 * The queue's contents, first to last, with one code point per element, so that they are compact
 * and comparable with `===`.
 */
type QueueContents = string;

/** A FIFO queue that starts empty. */
export const queue: Model<QueueContents, QueueCall> = {
  name: "queue",
  initial: "",
  step(contents, { kind, value }) {
    if (kind === "enqueue") return contents + String.fromCodePoint(toCodePoint(value));
    if (value === "empty") return contents === "" ? contents : illegal;
    if (contents === "") return value === "unknown" ? contents : illegal;
    const first = contents.codePointAt(0)!;
    if (value !== "unknown" && first !== toCodePoint(value)) return illegal;
    // A code point above 0xffff occupies two UTF-16 code units.
    return contents.slice(first > 0xffff ? 2 : 1);
  },
  keyOf: (contents) => contents,
  rank: () => 0,
  footprint({ kind, value }) {
    if (kind === "enqueue" || value !== "empty") return anyFootprint;
    return { isReadOnly: true, watches: [""], needs: true, leaves: [""], lowers: false };
  },
  signature: ({ kind, value }) => `${kind} ${value}`,
};

/** Maps a value to a code point, skipping the surrogate range. */
const toCodePoint = (value: number): number => (value < 0xd800 ? value : value + 0x800);

/**
 * The number of distinct values that can be encoded: all Unicode code points minus the surrogates.
 */
export const maxQueueValues = 0x110000 - 0x800;
