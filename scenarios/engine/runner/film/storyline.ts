/** The steps of a film as they are chosen, before the run is watched again for what is in them. */

import type { FaultBand, Film, StatusInterval } from "../../../../properties/result.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { type ItemKey, itemName } from "../../../../sim/client/item-key.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import type { Trace, TraceRecord } from "../../../../sim/kernel/trace/trace.ts";

/** What a film is chosen from. */
export interface SeenRun {
  readonly trace: Trace;
  readonly faults: readonly FaultSeen[];
  /** In the order in which they began. */
  readonly statuses: readonly StatusInterval[];
  /** Those of the load, in the order of invocation. */
  readonly load: readonly Operation[];
  readonly system: System;
}

export interface FaultSeen extends FaultBand {
  /** "the clock of storage-a 15 % slow from 1 s to 20 s". */
  readonly words: string;
}

export interface Storyline extends Pick<Film, "about"> {
  readonly title: string;
  readonly steps: readonly PlannedStep[];
  readonly item?: ItemKey;
}

export interface PlannedStep {
  readonly name: string;
  readonly text: string;
  readonly from: number;
  readonly until: number;
  /** Messages to be shown, as the trace has them. */
  readonly messages: readonly TraceRecord[];
  readonly requests: readonly number[];
  readonly isWrong?: true;
}

/** The item that an operation is about, if it is about one. */
export const itemOf = (operation: Operation | undefined): ItemKey | undefined =>
  operation !== undefined && (operation.kind === "get" || isWrite(operation))
    ? (operation.item ?? { key: operation.key })
    : undefined;

export const isOf =
  (item: ItemKey | undefined) =>
  (operation: Operation): boolean => {
    const own = itemOf(operation);
    return item !== undefined && own !== undefined && itemName(own) === itemName(item);
  };
