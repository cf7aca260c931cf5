/** A call's footprint, with states replaced by their numbers in a `StateTable`. */
export interface NumberedFootprint {
  readonly isReadOnly: boolean;
  readonly watches: readonly number[] | undefined;
  readonly needs: boolean;
  /** The states that the call can produce from other states. Empty for a read. */
  readonly makes: readonly number[] | undefined;
  readonly lowers: boolean;
}
