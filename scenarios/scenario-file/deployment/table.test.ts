import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import { runScenario } from "../../engine/run.ts";
import { prepare } from "../../engine/runner/prepare/prepare.ts";
import { InputError } from "../../inputs/parsing.ts";
import { countTablePartitions } from "../../systems/dynamodb/table-spec.ts";
import { everyTableKey } from "../files.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const parse = (text: string) => parseScenario(`systems: [dynamodb]\n${text}`);

test("every key of an inline table reaches the deployment", async (t) => {
  const { cases, duration } = await parseScenario(everyTableKey);
  const provisioned = (read: number, write: number) => ({ mode: "provisioned", read, write });
  t.like(cases[0]!.table, {
    name: "orders",
    sortKey: "day",
    capacity: provisioned(20, 20),
    stream: "new-and-old-images",
    expiry: "until",
    regions: ["us-east-1", "eu-west-1"],
    partitions: 3,
    indexes: [
      { name: "by-state", projection: ["total"], coverage: 0.5, capacity: provisioned(9, 7) },
      { name: "by-total", kind: "local", projection: "keys-only" },
      { name: "by-shop", addedAt: seconds(1), capacity: provisioned(20, 20) },
    ],
    updates: [
      { at: seconds(1), read: 20, write: 30 },
      { at: seconds(2), read: 11, write: 7, index: "by-state" },
    ],
  });
  t.is(duration, seconds(4));
  t.like(cases[0]!.tenants![1], {
    zones: { "eu_west_1-a": 1, "eu_west_1-b": 1 },
    workload: { table: "eu_west_1:orders", arrivals: { perSecond: 4 } },
  });
});

for (const start of ["new", "in-service"]) {
  test(`a GSI added to a table that is ${start} has no burst capacity from before it existed [slow]`, async (t) => {
    const file = await parse(`table: {partitionKey: id, wcu: 40, rcu: 20, start: ${start}}
workload: {rate: 20/s, requests: put, keys: 500, items: 0, itemBytes: 900B, attributes: {day: 30}}
faults: [{at: 20s, add-index: {name: by-day, partitionKey: day, wcu: 10}}]
duration: 30s
expect: {metrics: {indexLagMax: {min: 5s}}}`);
    const options = { seed: 1, mode: "fast", record: false } as const;
    const { verdict, sentence } = runScenario(file, options).recording.result;
    t.is(verdict, "holds", sentence);
  });
}

test("without a table, DynamoDB has partitions for twice the workload's peak", async (t) => {
  const count = async (workload: string, settings = "{}") => {
    const file = await parse(`workload: {${workload}}\nsettings: ${settings}\nduration: 1s`);
    const { system } = prepare(file, { seed: 1, changes: {} })[0]!.assembled;
    return countTablePartitions(file.cases[0]!.table!, system.settings);
  };
  t.is(await count("rate: 50/s"), 1);
  t.is(await count("rate: [9/s:500ms, 5000/s], writes: 1"), 10);
  t.is(await count("rate: 100/s, writes: 1, itemBytes: 30KB"), 6);
  t.is(await count("rate: 6000/s, writes: 0, reads: eventual"), 2);
  t.is(await count("rate: 500/s, requests: transact-put"), 4);
  t.is(await count("rate: 5000/s, writes: 1", "{peakWrite: 1000}"), 2);
});

test("the released names of machines and the first leader still work", async (t) => {
  const file = await parse(`topology: {leader: b}
duration: 2s
faults: [{at: 1s, crash: [leader, storage-a, router-c]}]`);
  const [prepared] = prepare(file, { seed: 1, changes: {} });
  t.deepEqual(
    prepared!.assembled.schedule.map((fault) => "machine" in fault && fault.machine),
    ["storage-b-1", "storage-a-1", "router-c-1"],
  );
});

test("a data center's machine is the first one in the Region's first zone", async (t) => {
  const file = await parse(`topology: {dataCenters: [us-east-1, west], roundTrip: 9ms}
faults: [{at: 1s, crash: [storage-us-east-1, router-west]}]`);
  t.like(prepare(file, { seed: 1, changes: {} })[0]!.assembled.schedule, [
    { machine: "storage-us_east_1-a-1" },
    { machine: "router-west-a-1" },
  ]);
});

test("dynamodb-partition is one replication group", async (t) => {
  const file = await parseScenario("systems: [dynamodb-partition, dynamodb]");
  const storage = prepare(file, { seed: 1, changes: {} }).map(
    ({ assembled }) =>
      assembled.deployment.machines.filter(({ name }) => name.startsWith("storage-")).length,
  );
  t.deepEqual(storage, [3, 12]);
});

test("a data center without nodes has clients of the first Region", async (t) => {
  const { cases } = await parse(
    "topology: {dataCenters: {east: {clients: 0}, west: {clients: 0}, office: 0}, roundTrip: 9ms}",
  );
  t.like(cases[0], { workload: { table: "east:items" }, table: { regions: ["east", "west"] } });
});

test("other databases get the index, or the reason why not", async (t) => {
  const { cases, omitted } = await parseScenario(`systems: [dynamo, cassandra:QUORUM, postgres]
table: {sortKey: day, indexes: [{partitionKey: state}]}
workload: {requests: [put, query], index: by-state, items: 0}`);
  t.deepEqual(omitted, [
    { name: "dynamo", reason: "its model has no indexes", hasExpectations: false },
  ]);
  t.deepEqual(
    cases.map(({ lacks }) => lacks!.map(({ feature }) => feature)),
    [
      ["throttling", "GSI lag", "sort key"],
      ["throttling", "GSI lag"],
    ],
  );
  t.like(cases[0], {
    workload: { sort: undefined, queries: { index: { by: "state", reads: "QUORUM" } } },
  });
});

test("a step-down leaves out only the systems without a leader", async (t) => {
  const { cases, omitted } = await parseScenario(
    "systems: [cassandra, mongodb]\nfaults: [{at: 1s, step-down: leader}]",
  );
  t.deepEqual(omitted, [
    { name: "cassandra", reason: "it has no leader that could step down", hasExpectations: false },
  ]);
  t.is(cases.length, 1);
});

test("a lag picture without anything that lags gets a note", async (t) => {
  const notes: string[] = [];
  await parseScenario("systems: dynamodb\npicture: lag", { onNote: (note) => notes.push(note) });
  t.regex(notes.join(), /^scenario.yaml:2:10: this run has no GSI/);
});

const gsi = "indexes: [{partitionKey: state}]";
const global = "regions: [a, b]";

for (const [text, error] of [
  ["table: t.yaml", '2:8: the table file "t.yaml" cannot be read from here'],
  ["table: [a]", "2:1: invalid table"],
  ["table: {gsi: []}", '2:9: unknown key "gsi": did you mean indexes?'],
  ["table: {wcu: many}", '2:14: invalid wcu "many": expected a whole number of WCU'],
  ["table: {wcu: 5, maxWcu: 9}", "2:9: wcu means provisioned mode and maxWcu means on-demand"],
  ["table: {wcu: 90000}", "2:1: provisioned capacity exceeds the quota"],
  ["table: {indexWcu: 5}", "2:19: indexWcu and indexRcu require a table with an index: add it"],
  ["table: {ttl: pk}", '2:14: invalid ttl "pk"'],
  ["table: {stream: yes}", '2:17: invalid stream "yes"'],
  ["table: {indexes: [{name: x}]}", "2:19: the index has no key"],
  ["table: {indexes: [{sortKey: x}]}", "2:19: an index without partitionKey is an LSI"],
  ["table: {indexes: [{partitionKey: a, wcu: 5}]}", "2:37: a GSI has its table's capacity mode"],
  ["table: {indexes: [{partitionKey: a}, {partitionKey: a}]}", "2:38: the table already has"],
  ["table: {consistency: strong}", "2:9: consistency applies only to a global table"],
  [`table: {${global}, consistency: strong}`, "2:39: multi-Region strong consistency needs"],
  [`table: {${global}, witness: a}`, "2:26: a witness requires consistency: strong"],
  [`table: {${global}}\ntopology: {zones: [a, b, c]}`, "3:12: the table has several Regions"],
  [`table: {${global}}\ntopology: {regions: [a, c]}`, "3:12: the table is in a, b"],
  [
    "table: {regions: [a, b, c], consistency: strong}\nfaults: [{at: 1s, partition: [a, b]}]",
    "3:10: multi-Region strong consistency can route around",
  ],
  [
    "table: {sortKey: s, indexes: [{sortKey: x}]}\nfaults: [{at: 1s, update-table: {index: by-x, wcu: 5}}]",
    "3:41: by-x is an LSI",
  ],
  [
    "table: {indexes: [{partitionKey: a, coverage: 0.5}], indexCoverage: 0.1}",
    "2:37: the table sets the coverage",
  ],
  ["table: {regions: [a, b], stream: keys-only}", '2:34: invalid stream "keys-only"'],
  ["table: {}\nworkload: {sortKeys: 5}", "3:12: the table has no sort key"],
  [
    `table: {${gsi}}\nworkload: {index: by-state}`,
    "3:19: index applies only to queries and scans: add requests: query",
  ],
  [
    `table: {${gsi}}\nworkload: {requests: query, index: by-stat}`,
    '3:36: the table has no index "by-stat"',
  ],
  ["duration: 1s\nworkload: {length: 1s}", "3:12: length and duration mean the same"],
  ["settings: {wcu: 5}", '2:12: unknown setting "wcu" for dynamodb: it belongs under table'],
  ["faults: [{at: 1s, update-table: on-demand}]", "2:33: the table is already in on-demand mode"],
  [
    "faults: [{at: 1s, update-table: {wcu: 5}}]\nduration: 1min",
    "2:19: the capacity change at 1s has no effect",
  ],
  [
    "faults: [{at: 1s, update-table: {wcu: 5}}, {at: 9s, update-table: {wcu: 9}}]",
    "2:53: DynamoDB would reject the capacity change at 9s",
  ],
  ["faults: [{at: 1s, update-table: {index: x, wcu: 5}}]", '2:41: the table has no GSI "x"'],
  ["faults: [{at: 9s, add-index: {partitionKey: a}}]\nduration: 5s", "2:19: the step starts at 9s"],
  ["faults: [{at: 9s, add-index: {partitionKey: a}, for: 1s}]", '2:49: unknown key "for"'],
] as const) {
  test(`rejects ${JSON.stringify(text)}`, async (t) => {
    const { message } = await t.throwsAsync(parse(text), { instanceOf: InputError });
    t.true(message.startsWith(`scenario.yaml:${error}`), message);
  });
}

for (const [text, error] of [
  ["systems: cassandra\nworkload: {sortKeys: 5}", "1:10: cassandra cannot run this workload"],
  ["systems: mongodb\ntable: {start: new}", "2:9: start applies only to dynamodb"],
  ["systems: mongodb\ntable: {wcu: 5}", "2:9: wcu applies only to dynamodb"],
  ["systems: mongodb\nsettings: {w: 1}", '2:12: unknown setting "w" for mongodb: did you mean W?'],
] as const) {
  test(`rejects ${JSON.stringify(text)}`, async (t) => {
    const { message } = await t.throwsAsync(parseScenario(text), { instanceOf: InputError });
    t.true(message.startsWith(`scenario.yaml:${error}`), message);
  });
}
