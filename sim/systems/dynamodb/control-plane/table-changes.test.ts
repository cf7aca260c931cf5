import test from "ava";
import { minutes } from "../../../kernel/time.ts";
import { configure } from "../config.ts";
import type { Capacity, TableSpec } from "../tables.ts";
import { evaluateTableChanges, type TableChange } from "./table-changes.ts";

const config = configure();
const bought = (read: number, write: number): Capacity => ({ mode: "provisioned", read, write });

const tablesOf = (...specs: readonly TableSpec[]): ReadonlyMap<string, TableSpec> =>
  new Map(specs.map((spec) => [spec.name, spec]));

/** Applies a series of write capacity changes, one hour apart unless `apart` is given. */
function changed(writes: readonly number[], spec: Partial<TableSpec> = {}, apart = minutes(60)) {
  const tables = tablesOf({ name: "t", capacity: bought(100, 3_200), partitions: 4, ...spec });
  const changes = writes.map((write, index) => ({
    table: "t",
    at: minutes((index * apart) / minutes(1)),
    read: 100,
    write,
  }));
  return evaluateTableChanges(changes, tables, config).map((one) =>
    "refused" in one ? one.refused : `${one.rates.write} in ${one.rates.partitions}`,
  );
}

test("the paper's example: 3,200 in 4 partitions, 3,600 in 4, 6,000 in 8, then 5,000 in 8 (§4)", (t) => {
  t.deepEqual(changed([3_600, 6_000, 5_000]), ["3600 in 4", "6000 in 8", "5000 in 8"]);
});

test("raising a table back to an earlier capacity causes no split", (t) => {
  t.deepEqual(changed([6_000, 1_000, 8_000]), ["6000 in 8", "1000 in 8", "8000 in 8"]);
});

test("four decreases per day are allowed at any time, and then one per hour", (t) => {
  const lowered = [3_000, 2_900, 2_800, 2_700, 2_600, 2_500];
  const soon = changed(lowered, {}, minutes(30));
  t.deepEqual(soon.slice(3), ["2700 in 4", "too-many-decreases", "2500 in 4"]);
  const daily = changed([...lowered, 2_400, 2_300], {}, minutes(6 * 60));
  t.false(daily.includes("too-many-decreases"), "each day anew");
});

test("a change is rejected while another is in progress", (t) => {
  t.deepEqual(changed([3_300, 3_400], {}, minutes(1)), ["3300 in 4", "in-use"]);
  t.deepEqual(changed([3_300, 3_400], {}, minutes(2)), ["3300 in 4", "3400 in 4"]);
});

test("increases are limited by the table quota and the account quota", (t) => {
  t.deepEqual(changed([40_000, 40_001]), ["40000 in 64", "table-quota"]);
  const tables = tablesOf(
    { name: "t", tenant: "shop", capacity: bought(10, 10) },
    { name: "u", tenant: "shop", capacity: bought(10, 30_000) },
    { name: "v", tenant: "shop", capacity: bought(10, 30_000) },
    { name: "w", capacity: bought(10, 30_000) },
  );
  const raise = (write: number) =>
    evaluateTableChanges([{ table: "t", at: minutes(0), read: 10, write }], tables, config)[0]!;
  t.like(raise(20_000), { rates: { version: 1, write: 20_000 } });
  t.like(raise(20_001), { refused: "account-quota" });
});

test("a change to an unknown table is rejected", (t) => {
  const change = { table: "t", at: minutes(0), read: 10, write: 10 };
  t.throws(() => evaluateTableChanges([change], tablesOf(), config), {
    message: /cannot change unknown table "t"/,
  });
});

const toOnDemand = (hour: number) =>
  ({ table: "t", at: minutes(60 * hour), onDemand: true }) as const;

/** The developer guide's examples of initial throughput after a switch to on-demand mode. */
for (const [capacity, later, expected] of [
  [bought(100, 100), [], [12_000, 4_000]],
  [bought(24_000, 8_000), [], [24_000, 8_000]],
  [bought(10_000, 10_000), [{ table: "t", at: minutes(0), read: 10, write: 10 }], [12_000, 10_000]],
] as const) {
  const had = capacity.mode === "provisioned" ? capacity.write : 0;
  test(`a table that had ${had} WCU serves ${expected[1]} immediately after switching to on-demand`, (t) => {
    const tables = tablesOf({ name: "t", capacity });
    const last = evaluateTableChanges([...later, toOnDemand(1)], tables, config).at(-1)!;
    const [read, write] = expected;
    t.like(last, { rates: { onDemand: true, read, write } });
  });
}

test("a table can switch to on-demand four times in 24 hours, and back at any time", (t) => {
  const tables = tablesOf({ name: "t", capacity: bought(10, 10) });
  const back = (hour: number) => ({ table: "t", at: minutes(60 * hour), read: 10, write: 10 });
  const asked = [0, 2, 4, 6, 8, 24].flatMap((hour) => [toOnDemand(hour), back(hour + 1)]);
  const outcomes = evaluateTableChanges(asked, tables, config).map((one) =>
    "refused" in one ? one.refused : (one.rates.onDemand ?? false),
  );
  t.deepEqual(
    outcomes.filter((_, index) => index % 2 === 0),
    [true, true, true, true, "too-many-switches", true],
  );
  t.true(outcomes.every((outcome, index) => index % 2 === 0 || outcome === false));
});

test("a table that has switched to on-demand mode does not count toward the account quota", (t) => {
  const [t1, t2, t3] = ["t", "u", "v"].map((name) => ({
    name,
    tenant: "account",
    capacity: bought(10, name === "v" ? 10 : 39_000),
  }));
  const raise = { table: "v", at: minutes(120), read: 10, write: 39_000 };
  const evaluate = (...earlier: readonly TableChange[]) =>
    evaluateTableChanges([...earlier, raise], tablesOf(t1!, t2!, t3!), config).at(-1)!;
  t.like(evaluate(), { refused: "account-quota" });
  t.like(evaluate(toOnDemand(1)), { rates: { write: 39_000 } });
});

test("a table keeps its warm throughput when it switches to on-demand mode", (t) => {
  const tables = tablesOf({ name: "t", capacity: { ...bought(10, 10), warmWrite: 12_000 } });
  t.like(evaluateTableChanges([toOnDemand(1)], tables, config)[0], { rates: { write: 12_000 } });
});
