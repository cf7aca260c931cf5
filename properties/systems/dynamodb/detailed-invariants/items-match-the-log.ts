import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { listSortedEntries, lookUp } from "../../../../sim/parts/collections/ordered-map.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { Item, LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import {
  isItemRecord,
  type LogCursors,
  readNewlyCommitted,
} from "../recorders/committed-records.ts";
import { readInitialItems } from "../recorders/initial-items.ts";
import { owns } from "../rules/key-range.ts";

/**
 * Compares a replica with the committed writes whenever it applies a record, restarts, splits or
 * installs a snapshot. A later write or a scrub therefore cannot hide a wrong item.
 */
export const itemsMatchTheLog = defineInvariant({
  name: "items-match-the-log",
  label: "items match the log",
  aspect: "consistency",
  violation: "a replica's items do not match its log",
  statement: "Every replica stores exactly what the writes up to its commit position produce.",
  source: "ATC '22, §3, §5.3",
  watches: [replica],
  subscriptions: [subscribe(replica, { effects: ["checkpoint"], changes: ["committed"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const cursors: LogCursors = new Map();
    const tables = new Map<string, WritesByKey>();
    const positions = new Map<string, number>();
    const initialized = new Set<string>();
    return ({ actor, event, effects }) => {
      const { address, state } = actor;
      const previousPosition = positions.get(address) ?? 0;
      const isRebuilt = event === undefined || effects.some(({ kind }) => kind === "checkpoint");
      if (state.committed === previousPosition && !isRebuilt) return undefined;
      positions.set(address, state.committed);
      const { table = "", kind } = state.setup;
      const writes: WritesByKey = tables.get(table) ?? new Map();
      tables.set(table, writes);
      for (const [name, item] of readInitialItems(initialized, state))
        writes.set(name.slice(table.length + 1), [item]);
      for (const record of readNewlyCommitted(cursors, state).filter(isItemRecord)) {
        if (!writes.has(record.key)) writes.set(record.key, []);
        writes.get(record.key)!.push(record);
      }
      if (kind === "log") return undefined;
      for (const key of listKeys(state, writes, isRebuilt ? undefined : previousPosition)) {
        count();
        const problem = compareItem(state, key, writes);
        if (problem !== undefined) return `${address} at position ${state.committed} ${problem}`;
      }
      return undefined;
    };
  },
});

/**
 * The committed writes of each key, in log order. The order holds across splits, because a child
 * partition continues the log positions of its parent.
 */
type WritesByKey = Map<string, Write[]>;

type Write = Item & Pick<LogRecord, "deleteStamp">;

/** Lists the keys written after `since`, or all keys if the log cannot show which ones changed. */
function listKeys(
  state: Readonly<ReplicaState>,
  writes: WritesByKey,
  since: number | undefined,
): readonly string[] {
  if (since === undefined) {
    const keys = new Set([...writes.keys(), ...listSortedEntries(state.items).map(([key]) => key)]);
    return [...keys].filter((key) => owns(state.range, key));
  }
  const keys: string[] = [];
  for (let lsn = since + 1; lsn <= state.committed; lsn += 1) {
    const record = recordAt(state.log, lsn);
    if (record === undefined || record.order?.kind === "purge")
      return listKeys(state, writes, undefined);
    if (isItemRecord(record)) keys.push(record.key);
  }
  return keys;
}

function compareItem(
  { items, committed, deleteStamp }: Readonly<ReplicaState>,
  key: string,
  writes: WritesByKey,
): string | undefined {
  const write = writes.get(key)?.findLast(({ lsn }) => lsn <= committed);
  const item = lookUp(items, key);
  if ((write?.deleteStamp ?? 0) > (deleteStamp ?? 0)) {
    return `has lost the timestamp of the delete of ${JSON.stringify(key)}`;
  }
  if (isResultOf(item, write)) return undefined;
  return `stores ${describeItem(item)} under ${JSON.stringify(key)}, expected ${describeItem(write)}`;
}

function isResultOf(item: Item | undefined, write: Write | undefined): boolean {
  // A tombstone may have been purged, unless a transaction is prepared on it.
  if (item === undefined)
    return write?.value === undefined && write?.extras?.transaction === undefined;
  if (item.lsn !== write?.lsn || item.value !== write.value || item.bytes !== write.bytes)
    return false;
  return item.extras === write.extras || describeItem(item) === describeItem(write);
}

const describeItem = (item: Item | undefined): string =>
  item === undefined
    ? "nothing"
    : JSON.stringify({ value: item.value, position: item.lsn, bytes: item.bytes, ...item.extras });
