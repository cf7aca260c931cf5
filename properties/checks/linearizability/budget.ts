/**
 * The resources that a check may use. It is never limited by wall-clock time, so the verdict is the
 * same on every machine.
 */
export interface Budget {
  /** The number of calls that the search may try, summed over all objects in the history. */
  readonly steps: number;
  /** The memory for remembering visited search states at any one time, in four-byte words. */
  readonly words: number;
}

export interface RemainingBudget {
  steps: number;
  words: number;
}

/** At most about ten CPU seconds and 160 MB. */
export const defaultBudget: Budget = { steps: 40_000_000, words: 40_000_000 };

export const isSpent = ({ steps, words }: RemainingBudget): boolean => steps <= 0 || words <= 0;

export const createStepBudget = (steps: number): RemainingBudget => ({ steps, words: Infinity });
