/** Identifies a table as one Region's replica of a global table. */
export interface RegionalReplica {
  readonly region: string;
  /** The global table's name. */
  readonly of: string;
  /** All Regions of the global table, including this one. */
  readonly regions: readonly string[];
}
