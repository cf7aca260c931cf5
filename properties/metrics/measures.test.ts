import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import { at, ms } from "../../sim/kernel/time.ts";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import type { Measures } from "../results/measure.ts";
import { computeDynamodbMetrics } from "../systems/dynamodb/measures.ts";
import {
  eventual,
  fromAttempts,
  get,
  healed,
  noLeader,
  numberAttempts,
  put,
  throttled,
  timedOut,
  toValues,
  version,
} from "./attempts.test-helper.ts";
import { measureRun, type Observed } from "./measures.ts";
import { quantile } from "./quantile.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

test("quantiles use the nearest rank", (t) => {
  const values = Array.from({ length: 100 }, (_, index) => index + 1);
  t.is(quantile(values, 0.5), 50);
  t.is(quantile(values, 0.95), 95);
  t.is(quantile(values, 0.99), 99);
  t.is(quantile(values, 1), 100);
  t.is(quantile(values, 0), 1);
  t.is(quantile([7], 0.5), 7);
  t.is(quantile([1, 2, 3], 0.5), 2);
  t.is(quantile([], 0.5), 0);
});

const { history } = readSample(`# a timed-out put that is tried again, and then lost
client-1  put k=1                  0..4    ok
client-1  put k=2                  5..25   info
client-1  put k=2                  26..34  ok
client-2  get k -> 2               35..36  ok
client-2  put k=3 if absent        37..38  fail
client-2  put k=4                  39..40  fail
audit     get k -> 1               90..91  ok`);

type DynamodbRun = Observed & Parameters<typeof computeDynamodbMetrics>[0];

const measuresOf = (run: DynamodbRun): Measures => ({
  ...measureRun(run).metrics,
  ...computeDynamodbMetrics(run),
});

const observed: DynamodbRun = {
  history: {
    operations: history.operations.map((operation) => ({
      ...operation,
      units: operation.outcome === "ok" ? 1.5 : 0,
      ...(operation.request === 3
        ? { attempt: 1, retryOf: history.operations[1]!.request }
        : undefined),
    })),
  },
  marks: new Map([["election-won", 2]]),
  traffic: { sent: 20, copied: 0, delivered: 17, dropped: 3, inFlight: 0 },
  loadEnds: at(ms(50)),
};

const throttle = {
  exception: "ThrottlingException",
  reason: "TableReadKeyRangeThroughputExceeded",
  resource: "t",
} as const;

/** Values without their units. */
const values = (measures: Measures): Record<string, number> =>
  Object.fromEntries(Object.entries(measures).map(([name, { value }]) => [name, value]));

test("metrics describe the client history in ms and exclude final reads", (t) => {
  const measures = measuresOf(observed);
  t.like(values(measures), {
    longestOutage: 20,
    longestOutageStart: 0.005,
    acknowledged: 2,
    lost: 1,
    elections: 2,
    electionsStarted: 0,
    writeAttempts: 5,
    writeAttemptsServed: 2,
    writeAttemptsRejected: 2,
    writeAttemptsIndeterminate: 1,
    writeLatencyP50: 4,
    // Measured from the first attempt, which got no response, to the response to the second.
    writeLatencyMax: 29,
    writeAttemptLatencyMax: 8,
    strongReadAttempts: 1,
    strongReadLatencyP99: 1,
  });
  t.is(measures.longestOutage?.unit, "ms");
  t.false("eventualReadAttempts" in measures);
  t.false("staleEventualReadShare" in measures);
});

test("a request is served if one of its attempts succeeds or fails its condition", (t) => {
  const { requests, requestsServed, retries } = values(measuresOf(observed));
  t.is(requests, 5);
  t.is(requestsServed, 4 / 5);
  t.is(retries, 1);
});

test("rejected and abandoned requests count toward waiting time, under the last attempt's reason", (t) => {
  const { history: asked } = readSample(`# one is served, one refused twice, one given up
client-1  put k=1  0..4    ok
client-1  put k=2  5..7    fail
client-1  put k=3  8..10   info
client-1  put k=2  50..65  fail`);
  const [, first] = asked.operations;
  const operations = asked.operations.map((operation, index) => ({
    ...operation,
    ...(operation.outcome === "fail" ? { error: "throttled" as const, throttle } : {}),
    ...(index === 3 ? { attempt: 1, retryOf: first!.request } : {}),
  }));
  const figures = values(measuresOf({ ...observed, history: { operations } }));
  t.like(figures, {
    requests: 3,
    requestsServed: 1 / 3,
    writesServed: 1 / 3,
    requestsRejected: 1,
    rejectedWithTableReadKeyRangeThroughputExceeded: 1,
    requestsWithUnknownOutcome: 1,
    failedWithTimeout: 1,
    writeLatencyMax: 4,
    writeLatencyWithFailuresP50: 4,
    writeLatencyWithFailuresMax: 60,
    writeAttemptLatencyMax: 4,
  });
});

test("latency is reported before, during and after faults, by when the request was pending", (t) => {
  const { history: asked } = readSample(`# the second waits into the fault
client-1  put k=1  0..4    ok
client-2  put k=2  8..18   ok
client-1  put k=3  20..22  ok
client-1  put k=4  40..41  ok`);
  const faults = [{ from: at(ms(10)), until: at(ms(20)) }];
  const figures = values(measuresOf({ ...observed, history: asked, faults }));
  t.like(figures, {
    writeLatencyBeforeFaultsP99: 4,
    writeLatencyDuringFaultsP50: 2,
    writeLatencyDuringFaultsP99: 10,
    writeLatencyAfterFaultsP99: 1,
  });
  t.false("strongReadLatencyDuringFaultsP99" in figures);
  t.false("writeLatencyDuringFaultsP99" in values(measuresOf({ ...observed, history: asked })));
});

test("cost is reported as units by kind and as messages per successful operation", (t) => {
  t.like(values(measuresOf(observed)), {
    readUnits: 1.5,
    writeUnits: 3,
    messagesPerOperation: 6.67,
    messagesDropped: 3,
  });
});

test("an empty history has no outage and no cost", (t) => {
  const empty = measuresOf({ ...observed, history: { operations: [] } });
  t.like(values(empty), { longestOutage: 0, acknowledged: 0, messagesPerOperation: 0 });
  t.false("requests" in empty);
});

test("a tenant's admitted rate is relative to the time in which it sent requests", (t) => {
  const operations = history.operations.map((each) => ({ ...each, tenant: "shop" }));
  const of = (more: object) =>
    values(measuresOf({ ...observed, history: { operations }, ...more }))["shop.admittedPerSecond"];
  const half = new Map([["shop", observed.loadEnds / 2]]);
  t.is(of({ spans: half }), 2 * of({})!);
});

test("throttled attempts are counted by reason and by tenant, and omitted if there are none", (t) => {
  const operations = history.operations.map((operation, index) => ({
    ...operation,
    tenant: index < 3 ? "shop" : "bank",
    ...(operation.outcome === "fail" ? { error: "throttled" as const, throttle } : {}),
  }));
  const figures = values(measuresOf({ ...observed, history: { operations } }));
  t.like(figures, {
    throttled: 2,
    throttledShare: 2 / 6,
    throttledTableReadKeyRangeThroughputExceeded: 2,
    "shop.throttled": 0,
    "bank.throttled": 2,
    "shop.attempts": 3,
    "shop.admittedPerSecond": 40,
    "shop.writeLatencyP99": 8,
    "bank.readLatencyMax": 1,
  });
  t.false("throttled" in measuresOf(observed));
  t.false(Object.keys(measuresOf(observed)).some((name) => name.includes(".")));
});

const measureAttempts = (attempts: Operation[], rest: Partial<Observed> = {}) =>
  measureRun({
    history: { operations: numberAttempts(attempts) },
    traffic: { sent: 20, copied: 0, delivered: 17, dropped: 3, inFlight: 0 },
    loadEnds: at(ms(500)),
    ...rest,
  });
const transaction = (kind: string, ...kinds: string[]) => ({
  kind,
  parts: kinds.map((each, index) => ({ kind: each, key: `k${index}`, item: { key: `k${index}` } })),
});
const transfer = transaction("transact-write", "put", "update", "condition-check");

testRule(
  "each kind of request in a workload of 500 ms has its own metrics",
  fromAttempts((attempts) => measureAttempts(attempts).metrics),
  [
    [
      [get(0, 2), get(0, 5, eventual)],
      like({
        strongReadLatencyMax: 2,
        eventualReadLatencyMax: 5,
        readLatencyMax: 5,
        acknowledged: 0,
        putsPerSecond: undefined,
        transactionsPerSecond: undefined,
        transactionAttemptsFailed: undefined,
        requestsNotSent: undefined,
        lostDeletes: undefined,
        missedByFinalReads: undefined,
      }),
    ],
    [
      [
        put(0, 1),
        put(1, 2, { kind: "delete" }),
        put(2, 3, healed),
        put(3, 4, noLeader),
        put(4, 5, timedOut),
        put(5, 6, timedOut),
      ],
      like({
        acknowledged: 3,
        putsPerSecond: 2,
        writeAttempts: 6,
        writeAttemptsServed: 2,
        writeAttemptsRejected: 1,
        writeAttemptsIndeterminate: 3,
      }),
    ],
    [
      [put(1, 10, transfer, throttled), put(10, 13, transfer), put(495, 500, transfer)],
      like({
        acknowledged: 4,
        transactionsPerSecond: 2,
        transactionAttemptsFailed: 1,
        transactionDurationMax: 9,
        writeLatencyMax: 5,
        transactWriteLatencyMax: 5,
      }),
    ],
    [[put(0, 1), put(1, 4, transfer)], like({ writeLatencyMax: 1, transactWriteLatencyMax: 3 })],
    [
      [put(1, 4, transfer, healed), put(2, 3, transfer)],
      like({ transactionDurationMax: [3, 3, null] }),
    ],
    [
      [put(1, 4, transaction("transaction", "get"))],
      like({ acknowledged: 0, transactionsPerSecond: 2, transactWriteLatencyMax: undefined }),
    ],
    [[get(0, 1, transaction("transact-get", "get"))], like({ transactionsPerSecond: undefined })],
    [[get(0, 1, { kind: "scan" })], like({ scanPages: 1, itemsPerScan: 0 })],
    [
      [put(0, 1, { item: { table: "orders", key: "k" } }), put(500, 501)],
      like({ writesOfferedPerSecond: 4 }),
    ],
    [
      [
        put(0, 1, version(1)),
        put(2, 3, { kind: "delete", version: 2 }),
        get(600, 601, version(1), { phase: "audit" }),
      ],
      like({ lost: 1, lostDeletes: 1 }),
    ],
  ],
);

const staleRead = [put(0, 1, version(1)), put(2, 3, version(2)), get(4, 5, eventual, version(1))];

testRule(
  "traffic, staleness and unsent requests come from the caller if it has them",
  (rest: Partial<Observed>) => {
    const { metrics, facts } = measureAttempts(staleRead, rest);
    return { ...toValues(metrics), facts };
  },
  [
    [
      {},
      like({
        messagesPerOperation: 6.67,
        bytesPerOperation: undefined,
        staleEventualReadShare: 1,
        eventualReadYourWritesViolations: 1,
      }),
    ],
    [
      { workloadTraffic: { sent: 10, bytes: 600 } },
      like({ messagesPerOperation: 3.33, bytesPerOperation: 200, messagesDropped: 3 }),
    ],
    [
      { staleness: {} },
      like({ staleEventualReadShare: undefined, eventualReadYourWritesViolations: undefined }),
    ],
    [
      { unsent: { notSent: 7 } },
      like({ requestsNotSent: 7, facts: { requests: { total: 3, notSent: 7 } } }),
    ],
    [{ loadEnds: at(ms(0)) }, like({ putsPerSecond: undefined })],
  ],
);

testRule(
  "read metrics have every percentile, and leave out the final reads",
  fromAttempts((attempts) => measureAttempts(attempts).metrics),
  [
    [
      Array.from({ length: 100 }, (_, index) => get(0, index + 1)),
      like({ readLatencyP50: 50, readLatencyP95: 95, readLatencyP99: 99, readLatencyMax: 100 }),
    ],
    [
      [...staleRead, get(600, 601, eventual, version(2), { phase: "audit" })],
      like({ staleEventualReadShare: 1 }),
    ],
  ],
);

test("a run in one Region reports no overwritten updates", (t) => {
  t.false("overwrittenUpdates" in measureAttempts(staleRead).metrics);
});
