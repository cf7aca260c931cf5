import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { insert, lookUp } from "../../../parts/collections/ordered-map.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { configure } from "../config.ts";
import type { Item } from "../messages/records.ts";
import { createReplicaState } from "../replication-group/initial-state.ts";
import { applyPurge } from "./tombstone-tracking.ts";

const self = "orders/by-customer@storage-a-1" as Address;

const entry = (value: number | undefined, lsn: number): Item => ({
  value,
  bytes: value === undefined ? 0 : 100,
  lsn: lsn as Lsn,
  extras: { source: lsn as Lsn },
});

function indexPartition(entries: Readonly<Record<string, Item>>) {
  const setup = {
    members: [self],
    config: configure(),
    firstLeader: self,
    table: "orders/by-customer",
    control: "control-plane" as Address,
  };
  const state = createReplicaState(self, setup, 0 as LocalTime);
  for (const [key, item] of Object.entries(entries)) insert(state.items, key, item);
  state.purging!.tombstoneCount = Object.values(entries).filter(
    ({ value }) => value === undefined,
  ).length;
  return state;
}

test("a purge removes only the tombstones up to its log position", (t) => {
  const state = indexPartition({ a: entry(1, 3), b: entry(undefined, 4), c: entry(undefined, 9) });
  applyPurge(state, { upTo: 5 as Lsn });
  t.is(lookUp(state.items, "b"), undefined);
  t.is(lookUp(state.items, "c")?.extras?.source, 9 as Lsn);
  t.is(lookUp(state.items, "a")?.value, 1);
  t.is(state.purging?.tombstoneCount, 1);
});
