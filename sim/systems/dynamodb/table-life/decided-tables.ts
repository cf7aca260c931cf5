import type { TableStep } from "../messages/tables.ts";

/** The table changes that the control plane has committed so far. */
export interface DecidedTables {
  /** The number of the last `SetTable` request. */
  readonly number: number;
  /** All changes in order. Each step creates, updates or deletes one table. */
  readonly steps: readonly TableStep[];
}
