/**
 * Tests BatchGetItem and BatchWriteItem against the API reference: limits, unprocessed items and
 * consumed capacity.
 */

import test from "ava";
import type { BatchCall, GetCall, WriteCall } from "../../../sim/client/call.ts";
import type { Operation } from "../../../sim/client/history.ts";
import type { ClientSettings } from "../../../sim/client/settings.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import type { TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { runScenario } from "../run.ts";
import { scenario } from "../scenario.ts";

const kb = 1_024;

const put = (key: string, bytes: number): WriteCall => ({
  ...{ kind: "put", table: "t", key, bytes },
  condition: undefined,
});
const get = (key: string): GetCall => ({
  ...{ kind: "get", table: "t", key, bytes: key.length },
  consistency: "strong",
});
const batch = (calls: readonly (GetCall | WriteCall)[]): BatchCall => ({
  kind: "batch",
  key: "",
  bytes: 1,
  calls: calls.map((call) => ({ call, attempt: 0 })),
});
const keys = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, number) => `key-${number}`);

interface Asked {
  readonly table?: Partial<TableSpec>;
  readonly client?: Partial<ClientSettings>;
}

/** Sends the batches in sequence and returns the attempts of the last one. */
function ask(calls: readonly BatchCall[], { table, client = {} }: Asked = {}) {
  const begins = seconds(1);
  const spec = { name: "t", capacity: { mode: "on-demand" }, partitions: 1, ...table } as const;
  const { cases } = runScenario(
    scenario({
      ...{ name: "batches", question: "What becomes of a batch?", source: "API reference" },
      claims: [],
      topology: {
        zones: ["a", "b", "c"].map((name, place) => ({
          name,
          machines: 1,
          clients: place === 0 ? 1 : 0,
        })),
        ...region,
      },
      workload: scriptedWorkload(
        calls.map((call, place) => ({ at: begins + place * seconds(1), client: 0, call })),
      ),
      client: { batchAttempts: 1, attempts: 1, ...client },
      faults: [],
      duration: seconds(calls.length + 30),
      seeds: { first: 1, count: 1 },
      cases: [{ system: fleet({ tables: [spec] }), expect: [] }],
    }),
    { seed: 1, mode: "fast", record: true },
  ).recording;
  const { operations, result } = cases[0]!;
  const load = operations.filter(({ phase }) => phase === "load");
  const last = load.filter(({ batch: of }) => of === load.at(-1)?.batch);
  return { load, last, measures: result.measures };
}

const count = (operations: readonly Operation[], what: Partial<Operation>): number =>
  operations.filter((one) =>
    Object.entries(what).every(([field, value]) => one[field as keyof Operation] === value),
  ).length;
const units = (operations: readonly Operation[]): number =>
  operations.reduce((sum, one) => sum + (one.units ?? 0), 0);

test("a batch that writes 500 bytes and 3.5 KB consumes 5 WCU", (t) => {
  const { last } = ask([batch([put("one", 500), put("two", 3.5 * kb)])]);
  t.is(count(last, { outcome: "ok" }), 2);
  t.is(units(last), 5);
});

test("a batch of 25 writes is accepted and a larger one is rejected", (t) => {
  const writes = (many: number) => batch(keys(many).map((key) => put(key, 100)));
  t.is(count(ask([writes(25)]).last, { outcome: "ok" }), 25);
  const { last } = ask([writes(26)]);
  t.is(count(last, { error: "too-many-in-batch" }), 26);
  t.is(units(last), 0);
});

test("a batch of 100 reads is accepted and a larger one is rejected", (t) => {
  const reads = (many: number) => batch(keys(many).map(get));
  t.is(count(ask([reads(100)]).last, { outcome: "ok" }), 100);
  t.is(count(ask([reads(101)]).last, { error: "too-many-in-batch" }), 101);
});

test("a batch with a duplicate key is rejected", (t) => {
  const writes = ask([batch([put("one", 100), put("two", 100), put("one", 200)])]).last;
  t.is(count(writes, { error: "item-twice-in-batch", units: 0 }), 3);
  t.is(count(ask([batch([get("one"), get("one")])]).last, { error: "item-twice-in-batch" }), 2);
});

test("a batch with an item over 400 KB is rejected", (t) => {
  const { last } = ask([batch([put("one", 100), put("two", 400 * kb + 1)])]);
  t.is(count(last, { error: "item-too-large", units: 0 }), 2);
  t.is(count(ask([batch([put("one", 400 * kb)])]).last, { outcome: "ok", units: 400 }), 1);
});

test("a batch with a key that is too long is rejected", (t) => {
  const { last } = ask([batch([put("one", 100), put("k".repeat(2_049), 3_000)])]);
  t.is(count(last, { error: "key-too-long" }), 2);
});

test("a batch of 100 items of 300 KB returns 52 (16 MB), and the next batch returns the rest", (t) => {
  const large = keys(100);
  const filled = Array.from({ length: 25 }, (_, from) =>
    batch(large.slice(4 * from, 4 * from + 4).map((key) => put(key, 300 * kb))),
  );
  const { load } = ask([...filled, batch(large.map(get))], {
    table: { partitions: 100, capacity: { mode: "on-demand", peakRead: 1e5, peakWrite: 5e4 } },
    client: { batchAttempts: 5 },
  });
  t.is(count(load, { kind: "put", outcome: "ok" }), 100);
  const first = load.filter(({ kind, attempt }) => kind === "get" && attempt === 0);
  t.is(count(first, { outcome: "ok" }), 52);
  t.is(count(first, { outcome: "fail", error: "answer-full", units: 0 }), 48);
  t.is(units(first), 52 * 75);
  t.is(count(load, { kind: "get", attempt: 1, outcome: "ok" }), 48);
});

test("a batch reads at most 1 MB from one partition", (t) => {
  const five = keys(5);
  const filled = five.map((key) => batch([put(key, 300 * kb)]));
  const { load, last } = ask([...filled, batch(five.map(get))]);
  t.is(count(load, { kind: "put", outcome: "ok" }), 5);
  t.is(count(last, { outcome: "ok" }), 3);
  t.is(count(last, { error: "answer-full" }), 2);
});

/** A table with 60 WCU that receives 100 writes per second. */
const busy = (client: Partial<ClientSettings>) => {
  const writes = batch(keys(25).map((key) => put(key, 4 * kb)));
  const capacity = { mode: "provisioned", read: 1_000, write: 60 } as const;
  return ask(
    Array.from({ length: 9 }, () => writes),
    { table: { capacity }, client },
  );
};

test("throttled items are returned as unprocessed, and the batch succeeds", (t) => {
  const { load, last, measures } = busy({});
  const done = count(last, { outcome: "ok" });
  t.true(done > 0 && done < 25, `${done} of 25 written`);
  t.is(count(last, { outcome: "fail", error: "throttled", units: 0 }), 25 - done);
  // No batch was throttled entirely. Such a batch would fail with an error and have no unprocessed
  // items.
  t.is(measures.unprocessedItems?.value, count(load, { outcome: "fail" }));
});

test("an application that retries unprocessed items writes all of them", (t) => {
  const { load } = busy({ batchAttempts: 10 });
  const written = new Set(load.filter(({ outcome }) => outcome === "ok").map(({ key }) => key));
  t.is(written.size, 25);
  t.true(count(load, { attempt: 1 }) > 0);
});
