/** Messages for creating, updating and deleting tables during a run. */

import type { KeyRange } from "../../../parts/items/key-range.ts";
import type { TableSpec } from "../tables.ts";
import type { Route } from "./routing.ts";

/**
 * External request to the control plane that sets a table's definition. It is repeated until the
 * control plane records "table-set" with the same number. Names are never reused, so a re-created
 * table gets a different internal name.
 */
export interface SetTable {
  readonly kind: "set-table";
  /** Sequence number, which increases by one per request. */
  readonly number: number;
  readonly table: string;
  /** Undefined deletes the table. */
  readonly spec: TableSpec | undefined;
}

/** One change to one table. A GSI counts as a table. */
export interface TableStep {
  readonly table: string;
  /** Undefined if the table is deleted. */
  readonly spec: TableSpec | undefined;
  /** The initial partitions of a new table. Empty if the table already existed. */
  readonly routes: readonly Route[];
}

/**
 * Control plane to every role that tracks tables: the steps that follow the first `after` steps. An
 * empty list means that there are no more so far.
 */
export interface TableSteps {
  readonly kind: "table-steps";
  readonly after: number;
  readonly steps: readonly TableStep[];
}

/** Sent in response by a role that is missing some steps. */
export interface TableStepsRequest {
  readonly kind: "ask-table-steps";
  /** The number of steps that the sender has received. */
  readonly have: number;
}

/** The record that the control plane persists before it announces a change. */
export interface TableRecord {
  readonly kind: "table-record";
  readonly number: number;
  readonly steps: readonly TableStep[];
}

/** Storage node to the replicas of a changed table: the new table definition. */
export interface TableSpecUpdate {
  readonly kind: "table-is";
  /** The number of the last step that changed the table. */
  readonly number: number;
  readonly spec: TableSpec;
}

/**
 * The event that the control plane records when a `SetTable` request takes effect, so that the
 * sender can stop repeating it.
 */
export interface TableSet {
  readonly kind: "table-set";
  readonly number: number;
}

/** Leader to routers: a new GSI has all the items of this range of its table. */
export interface RangeBackfilled {
  readonly kind: "range-backfilled";
  /** The name of the GSI's internal table. */
  readonly index: string;
  readonly range: KeyRange;
}

export type TablesMessage = SetTable | TableSteps | TableStepsRequest | RangeBackfilled;
