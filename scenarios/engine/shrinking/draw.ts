/**
 * A draw is one random value that a run uses. It is identified by its cause instead of its position
 * in a random stream, so that it can keep its value when shrinking removes other parts of the run.
 */

export const drawKinds = ["message", "disk", "timer", "choice", "fault", "crash"] as const;

export type DrawKind = (typeof drawKinds)[number];

/** One random value. All fields except `value` identify it. It has either `request` or `window`. */
export interface Draw {
  /** The first ID of the request that caused it. */
  readonly request?: number;
  /** For background work: the start of the time window in which that work began, in µs. */
  readonly window?: number;
  readonly kind: DrawKind;
  /** For example, "append from replica-a to replica-b". */
  readonly subject: string;
  /** Counts draws with the same cause, kind and subject, from 0. */
  readonly index: number;
  /** A duration in µs for messages, disks and timers. Otherwise the number drawn. */
  readonly value: number;
}

/** The length of a window of background work, in µs. */
export const windowLength = 100_000;

/**
 * The random values of a scripted run. The draws in `pinned` have fixed values. Any other message
 * or disk access takes its typical time, and any other value is a hash of `seed` and the draw's
 * identity.
 */
export interface ScriptDraws {
  readonly seed: number;
  readonly pinned: readonly Draw[];
}
