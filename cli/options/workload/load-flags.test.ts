import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import type { DescribedTable } from "../../../scenarios/engine/described-table.ts";
import { applyTableOverrides } from "../../../scenarios/inputs/workload/table-overrides.ts";
import { parseWorkloadFlags } from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

test("a rate can be constant, a ramp, or a series of phases", (t) => {
  t.deepEqual(parseWorkloadFlags({ rate: "5k/s" }).load.rate, [{ from: 5_000, to: 5_000 }]);
  t.deepEqual(parseWorkloadFlags({ rate: "0..600/min" }).load.rate, [{ from: 0, to: 10 }]);
  t.deepEqual(parseWorkloadFlags({ rate: "0/s:5min,80/s:10s" }).load.rate, [
    { from: 0, to: 0, length: 300_000_000 },
    { from: 80, to: 80, length: 10_000_000 },
  ]);
});

test("an invalid value is rejected with an example of a valid one", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  for (const [flag, text, expected] of [
    ["--rate", "fast", "a request rate such as 5000/s"],
    ["--rate", "5/s:x", "a request rate such as 5000/s"],
    ["--writes", "2", "the fraction of requests that are writes"],
    ["--item-bytes", "500KB", "an item size from 1B to 400KB"],
    ["--keys", "zipf:x:10", "a key count such as 100k"],
    ["--clients", "0", "an integer from 1"],
    ["--duration", "5", "a simulated duration"],
  ] as const) {
    const { code, err } = await type("run", "my-table", flag, text);
    t.is(code, 254);
    t.true(err.startsWith(`quorate: invalid ${flag} "${text}": expected ${expected}`), err);
  }
});

test("a run with workload flags shows them, and its printed command reproduces it [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const load = ["--rate", "100/s", "--writes", "1", "--item-bytes", "2KB", "--duration", "2s"];
  const first = await type("run", "my-table", "--seed", "1", ...load, "--json", "--out", "here");
  t.is(first.code, 0);
  const { replay, changes, cases } = JSON.parse(first.out);
  t.is(replay, `npx quorate run my-table --seed 1 ${load.join(" ")}`);
  t.deepEqual(changes, [{ name: "custom workload", text: load.join(" ") }]);
  const { billedWriteUnits, acknowledged } = cases[0].measures;
  t.is(billedWriteUnits.value, 2 * acknowledged.value);
  t.regex((await type("replay", "here")).out, /\nidentical — /);
});

test("requests arrive at the configured rate in each phase [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const words = ["run", "my-table", "--seed", "1", "--writes", "1", "--json", "--no-report"];
  const written = async (...rate: readonly string[]): Promise<number> =>
    JSON.parse((await type(...words, ...rate)).out).cases[0].measures.acknowledged.value;
  const ramp = await written("--rate", "0..200/s:4s");
  t.true(ramp > 340 && ramp < 460, `${ramp} instead of about 400`);
  const burst = await written("--rate", "0/s:10s,200/s:2s");
  t.true(burst > 340 && burst < 460, `${burst} instead of about 400`);
});

test("requests follow the configured mix", (t) => {
  const mixOf = (requests: string) => parseWorkloadFlags({ requests }).load.requests?.mix;
  t.deepEqual(mixOf("query"), { query: 1 });
  t.deepEqual(mixOf("get=7, put-if-absent=3"), { get: 7, putIfAbsent: 3 });
  const { load, table } = parseWorkloadFlags({ requests: "transact-add-one" });
  t.like(load.requests?.transactions, { items: 2, hot: 1, writes: "update" });
  t.deepEqual(table, { transactions: true });
  for (const wrong of ["", "gets", "put,put", "put=0", "put=x", "transact-put,transact-add-one"]) {
    t.throws(() => parseWorkloadFlags({ requests: wrong }), {
      message: /expected one or more of get, /,
    });
  }
});

test("a table supports transactions if its workload uses them [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const words = ["--requests", "transact-put,transact-get", "--rate", "20/s", "--duration", "1s"];
  const { code, out } = await type(
    "run",
    "my-table",
    "--seed",
    "1",
    ...words,
    "--json",
    "--no-report",
  );
  t.is(code, 0);
  const { transactWrites, requestsServed } = JSON.parse(out).cases[0].measures;
  t.true(transactWrites.value > 0);
  t.is(requestsServed.value, 1);
});

test("clients can run in all Regions, but only for a global table [slow]", async (t) => {
  const { type, directory } = createTestCli(t).with({ scenarios });
  const files = new URL("../../../docs/example", import.meta.url);
  cpSync(files, join(directory, "docs"), { recursive: true });
  const words = [
    "run",
    "my-table",
    "--seed",
    "1",
    "--all-regions",
    "--rate",
    "60/s",
    "--duration",
    "2s",
  ];
  const table = ["--table", "docs/tables.yaml#Carts"];
  const { code, out } = await type(...words, ...table, "--json", "--no-report");
  t.is(code, 0);
  const { requests } = JSON.parse(out).cases[0].measures;
  t.true(requests.value > 80 && requests.value < 160, `${requests.value} instead of about 120`);
  const alone = await type(...words);
  t.is(alone.code, 254);
  t.regex(alone.err, /--all-regions: allRegions applies only to a global table/);
});

test("a workload flag is rejected if every phase has its own value", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { code, err } = await type("run", "six-empty-servers-of-2019", "--rate", "30/s");
  t.is(code, 254);
  t.regex(err, /every phase has its own rate: did you mean --set phases.before.rate=30.s/);
});

test("flags configure a table without a file, and its indexes take its capacity mode [slow]", async (t) => {
  const { type, directory } = createTestCli(t).with({ scenarios });
  const table = {
    TableName: "orders",
    KeySchema: [{ AttributeName: "pk", KeyType: "HASH" }],
    BillingMode: "PAY_PER_REQUEST",
    GlobalSecondaryIndexes: [
      { IndexName: "by-state", KeySchema: [{ AttributeName: "state", KeyType: "HASH" }] },
    ],
  };
  writeFileSync(join(directory, "table.json"), JSON.stringify(table));
  const load = ["--rate", "100/s", "--writes", "1", "--duration", "2s", "--attributes", "state=1"];
  const words = ["run", "my-table", "--seed", "1", "--table", "table.json", "--wcu", "30", ...load];
  const { changes } = JSON.parse((await type(...words, "--no-report", "--json")).out);
  t.regex(changes[0].text, /^orders: key pk; 30 RCU and 30 WCU;/);
  const { out } = await type(...words, "--no-report");
  t.regex(out, /\n {2}table +orders: key pk; 30 RCU and 30 WCU\n/);
  t.regex(out, /GSI by-state: key state; projection all; 30 RCU and 30 WCU/);
  t.regex(out, /requests +\d+ of \d+ served, \d+ throttled/);
  const wrong = await type("run", "my-table", "--table", "table.json", "--attributes", "stat=1");
  t.is(wrong.err, 'quorate: attribute "stat" is not the key of any index: expected one of state\n');
});

test("an on-demand table throttles above its maximum and serves its warm throughput immediately [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const words = ["run", "my-table", "--seed", "1", "--writes", "1", "--no-report"];
  const most = await type(...words, "--max-wcu", "20", "--rate", "60/s", "--duration", "5s");
  t.regex(most.out, /throttled \(TableWriteMaxOnDemandThroughputExceeded\)/);
  const both = await type(...words, "--max-wcu", "20", "--wcu", "20");
  t.is(both.code, 254);
  const bare: Partial<DescribedTable> = {};
  const { capacity } = applyTableOverrides(bare, { warmWcu: 6_000 });
  t.deepEqual(capacity, { mode: "on-demand", warmWrite: 6_000 });
  const bought = applyTableOverrides(bare, { wcu: { least: 5, most: 5 }, warmWcu: 6_000 }).capacity;
  t.deepEqual(bought, { mode: "provisioned", write: 5, read: 5, warmWrite: 6_000 });
});

test("--sdk selects the clients' retry policy", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const words = [
    "run",
    "my-table",
    "--seed",
    "1",
    "--rate",
    "5/s",
    "--duration",
    "1s",
    "--no-report",
  ];
  const { replay, cases } = JSON.parse((await type(...words, "--sdk", "java", "--json")).out);
  t.regex(replay, / --set client\.sdk=java/);
  t.is(cases.length, 1);
  const { code, err } = await type(...words, "--sdk", "jave");
  t.is(code, 254);
  t.regex(
    err,
    /"jave" for setting client\.sdk: expected one of javascript, java, java-2\.57, botocore-1\.43; the nearest is java\n$/,
  );
});

test("items have the configured size, including keys and attributes [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const words = ["--rate", "50/s", "--writes", "1", "--duration", "2s", "--item-bytes", "1KB"];
  for (const sorts of ["20", "time", "random"]) {
    const run = await type(
      "run",
      "my-table",
      ...words,
      "--sort-keys",
      sorts,
      "--json",
      "--no-report",
    );
    const { billedWriteUnits, acknowledged } = JSON.parse(run.out).cases[0].measures;
    t.is(billedWriteUnits.value, acknowledged.value, sorts);
  }
});

test("the rate counts items, even when they are batched [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const words = ["run", "my-table", "--seed", "1", "--rate", "300/s", "--writes", "1"];
  const run = await type(...words, "--duration", "2s", "--batch", "25", "--json", "--no-report");
  const { batches, requests } = JSON.parse(run.out).cases[0].measures;
  t.is(requests.value, 25 * batches.value);
  t.true(requests.value > 300 && requests.value < 900, `${requests.value} instead of about 600`);
});

test("a filter must name an attribute that the items have", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { code, err } = await type("run", "my-table", "--requests", "scan", "--filter", "state");
  t.is(code, 254);
  t.is(err, 'quorate: no item has the attribute "state": expected a table with an index\n');
});

test("initial items expire and are deleted at no cost", async (t) => {
  const { type, directory } = createTestCli(t).with({ scenarios });
  cpSync(new URL("../../../docs/example/tables.yaml", import.meta.url), join(directory, "t.yaml"));
  const words = ["run", "my-table", "--seed", "1", "--table", "t.yaml#Sessions", "--no-report"];
  const load = ["--keys", "600", "--items", "500", "--attributes", "until=1s", "--writes", "0"];
  const soon = [
    "--set",
    "maxTtlDeletionDelay=1s",
    "--set",
    "ttlScanInterval=200ms",
    "--duration",
    "4s",
  ];
  const { cases } = JSON.parse((await type(...words, ...load, ...soon, "--json")).out);
  t.is(cases[0].verdict, "holds");
  t.is(cases[0].measures.expiredItems.value, 500);
  t.is(cases[0].measures.billedWriteUnits?.value ?? 0, 0);
});

const twoSeconds = "run my-table --seed 1 --rate 150/s --duration 2s --no-report".split(" ");

test("writes can have conditions on several attributes, and failed conditions still consume capacity [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const load = ["--writes", "1", "--item-bytes", "2KB", "--attributes", "state=3,owner=2"];
  const run = await type(...twoSeconds, ...load, "--condition", "state,owner", "--json");
  const { requests, conditionsFailed, billedWriteUnits } = JSON.parse(run.out).cases[0].measures;
  const share = conditionsFailed.value / requests.value;
  t.true(share > 0.75 && share < 0.92, `${share} instead of about 5/6`);
  t.is(billedWriteUnits.value, 2 * requests.value);
  const unknown = await type(...twoSeconds, ...load, "--condition", "state,owner,shop");
  t.is(unknown.code, 254);
  t.regex(unknown.err, /attribute "shop" has no values: add it to --attributes/);
});

test("a client that receives the old item does not read it again before retrying [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const load = ["--requests", "put-if-unchanged", "--keys", "1", "--json"];
  const countReads = async (...more: readonly string[]): Promise<number> =>
    JSON.parse((await type(...twoSeconds, ...load, ...more)).out).cases[0].measures.billedReadUnits
      .value;
  const [without, withOldItem] = [await countReads(), await countReads("--old-item")];
  t.true(withOldItem < 0.9 * without, `${withOldItem} and ${without}`);
});

test("a function with a batching window is invoked less often [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const words = ["run", "my-table", "--seed", "1", "--rate", "100/s", "--writes", "1", "--json"];
  const measuresWith = async (mapping: string) => {
    const run = await type(...words, "--duration", "3s", "--no-report", "--function", mapping);
    return JSON.parse(run.out).cases[0].measures;
  };
  const [soon, late] = [await measuresWith("batch=100"), await measuresWith("window=1s")];
  t.is(soon.streamRecordsApplied.value, late.streamRecordsApplied.value);
  t.true(late.streamFunctionCalls.value < soon.streamFunctionCalls.value / 2);
  t.true(late.streamLagP50.value > soon.streamLagP50.value);
  const lanes = [
    "--duration",
    "1s",
    "--no-report",
    "--check",
    "--function",
    "window=1s,parallel=2",
  ];
  t.is((await type(...words, ...lanes)).code, 0);
});

test("writes still in flight at the end of a run do not make its replicas differ [slow]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  // These retries wait up to 25 s, and two of them arrive 3 ms before the end.
  const load = ["--wcu", "20", "--rate", "40/s:20s", "--writes", "1", "--sdk", "botocore-1.43"];
  const { code, out } = await type("run", "my-table", "--seed", "1", ...load, "--quiet");
  t.is(code, 0, out);
});

test("auto scaling raises a throttled table to its maximum capacity [slow]", async (t) => {
  const workload = "--wcu 1..2 --start new --rate 10/s:15s --writes 1".split(" ");
  const settings = ["scalingPeriod", "alarmDelay", "capacityUpdateDelay"].flatMap((name) => [
    "--set",
    `${name}=${name === "scalingPeriod" ? 4 : 1}s`,
  ]);
  const { out } = await createTestCli(t)
    .with({ scenarios })
    .type("run", "my-table", "--seed", "1", ...workload, ...settings, "--json", "--no-report");
  t.is(JSON.parse(out).cases[0].measures.provisionedWcu.value, 2);
});
