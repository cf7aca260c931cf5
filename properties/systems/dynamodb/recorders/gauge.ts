/** The interface of a metric that is measured from the steps of all replicas. */

import type { MachineChange, Step } from "../../../../sim/kernel/observer.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { Subscription } from "../../../../sim/kernel/subscription.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import type { DiskRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import type { RoleStep } from "../../../contracts/property.ts";
import type { Measures } from "../../../results/measure.ts";

export type ReplicaStep = RoleStep<ReplicaState, DynamoMessage, DiskRecord>;

/** Measures one metric across all replication groups. `group` identifies the group of each step. */
export interface Gauge {
  /** Defaults to every step. */
  readonly subscription?: Subscription;
  /** Selects replicas at their first step. Defaults to all. */
  appliesTo?(first: Step): boolean;
  after(step: ReplicaStep, group: string, now: SimTime): void;
  /**
   * Called when a node emits a coverage mark, which is a named signal that a code path was reached.
   */
  onMark?(from: Address, name: string, now: SimTime): void;
  onMachine?(machine: string, change: MachineChange, now: SimTime): void;
  /** Returns no metrics if nothing was observed. */
  measures(): Measures;
}
