/** The graph that a search explores. Each state is encoded as a row of integers. */

/**
 * Called for each transition. `choice` identifies the transition and is the same every time the
 * same row is expanded. `violation` is a description if the transition violates a check.
 */
export type Visit = (choice: number, violation: string | undefined) => void;

export interface StateSpace {
  /** The length of a row. Two states are equal exactly when their rows are equal. */
  readonly width: number;
  readonly initial: Int32Array;
  /**
   * Tries every transition from `row`, always in the same order. Before each call to `visit`, it
   * writes the successor state to `next`, a reusable buffer that the caller owns.
   */
  expand(row: Int32Array, next: Int32Array, visit: Visit): void;
}
