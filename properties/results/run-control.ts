/** A value of a scenario file that readers can change. */
export interface RunControl {
  /** The name for `--set`. */
  readonly name: string;
  readonly label: string;
  /** What a reader who changes the value must know. Several controls can have the same note. */
  readonly note?: string;
  /** The value that ran, which need not be listed. */
  readonly value: string;
  readonly default: string;
  readonly values: readonly string[];
}
