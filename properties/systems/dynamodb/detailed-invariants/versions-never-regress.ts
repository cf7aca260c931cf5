import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../invariant.ts";
import { commitSteps, followCommitted, isItemRecord } from "../recorders/committed-records.ts";
import { isLater } from "../rules/last-writer.ts";

/**
 * Compares each committed write with the previous write of the same key. A GSI entry's version is
 * `extras.source`, the log position of its table write. A global table item's version is
 * `extras.global`. Convergence checks would miss a stale write if a newer one overwrote it before
 * the run ended.
 */
export const versionsNeverRegress = defineInvariant({
  name: "versions-never-regress",
  label: "versions never regress",
  aspect: "consistency",
  violation: "items replaced by older versions",
  statement: "A GSI entry or an item of a global table is never replaced by an older version.",
  source: "developer guide, GSIs and global tables (last writer wins)",
  watches: [replica],
  subscriptions: [commitSteps],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const readCommitted = followCommitted();
    const lastWrites = new Map<string, LogRecord>();
    return (step) => {
      const { table, records = [] } = readCommitted(step) ?? {};
      for (const record of records.filter(isItemRecord)) {
        const name = `${table} ${record.key}`;
        const last = lastWrites.get(name);
        if ((record.extras?.source ?? record.extras?.global) !== undefined)
          lastWrites.set(name, record);
        if (last === undefined) continue;
        count();
        if (!isOlder(record, last)) continue;
        return `${step.actor.address} committed a version of ${JSON.stringify(record.key)} at position ${record.lsn} that is older than the one at ${last.lsn}`;
      }
      return undefined;
    };
  },
});

/**
 * Whether the first record has an older version than the second. A write that has lost its version
 * counts as older.
 */
function isOlder({ extras: next }: LogRecord, { extras: last }: LogRecord): boolean {
  if (last?.global === undefined) return (next?.source ?? 0) < (last?.source ?? 0);
  return next?.global === undefined || isLater(last.global, next.global);
}
