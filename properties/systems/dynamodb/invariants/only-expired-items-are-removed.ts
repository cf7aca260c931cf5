import { type LocalTime, toSeconds } from "../../../../sim/kernel/time.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withExpiry } from "../groups/replica-filters.ts";
import {
  commitSteps,
  isItemRecord,
  type LogCursors,
  readNewlyCommitted,
} from "../recorders/committed-records.ts";
import { readInitialItems } from "../recorders/initial-items.ts";
import { getItemExpiry } from "../rules/item-expiry.ts";

/**
 * Replays committed writes in order to find the item that each TTL delete removes. Clocks differ
 * between replicas, so expiry is checked on the clock of the replica that commits the delete first,
 * with one second of grace. Except during a failover, that replica is the leader. Initial items
 * have no log records, so they are read from the replica's state.
 */
export const onlyExpiredItemsAreRemoved = defineInvariant({
  name: "only-expired-items-are-removed",
  label: "TTL deletes only expired items",
  aspect: "loss",
  violation: "items deleted before they expired",
  statement:
    "TTL deletes only items that exist and whose current expiry time passed within the last five years.",
  source: "developer guide, TTL",
  watches: [replica],
  subscriptions: [commitSteps],
  appliesTo: withExpiry,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const cursors: LogCursors = new Map();
    const expiries = new Map<string, number | undefined>();
    const initialized = new Set<string>();
    return ({ actor }) => {
      const view = actor;
      const table = view?.state.setup.derived?.table;
      if (view === undefined || table?.expiry === undefined) return undefined;
      for (const [name, item] of readInitialItems(initialized, view.state)) {
        expiries.set(name, getItemExpiry(table, item));
      }
      for (const record of readNewlyCommitted(cursors, view.state)) {
        if (!isItemRecord(record)) continue;
        const name = `${view.state.setup.table} ${record.key}`;
        if (record.byService === true) {
          count();
          const reason = findInvalidDelete(expiries, name, view.clock);
          if (reason !== undefined) return `TTL deleted ${name}, ${reason}`;
        }
        recordExpiry(expiries, name, record, table);
      }
      return undefined;
    };
  },
});

/**
 * Records the item's expiry time after a committed write. An item without the TTL attribute never
 * expires.
 */
function recordExpiry(
  expiries: Map<string, number | undefined>,
  name: string,
  record: LogRecord,
  table: TableSpec,
): void {
  if (record.value === undefined) expiries.delete(name);
  else expiries.set(name, getItemExpiry(table, record));
}

const fiveYearsInSeconds = 157_680_000;
const graceSeconds = 1;

function findInvalidDelete(
  expiries: ReadonlyMap<string, number | undefined>,
  name: string,
  clock: LocalTime,
): string | undefined {
  if (!expiries.has(name)) return "but the item did not exist";
  const expiry = expiries.get(name);
  if (expiry === undefined) return "but the item has no expiry time";
  const age = toSeconds(clock) - expiry;
  if (age < -graceSeconds) return `but the item does not expire for another ${(-age).toFixed(1)} s`;
  if (age > fiveYearsInSeconds + graceSeconds)
    return `but its expiry time is ${age.toFixed(0)} s in the past, which is more than five years`;
  return undefined;
}
