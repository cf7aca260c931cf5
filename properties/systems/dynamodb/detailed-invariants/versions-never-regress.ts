import type { KeyRange } from "../../../../sim/parts/items/key-range.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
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
      for (const record of records) {
        if (record.order?.kind === "purge")
          forgetPurgedEntries(lastWrites, table, step.actor.state.range, record.order.upTo);
        if (!isItemRecord(record)) continue;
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
 * A GSI is only eventually consistent. Once a tombstone is purged, a new table leader may resend the
 * entry and then its removal. `indexes-converge` fails if the entry stays.
 */
function forgetPurgedEntries(
  lastWrites: Map<string, LogRecord>,
  table: string | undefined,
  { from, to }: KeyRange,
  upTo: number,
): void {
  for (const [name, { key, lsn, value, extras }] of lastWrites) {
    const isOwn = name === `${table} ${key}` && from <= key && (to === undefined || key < to);
    if (isOwn && lsn <= upTo && value === undefined && extras?.source !== undefined)
      lastWrites.delete(name);
  }
}

/**
 * Whether the first record has an older version than the second. A write that has lost its version
 * counts as older.
 */
function isOlder({ extras: next }: LogRecord, { extras: last }: LogRecord): boolean {
  if (last?.global === undefined) return (next?.source ?? 0) < (last?.source ?? 0);
  return next?.global === undefined || isLater(last.global, next.global);
}
