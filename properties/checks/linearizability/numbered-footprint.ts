/** A call's footprint, with states replaced by their numbers in a `StateTable`. */
export interface NumberedFootprint {
  readonly isReadOnly: boolean;
  /**
   * The states that the call treats differently from all others. Undefined if there is no short
   * list.
   */
  readonly watches: readonly number[] | undefined;
  /** Whether the call is legal, or has an effect, only in the states that it watches. */
  readonly needs: boolean;
  /** The states that the call can produce from other states. Empty for a read. */
  readonly makes: readonly number[] | undefined;
  /** Whether the call may lead to a state of lower rank (see `Model.rank`). */
  readonly lowers: boolean;
}
