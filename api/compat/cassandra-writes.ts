/** Reports the write that a step acknowledged, for custom invariants. */

import type { Step, World } from "../../properties/contracts/property.ts";
import { getTracker } from "../../properties/systems/cassandra/tracking/cluster-tracker.ts";
import type { LocalTime } from "../../sim/kernel/time.ts";
import type { WriteLevel } from "../../sim/systems/cassandra/levels.ts";
import type { Row } from "../../sim/systems/cassandra/rows.ts";
import { createRow } from "../../sim/systems/cassandra/write-path.ts";

export interface WrittenRow {
  readonly key: string;
  readonly row: Row;
  readonly level: WriteLevel;
}

/**
 * Returns the write that this step acknowledged, or undefined, as for most steps. It must be called
 * with every step of a node.
 */
export type AcknowledgedReader = (step: Step) => WrittenRow | undefined;

export function readAcknowledged(world: World): AcknowledgedReader {
  const tracker = getTracker(world);
  return (step) => {
    const { state } = tracker.observe(step).actor;
    for (const {
      tracked: {
        request,
        key,
        level,
        mutations: [mutation],
      },
    } of tracker.completed) {
      if (mutation === undefined || (request.kind !== "put" && request.kind !== "delete")) continue;
      // Recover the coordinator's time of the write. `removedAt` is the time of a delete, or the
      // TTL expiry of a put.
      const writeTime =
        mutation.removedAt - (request.kind === "put" ? state.setup.config.timeToLive : 0);
      return {
        key,
        level,
        row: createRow(state, request, mutation.timestamp, writeTime as LocalTime),
      };
    }
    return undefined;
  };
}
