/**
 * The transitions of the state-space search, and their encoding as one integer. A transition
 * delivers or loses a message, flushes a disk write, fires a timer, crashes or restarts a role, or
 * sends an external request ("ask").
 */

const choiceKinds = ["deliver", "lose", "flush", "fire", "crash", "restart", "ask"] as const;

export interface Choice {
  readonly kind: (typeof choiceKinds)[number];
  /** The index of the role that takes the step. */
  readonly actor: number;
  /** For "deliver" and "lose", the index of the sender. */
  readonly from: number;
  /**
   * Depending on `kind`: the index of the message on its link, the index of the timer or external
   * request, or the number of writes that survive a crash.
   */
  readonly which: number;
  /** The index of the combination of random picks, if the handler makes any. */
  readonly way: number;
}

/** Packs the fields into 3, 4, 4, 10 and 10 bits, starting at the least significant bit. */
export const encodeChoice = ({ kind, actor, from, which, way }: Choice): number =>
  choiceKinds.indexOf(kind) | (actor << 3) | (from << 7) | (which << 11) | (way << 21);

export const decodeChoice = (number: number): Choice => ({
  kind: choiceKinds[number & 7]!,
  actor: (number >>> 3) & 15,
  from: (number >>> 7) & 15,
  which: (number >>> 11) & 1023,
  way: number >>> 21,
});
