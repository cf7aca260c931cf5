/** What only a relational database has: promotions, commits that are thrown away, waits for locks. */

import { server } from "../../sim/systems/relational/server.ts";
import { quantiles } from "../metrics/latencies.ts";
import type { Measure } from "../property.ts";
import type { Recorder } from "../system-checks.ts";
import { readAcknowledged } from "./acknowledged.ts";
import { readLockWaits } from "./lock-waits.ts";
import { placeOf } from "./places.ts";

/**
 * `promotions`; `commitsThrownAway`: those that an old primary had and the new one has not, and how many of them
 * were acknowledged; `lockWaits`, `deadlocks`, `lockTimeouts`, `serializationFailures`: of transactions;
 * `lockWaitP50`, `lockWaitMax`: how long they waited for a lock, whether or not they got it;
 * `scansCanceled`: of those that take their time; `rowsDeletedByJobs`: by what the database runs by itself; `lookUpsPerQuery`: of queries by an index, that in the index and those of the rows that it points at.
 */
export function recordRelational(): Recorder {
  const acknowledged = readAcknowledged();
  const lockWaits = readLockWaits();
  const done = new Set<number>();
  const lost = new Set<number>();
  return {
    observer: {
      onStep(step) {
        const move = step.by(server);
        if (move === undefined) return;
        for (const { position } of acknowledged(step)) done.add(position);
        lockWaits.after(move);
        const { event } = move;
        if (event?.kind !== "persisted" || event.record.kind !== "rewound") return;
        for (const record of event.record.lost) {
          if (record.changes.length > 0) lost.add(placeOf(record));
        }
      },
    },
    measures({ marks }) {
      const counted = (value: number): Measure => ({ value, unit: "count" });
      const marked = (mark: string): Measure => counted(marks.get(mark) ?? 0);
      return {
        promotions: marked("promoted"),
        commitsThrownAway: counted(lost.size),
        acknowledgedThrownAway: counted([...lost].filter((place) => done.has(place)).length),
        lockWaits: marked("lock-waited-for"),
        deadlocks: marked("deadlock"),
        lockTimeouts: marked("lock-time-out"),
        serializationFailures: marked("not-serializable"),
        ...(marks.has("long-scan") ? { scansCanceled: marked("scan-canceled") } : {}),
        ...(marks.has("job-done") ? { rowsDeletedByJobs: marked("row-deleted-by-job") } : {}),
        ...lookUps(marks),
        ...quantiles("lockWait", lockWaits.found, { P50: 0.5, Max: 1 }),
      };
    },
  };
}

function lookUps(marks: ReadonlyMap<string, number>): Record<string, Measure> {
  const searched = marks.get("index-searched") ?? 0;
  if (searched === 0) return {};
  const value = 1 + (marks.get("row-looked-up") ?? 0) / searched;
  return { lookUpsPerQuery: { value, unit: "look-ups" } };
}
