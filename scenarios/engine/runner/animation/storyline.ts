/** The planned steps of an animation, which are chosen before their details are looked up. */

import type { Animation, AnimationStep } from "../../../../properties/results/animation.ts";
import type { StatusInterval } from "../../../../properties/results/diagram-data.ts";
import type { FaultBand } from "../../../../properties/results/run-result.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import type { TraceRecord } from "../../../../sim/kernel/trace/trace.ts";
import { type ItemKey, itemName } from "../../../../sim/parts/requests/item-key.ts";
import type { TimelineEntry } from "../../timeline.ts";
import type { TracedRun } from "../record/path-tracer.ts";

/** The data of a finished run from which an animation is chosen. */
export interface ObservedRun extends TracedRun {
  /** Of several faults, only the causes of the incident, if reruns have found them. */
  readonly faults: readonly DescribedFault[];
  readonly allFaults: readonly DescribedFault[];
  /** There are several faults, and no rerun has shown which of them matter. */
  readonly isCauseOpen?: boolean;
  /** The joins, Region switches and other steps of an operator that happened, in order of time. */
  readonly operatorSteps: readonly TimelineEntry[];
  /** Sorted by start time. */
  readonly statuses: readonly StatusInterval[];
  /** The workload's operations, in order of invocation. */
  readonly load: readonly Operation[];
  /** False if no write reached an index or another Region. */
  readonly propagatesWrites?: boolean;
  /** Returns the name of a role's machine, which is shorter than a replica's address. */
  getMachine(role: string): string;
}

export interface DescribedFault extends FaultBand {
  /** A description such as "the clock of storage-a 15 % slow from 1 s to 20 s". */
  readonly words: string;
  readonly isShared?: boolean;
}

export interface Storyline extends Pick<Animation, "about"> {
  readonly title: string;
  readonly steps: readonly PlannedStep[];
  readonly item?: ItemKey;
  readonly propagation?: Propagation;
  /** The key step's write, if a missing quorum could explain its outcome. */
  readonly blockedWrite?: Operation;
}

/** The writes to follow to an index or another Region. Two writes are a conflict. */
export interface Propagation {
  readonly writes: readonly Operation[];
  readonly until: number;
  /** The name of the index or Region, if only one is of interest. */
  readonly destination?: string | undefined;
  readonly isKey?: true;
}

export interface PlannedStep extends Pick<AnimationStep, "at" | "client"> {
  readonly name: string;
  readonly text: string;
  readonly from: number;
  readonly until: number;
  /** The replication group whose election the step shows. */
  readonly group?: string | undefined;
  readonly messages: readonly TraceRecord[];
  readonly requests: readonly number[];
  /** Set on the step that shows the violation. */
  readonly isWrong?: true;
  /** Set on the step that best explains the result. */
  readonly isKey?: true;
}

/** Returns the item of a single-item operation, or undefined for any other operation. */
export const getOperationItem = (operation: Operation | undefined): ItemKey | undefined =>
  operation !== undefined && (operation.kind === "get" || isWrite(operation))
    ? (operation.item ?? { key: operation.key })
    : undefined;

export const targetsItem =
  (item: ItemKey | undefined) =>
  (operation: Operation): boolean => {
    const target = getOperationItem(operation);
    return item !== undefined && target !== undefined && itemName(target) === itemName(item);
  };
