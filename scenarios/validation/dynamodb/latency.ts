import { type Duration, ms, toMs, us } from "../../../sim/kernel/time.ts";
import type { Batch, Get, Request, RequestId } from "../../../sim/parts/requests/operation.ts";
import { choice, count, duration, type Values } from "../../../sim/parts/settings/setting.ts";
import { average, estimateMean, estimateQuantile } from "../estimates.ts";
import type { Model, SampleOptions } from "../model.ts";
import { createPut, maxWait, runSteps, table } from "./run.ts";

const source = "modeling choice";
const maxItems = {
  GetItem: 1,
  PutItem: 1,
  BatchGetItem: 100,
  BatchWriteItem: 25,
  TransactGetItems: 100,
  TransactWriteItems: 100,
};
type Operation = keyof typeof maxItems;

const settings = {
  operation: choice<Operation>({
    default: "PutItem",
    words: Object.keys(maxItems) as Operation[],
    meaning: "The request to measure.",
    source,
  }),
  items: count({ default: 1, min: 1, meaning: "Items per request.", source }),
  itemBytes: count({ default: 370, min: 1, max: 409_600, meaning: "Size of an item.", source }),
  consistency: choice({
    default: "strong",
    words: ["strong", "eventual"],
    meaning: "The consistency of reads.",
    source,
  }),
  clientOverhead: duration({
    default: us(0),
    meaning: "Time that the client adds to each request.",
    source,
  }),
  clientOverheadPerMB: duration({
    default: us(0),
    meaning: "Time that the client adds for each MB of items.",
    source,
  }),
};
type Config = Values<typeof settings>;

/** Latencies in ms. `single` has those of GetItem or PutItem requests for the same items. */
interface Latencies {
  readonly measured: Float64Array;
  readonly single: Float64Array;
}

const isRead = (operation: Operation): boolean => operation.includes("Get");

/** The request has the ID `id`, and its items have the following IDs. */
function createRequest({ operation, items, itemBytes, consistency }: Config, id: number) {
  const puts = Array.from({ length: items }, (_, index) => createPut(id + 1 + index, itemBytes));
  const gets = puts.map(({ request }): Get => {
    return { kind: "get", request, table, key: `item-${request % storedItems}`, consistency };
  });
  const header = { request: id as RequestId, table, key: puts[0]!.key };
  const batch = { batch: header.request };
  const requests: Record<Operation, Request | Batch> = {
    GetItem: gets[0]!,
    PutItem: puts[0]!,
    BatchGetItem: {
      kind: "batch-get",
      ...header,
      requests: gets.map((each) => ({ ...each, ...batch })),
    },
    BatchWriteItem: {
      kind: "batch-write",
      ...header,
      requests: puts.map((each) => ({ ...each, ...batch })),
    },
    TransactGetItems: { kind: "transact-get", ...header, items: gets },
    TransactWriteItems: { kind: "transact-write", ...header, actions: puts },
  };
  return requests[operation];
}

const storedItems = 997;

function measureLatencies(config: Config, { samples, seed }: SampleOptions): Latencies {
  const { operation, items, itemBytes: bytes } = config;
  const single: Config = {
    ...config,
    operation: isRead(operation) ? "GetItem" : "PutItem",
    items: 1,
  };
  // The client pauses for 1 ms per 4 kB, which keeps the table far from its throughput limits.
  const wait = Math.min(
    maxWait,
    ms(10) + Math.ceil((items * Math.max(bytes, 1_000)) / 4),
  ) as Duration;
  const results = runSteps({
    seed,
    system: {
      tables: [
        {
          name: table,
          capacity: { mode: "provisioned", read: 40_000, write: 40_000 },
          partitions: 40,
        },
      ],
      transactions: true,
    },
    stored: Array.from({ length: storedItems }, (_, id) => ({
      table,
      key: `item-${id}`,
      value: id,
      bytes,
    })),
    // In a real Region, the leaders of one table rarely share a storage node.
    machinesPerZone: 14,
    count: 2 * samples,
    getStep: (index) =>
      index % 2 === 0
        ? { wait, request: createRequest(config, index * (items + 1)) }
        : { wait: ms(10), request: createRequest(single, index * (items + 1)) },
  });
  const select = (parity: number) =>
    Float64Array.from(
      results.filter((_, index) => index % 2 === parity),
      ({ latency }) => toMs(latency),
    );
  return { measured: select(0), single: select(1) };
}

function addClient(latencies: Float64Array, config: Config, items = config.items): Float64Array {
  const { clientOverhead, clientOverheadPerMB, itemBytes } = config;
  const overhead = toMs(clientOverhead) + (toMs(clientOverheadPerMB) * items * itemBytes) / 1e6;
  return latencies.map((latency) => latency + overhead);
}

export const dynamodbLatency: Model<typeof settings, Latencies> = {
  name: "dynamodb-latency",
  about: "one client's requests to an otherwise idle DynamoDB table with 40 partitions",
  usualSamples: 200,
  settings,
  measured: ["clientOverhead", "clientOverheadPerMB"],
  refuse: ({ operation, items }) =>
    items > maxItems[operation]
      ? `items is ${items}, but the limit of ${operation} is ${maxItems[operation]}`
      : undefined,
  run: measureLatencies,
  measures: {
    mean: {
      about: "mean latency",
      unit: "ms",
      of: ({ measured }, config) => estimateMean(addClient(measured, config)),
    },
    median: {
      about: "median latency",
      unit: "ms",
      of: ({ measured }, config) => estimateQuantile(addClient(measured, config), 0.5),
    },
    relativeToSingle: {
      about: "mean latency divided by that of GetItem or PutItem",
      unit: "",
      of({ measured, single }, config) {
        const baseline = average(addClient(single, config, 1));
        return estimateMean(addClient(measured, config).map((latency) => latency / baseline));
      },
    },
  },
};
