/** Metrics specific to the relational database: promotions, lost commits and lock waits. */

import { server } from "../../../sim/systems/relational/server.ts";
import type { PermanentFaults } from "../../contracts/guarantee.ts";
import type { Recorder } from "../../contracts/system-checks.ts";
import { createRollbackLedger, hasSkipped } from "../../metrics/rollback-ledger.ts";
import type { Measure } from "../../results/measure.ts";
import { readAcknowledged } from "./acknowledged.ts";
import { findFinalPrimary } from "./final-state.ts";
import { trackLockWaits } from "./lock-waits.ts";
import { getLsn, getTimeline, toWalPosition } from "./log-positions.ts";

/**
 * Records counts of promotions, lock waits, deadlocks, lock timeouts and serialization failures,
 * and these metrics:
 * - `commitsRolledBack`: commits of an old primary that the new one lacks.
 * - `acknowledgedRolledBack`: those that had been acknowledged.
 * - `lockWaitP50` and `lockWaitMax`: time spent waiting for a lock, whether or not it was granted.
 * - `queriesCanceled`: long-running scans that were canceled.
 * - `rowsDeletedByJobs`: rows deleted by scheduled jobs.
 * - `rowLookupsPerQuery`: for index queries, one index lookup plus one per row fetched.
 */
export function recordRelational(permanent?: PermanentFaults): Recorder {
  const acknowledged = readAcknowledged();
  const lockWaits = trackLockWaits(permanent);
  const ledger = createRollbackLedger<number>();
  return {
    rolledBackRequests(world) {
      const timelines = findFinalPrimary(world)?.wal.starts ?? [];
      const starts = timelines.map(({ timeline, first }) => ({ term: timeline, first }));
      return ledger.listRequests((entry) => hasSkipped(starts, getTimeline(entry), getLsn(entry)));
    },
    observer: {
      watches: [server],
      onStep(step, { now }) {
        const roleStep = step.by(server);
        if (roleStep === undefined) return;
        const { event } = roleStep;
        if (event?.kind === "message" && event.message.kind === "ask")
          ledger.receive(event.message.request);
        for (const { request, position } of acknowledged(step))
          ledger.acknowledge(position, request);
        lockWaits.after(roleStep, now);
        if (event?.kind !== "persisted" || event.record.kind !== "rewound") return;
        for (const record of event.record.lost) {
          if (record.changes.length > 0) ledger.rollBack(toWalPosition(record));
        }
      },
    },
    measures({ history, marks }) {
      const rollbacks = ledger.count(history);
      const toCount = (value: number): Measure => ({ value, unit: "count" });
      const countMark = (mark: string): Measure => toCount(marks.get(mark) ?? 0);
      return {
        promotions: countMark("promoted"),
        commitsRolledBack: toCount(rollbacks.entries),
        acknowledgedRolledBack: toCount(rollbacks.acknowledged),
        lockWaits: countMark("lock-waited-for"),
        deadlocks: countMark("deadlock"),
        lockTimeouts: countMark("lock-time-out"),
        serializationFailures: countMark("not-serializable"),
        ...(marks.has("long-scan") ? { queriesCanceled: countMark("scan-canceled") } : {}),
        ...(marks.has("job-done") ? { rowsDeletedByJobs: countMark("row-deleted-by-job") } : {}),
        ...measureIndexLookups(marks),
        ...lockWaits.found.measure("lockWait", { P50: 0.5 }),
      };
    },
  };
}

function measureIndexLookups(marks: ReadonlyMap<string, number>): Record<string, Measure> {
  const searched = marks.get("index-searched") ?? 0;
  if (searched === 0) return {};
  const value = 1 + (marks.get("row-looked-up") ?? 0) / searched;
  return { rowLookupsPerQuery: { value, unit: "look-ups" } };
}
