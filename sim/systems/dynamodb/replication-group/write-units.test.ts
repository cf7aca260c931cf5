import test from "ava";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { RequestId, Write } from "../../../parts/requests/operation.ts";
import type { PreparedPart } from "../messages/transactions.ts";
import type { IndexSpec, TableSpec } from "../tables.ts";
import type { AnyWrite, CurrentItem } from "./outcome.ts";
import type { ReplicaState } from "./state.ts";
import { computeRejectedWriteUnits, computeWriteCharge } from "./write-units.ts";

const request = 1 as RequestId;
const key = "a".repeat(33);

/** Creates just enough leader state to compute charges for this table. */
const createLeaderState = (about: Partial<TableSpec>): ReplicaState => {
  const table: TableSpec = { name: "orders", capacity: { mode: "on-demand" }, ...about };
  return { setup: { derived: { table }, config: { bugs: [] } } } as unknown as ReplicaState;
};

const image = (bytes: number, value: number | undefined = 1): CurrentItem => ({
  value,
  bytes,
  lsn: 1 as Lsn,
  extras: { attributes: { day: 1 } },
});
const nothing: CurrentItem = { value: undefined, bytes: 0, lsn: 0 as Lsn };

const put = (bytes: number): Write => ({
  kind: "put",
  request,
  key,
  value: 1,
  bytes,
  condition: undefined,
});

const byDay = (about: Partial<IndexSpec>): IndexSpec => ({ name: "by-day", key: "day", ...about });
const replica = { region: "us", of: "orders", regions: ["us", "eu"] };

for (const [shows, table, charge] of [
  ["one Region", {}, { units: 1 }],
  ["a global index", { indexes: [byDay({})] }, { units: 1, indexUnits: 1 }],
  [
    "a local index",
    { indexes: [{ name: "by-day", kind: "local", sort: "day" }] },
    { units: 2, localIndexUnits: 1 },
  ],
  ["two Regions", { replica }, { units: 1, otherRegionUnits: 1 }],
  [
    "two Regions and a global index in each",
    { replica, indexes: [byDay({})] },
    { units: 1, indexUnits: 1, otherRegionUnits: 2 },
  ],
  ["three strong Regions", { strong: {} }, { units: 1, otherRegionUnits: 2 }],
  ["two and a witness", { strong: { witness: "ap" } }, { units: 1, otherRegionUnits: 1 }],
] as const) {
  test(`a 1 KB put is charged in ${shows}`, (t) => {
    t.deepEqual(
      computeWriteCharge(createLeaderState(table), put(1_024), nothing, image(1_024)),
      charge,
    );
  });
}

test("a failed condition is charged by the existing item's size, and for a put also by the new item's", (t) => {
  const refusal = (write: AnyWrite, found: CurrentItem) =>
    computeRejectedWriteUnits(write, found, "condition-failed");
  t.is(refusal(put(310 * 1_024), image(300 * 1_024)), 310);
  t.is(refusal(put(2_048), nothing), 2);
  const update: Write = {
    kind: "update",
    request,
    key,
    add: 1,
    bytes: 9_000,
    condition: undefined,
  };
  t.is(refusal(update, image(2_048)), 2);
  t.is(computeRejectedWriteUnits(put(1), nothing, "transaction-conflict"), undefined);
});

test("an action that cancels its transaction is charged as if it had run", (t) => {
  const part = { action: { kind: "put", value: 1, bytes: 500 } } as unknown as PreparedPart;
  const prepare: AnyWrite = { kind: "prepare-part", request, key, table: "orders", part };
  t.is(computeRejectedWriteUnits(prepare, image(1_500), "condition-failed"), 4);
  t.is(computeRejectedWriteUnits(prepare, nothing, "transaction-conflict"), 2);
});
