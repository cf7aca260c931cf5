/** A scenario file and the flags of `run my-table` describe the same run. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import { tableOptions } from "../../../scenarios/inputs/workload/table-options.ts";
import {
  toFlagName,
  workloadFlagNames,
} from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import { createTestCli } from "../../commands.test-helper.ts";

type Options = Record<string, string | true>;

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

const key = (AttributeName: string, KeyType: string) => ({ AttributeName, KeyType });

const createTable = (regions: readonly string[]) =>
  JSON.stringify({
    TableName: "orders",
    KeySchema: [key("id", "HASH"), key("day", "RANGE")],
    AttributeDefinitions: ["id", "day", "state"].map((AttributeName) => ({
      AttributeName,
      AttributeType: "S",
    })),
    BillingMode: "PAY_PER_REQUEST",
    GlobalSecondaryIndexes: [
      {
        IndexName: "by-state",
        KeySchema: [key("state", "HASH")],
        Projection: { ProjectionType: "ALL" },
      },
    ],
    ...(regions.length > 0 && { Replicas: regions.map((RegionName) => ({ RegionName })) }),
  });

function setUp(t: ExecutionContext) {
  const cli = createTestCli(t).with({ scenarios });
  mkdirSync(join(cli.directory, "sub"));
  const write = (name: string, text: string) =>
    writeFileSync(join(cli.directory, "sub", name), text);
  write("local.json", createTable([]));
  write("global.json", createTable(["us-east-1", "eu-west-1"]));
  const run = async (...args: string[]) => {
    const { out, err } = await cli.type("run", ...args, "--seed", "3", "--no-report", "--json");
    t.not(out, "", err);
    return JSON.parse(out).fingerprint;
  };
  return { cli, write, run };
}

const toFlags = (options: Options) =>
  Object.entries(options).flatMap(([name, value]) => [
    toFlagName(name),
    ...(value === true ? [] : [value]),
  ]);

/** Each group has options that go together. A draw takes one entry from every group. */
const groups: readonly (readonly Options[])[] = [
  [
    {},
    { wcu: "20", rcu: "30", start: "in-service" },
    { wcu: "5..50:50%", indexWcu: "by-state=8", indexRcu: "4" },
    { maxWcu: "15", maxRcu: "40" },
    { onDemand: true, warmWcu: "5k", warmRcu: "13k", indexWarmWcu: "5k", indexWarmRcu: "13k" },
  ],
  [
    {},
    { indexCoverage: "50%", projection: "keys-only" },
    { stored: "20GB", tableClass: "standard-ia", pitr: "on" },
  ],
  [
    { file: "local.json" },
    { file: "local.json", function: "batch=5,parallel=2", clients: "4" },
    { file: "global.json", clients: "5" },
    { file: "global.json", allRegions: true },
  ],
  [{ rate: "30/s" }, { rate: "10..40/s" }, { rate: "10/s:500ms,40/s" }],
  [
    { writes: "60%", reads: "strong", sortKeys: "time" },
    { requests: "put,query", index: "by-state", attributes: "state=3", limit: "2" },
    { requests: "put=9,scan=1", segments: "2", filter: "state" },
    {
      requests: "add-one",
      condition: "state",
      sets: "state",
      attributes: "state=2",
      oldItem: true,
    },
    { requests: "transact-put,get" },
    { batch: "3", itemBytes: "3KB" },
  ],
  [
    { keys: "20", items: "10" },
    { keys: "hot:0.9:50", items: "0", shards: "2" },
  ],
];

test("the drawn options include every flag that acts within a second", (t) => {
  const drawn = new Set(groups.flat().flatMap(Object.keys));
  t.deepEqual(
    workloadFlagNames.filter((name) => !drawn.has(name)),
    ["updateTable", "length"],
  );
});

test("a file and the equivalent flags give the same fingerprint [slow]", async (t) => {
  const { write, run } = setUp(t);
  const draws = await fc.sample(fc.tuple(...groups.map((group) => fc.constantFrom(...group))), {
    seed: 37,
    numRuns: 30,
  });
  const fingerprints = new Set();
  for (const draw of draws) {
    const { file, ...options }: Options = Object.assign({ length: "1s" }, ...draw);
    const pick = (isTable: boolean) =>
      Object.fromEntries(
        Object.entries(options).filter(([name]) => name in tableOptions === isTable),
      );
    write(
      "a.json",
      JSON.stringify({
        systems: "dynamodb",
        table: { file, ...pick(true) },
        workload: pick(false),
      }),
    );
    const fingerprint = await run("sub/a.json");
    t.is(
      await run("my-table", "--table", `sub/${file}`, ...toFlags(options)),
      fingerprint,
      JSON.stringify(options),
    );
    fingerprints.add(fingerprint);
  }
  t.true(fingerprints.size > 25);
});

test("an inline table, a capacity change and a fault match their flags [slow]", async (t) => {
  const { write, run } = setUp(t);
  write("faults.json", '[{"at": "1s", "crash": "index-leader", "for": "1s"}]');
  write(
    "a.yaml",
    `systems: dynamodb
table: {name: orders, partitionKey: id, sortKey: day, wcu: 9, indexes: [{partitionKey: state}]}
settings: {capacityUpdateDelay: 1s}
workload: {rate: 20/s, items: 5}
duration: 4s
faults: [{at: 1s, crash: index-leader, for: 1s}, {at: 2s, update-table: {wcu: 50, rcu: 40}}]`,
  );
  const flags = toFlags({
    table: "sub/local.json",
    faults: "sub/faults.json",
    wcu: "9",
    set: "capacityUpdateDelay=1s",
    rate: "20/s",
    items: "5",
    length: "4s",
    updateTable: "2s:50/40",
  });
  t.is(await run("sub/a.yaml"), await run("my-table", ...flags));
});

test("a table file is relative to the scenario file, and is read again when it changes [slow]", async (t) => {
  const { cli, write, run } = setUp(t);
  write(
    "a.yaml",
    "systems: dynamodb\ntable: local.json\nworkload: {rate: 9/s, items: 0}\nduration: 1s",
  );
  const before = await run("sub/a.yaml");
  write("local.json", createTable([]).replaceAll("orders", "others"));
  t.not(await run("sub/a.yaml"), before);
  write("a.yaml", "systems: dynamodb\ntable: nothing.json");
  const { err, code } = await cli.type("run", "sub/a.yaml");
  t.regex(err, /sub\/a.yaml:2:8: cannot read the table file nothing.json/);
  t.is(code, 254);
});
