/**
 * Tests the on-demand price of a million requests in us-east-1 against AWS's documentation and
 * third-party measurements. Each request is sent to a table and billed by the capacity that the
 * table counted.
 */

import test from "ava";
import { measureConsumption } from "../../../properties/metrics/cost-measures.ts";
import type { Call, WriteCall } from "../../../sim/client/call.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { oneWayPartition } from "../../../sim/faults/one-way-cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { createMultiRegionTopology } from "../../../sim/parts/replication/region.ts";
import type { Attributes, TransactAction } from "../../../sim/parts/requests/operation.ts";
import type { IndexSpec, TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { runScenario } from "../run.ts";
import { scenario } from "../scenario.ts";

const regions = { us: ["us-a", "us-b", "us-c"], eu: ["eu-a", "eu-b", "eu-c"] };
const twoRegions: Partial<TableSpec> = {
  regions: Object.keys(regions),
  stream: { view: "new-and-old-images" },
};
const threeRegions = { us: ["us-a"], eu: ["eu-a"], ap: ["ap-a"] };

const orders: TableSpec = { name: "orders", capacity: { mode: "on-demand" }, partitions: 1 };
const attributes = ["one", "two", "three", "four", "five"];
const indexes = (count: number): readonly IndexSpec[] =>
  attributes.slice(0, count).map((key) => ({ name: `by-${key}`, key, partitions: 1 }));
const keysAlone = indexes(5).map((index): IndexSpec => ({ ...index, projection: "keys-only" }));
const local: IndexSpec = { name: "by-one", kind: "local", sort: "one" };

/** Attribute values for the index keys. */
const indexKeys = (value: string): Attributes =>
  Object.fromEntries(attributes.map((name) => [name, value]));

type Put = Extract<WriteCall, { kind: "put" }>;

const put = (bytes: number, about: Partial<Put> = {}): Put => ({
  kind: "put",
  key: "k",
  bytes,
  condition: undefined,
  ...about,
});
const visible = (bytes: number, value = "v") => put(bytes, { attributes: indexKeys(value) });
const remove: Call = { kind: "delete", key: "k", bytes: 1, condition: undefined };

type TransactPut = Extract<TransactAction, { kind: "put" }>;

/** A transaction with one put for each of the given item sizes, in bytes. */
const transactPut = (sizes: readonly number[], about: Partial<TransactPut> = {}): Call => ({
  kind: "transact-write",
  key: "",
  bytes: sizes.reduce((sum, bytes) => sum + bytes),
  token: true,
  actions: sizes.map((bytes, place) => ({
    ...{ kind: "put", table: "orders", key: `k${place}`, value: 1, bytes, condition: undefined },
    ...about,
  })),
});
const transactDelete: Call = {
  kind: "transact-write",
  key: "",
  bytes: 1,
  token: true,
  actions: [{ kind: "delete", table: "orders", key: "k", condition: undefined }],
};
const transactGet: Call = {
  kind: "transact-get",
  key: "",
  bytes: 1,
  items: ["k0", "k1", "k2"].map((key) => ({ table: "orders", key })),
};
const update: Extract<WriteCall, { kind: "update" }> = {
  kind: "update",
  key: "k",
  bytes: 5_000,
  add: 1,
  condition: undefined,
};
const scan: Call = {
  kind: "scan",
  key: "",
  bytes: 1,
  consistency: "eventual",
  limit: undefined,
  startAfter: undefined,
  follow: false,
};

interface PricedRequest {
  readonly table?: Partial<TableSpec>;
  /** Setup requests, which are not included in the price. */
  readonly before?: readonly Call[];
  readonly call: Call;
  /** The first response is lost, so the request is retried. */
  readonly twice?: true;
}

const withOneClient = (topology: ReturnType<typeof createMultiRegionTopology>) => ({
  ...topology,
  // A request is sent twice by losing its response, which a connection would retransmit.
  transport: "datagrams" as const,
  zones: topology.zones.map((zone, place) => (place === 0 ? { ...zone, clients: 1 } : zone)),
});

/** Returns the price of a million of these requests, in dollars. */
function computePrice({ table = {}, before = [], call, twice }: PricedRequest): number | undefined {
  const spec = { ...orders, ...table };
  const strong = spec.strong !== undefined;
  const global = spec.regions !== undefined;
  const calls = [...before, call];
  const begins = seconds(1 + before.length);
  const { cases } = runScenario(
    scenario({
      name: "what-requests-cost",
      question: "What does a request cost?",
      source: "developer guide, read and write operations",
      claims: [],
      client: { timeout: seconds(strong ? 3 : 1) },
      topology: withOneClient(
        createMultiRegionTopology(strong ? threeRegions : global ? regions : { us: regions.us }),
      ),
      workload: scriptedWorkload(
        calls.map((each, place) => ({
          at: seconds(1 + place),
          client: 0,
          call: { ...each, table: global ? "us:orders" : "orders" },
        })),
      ),
      faults:
        twice === undefined
          ? []
          : [
              oneWayPartition({
                senders: ["balancer-us-a"],
                receivers: ["clients-us-a"],
                from: begins,
                until: seconds(1.5 + before.length),
              }),
            ],
      duration: seconds(calls.length + 4),
      seeds: { first: 1, count: 1 },
      cases: [{ system: fleet({ tables: [spec], transactions: !strong }), expect: [] }],
    }),
    { seed: 1, mode: "fast", record: true },
  ).recording;
  // Client clocks are off by less than half a second.
  const operations = cases[0]!.operations.filter(({ invoked }) => invoked > begins - ms(500));
  return measureConsumption({ operations }).onDemandCost?.value;
}

const kb = 1_024;
const absent = { condition: { kind: "absent" } } as const;

const published: readonly (readonly [request: string, dollars: number, asked: PricedRequest])[] = [
  ["a put of 400 bytes", 0.625, { call: put(400) }],
  ["a put projected into a GSI", 1.25, { table: { indexes: indexes(1) }, call: visible(400) }],
  ["a put projected into five GSIs", 3.75, { table: { indexes: indexes(5) }, call: visible(400) }],
  [
    "a put that changes its key in five GSIs",
    6.875,
    { table: { indexes: indexes(5) }, before: [visible(400)], call: visible(400, "w") },
  ],
  [
    "a put that changes no attribute projected into five GSIs",
    0.625,
    { table: { indexes: keysAlone }, before: [visible(400)], call: visible(300) },
  ],
  [
    "a put projected into an LSI",
    1.25,
    { table: { sorted: true, indexes: [local] }, call: { ...visible(400), sort: "s" } },
  ],
  [
    "a delete of 2.5 KB projected into a GSI",
    3.75,
    { table: { indexes: indexes(1) }, before: [visible(2.5 * kb)], call: remove },
  ],
  ["a transaction that puts 500 bytes", 1.25, { call: transactPut([500]) }],
  ["a transaction that puts three items", 3.75, { call: transactPut([500, 500, 500]) }],
  [
    "a transaction that a condition cancels",
    3.75,
    { before: [transactPut([500, 500, 500])], call: transactPut([500, 500, 500], absent) },
  ],
  [
    "a transaction that puts an item projected into a GSI",
    1.875,
    { table: { indexes: indexes(1) }, call: transactPut([500], { attributes: indexKeys("v") }) },
  ],
  [
    "a transaction that reads three items of 500 bytes",
    0.75,
    { before: [transactPut([500, 500, 500])], call: transactGet },
  ],
  [
    "a put of 310 KB whose condition fails on an item of 300 KB",
    193.75,
    { before: [put(300 * kb)], call: put(310 * kb, absent) },
  ],
  [
    "an update of 2 KB whose condition fails",
    1.25,
    { before: [put(2 * kb)], call: { ...update, condition: { kind: "absent" } } },
  ],
  [
    "a put of 2 KB whose condition fails on a missing item",
    1.25,
    { call: put(2 * kb, { condition: { kind: "exists" } }) },
  ],
  [
    "a page of a scan, 819,200 bytes",
    12.5,
    { before: [put(409_600), put(409_600, { key: "l" })], call: scan },
  ],
  ["a put of 1 KB into two Regions", 1.25, { table: twoRegions, call: put(kb) }],
  [
    "a transaction that puts 500 bytes, replicated to a second Region as a single write",
    1.875,
    { table: twoRegions, call: transactPut([500], { table: "us:orders" }) },
  ],
  [
    "a put into two Regions, projected into a GSI in each",
    2.5,
    { table: { ...twoRegions, indexes: indexes(1) }, call: visible(kb) },
  ],
  ["a put of 1 KB into three strong Regions", 1.875, { table: { strong: {} }, call: put(kb) }],
  [
    "a put of 1 KB into two strong Regions and a witness",
    1.25,
    { table: { strong: { witness: "ap" } }, call: put(kb) },
  ],
  [
    "a transaction that puts 1.5 KB and is sent again with its token",
    2.5 + 0.25,
    { call: transactPut([1.5 * kb]), twice: true },
  ],
  [
    "a transaction that deletes 5 KB and is sent again",
    6.25 + 0.5,
    { before: [put(5 * kb)], call: transactDelete, twice: true },
  ],
];

for (const [request, dollars, asked] of published) {
  test(`the price per million of ${request} is ${dollars} USD`, (t) => {
    t.is(computePrice(asked), dollars);
  });
}
