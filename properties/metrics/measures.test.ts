import test from "ava";
import { measuresOf } from "../../api/compat/measures.ts";
import { at, ms } from "../../sim/kernel/time.ts";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import { quantile } from "./quantile.ts";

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

const observed: Parameters<typeof measuresOf>[0] = {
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
const values = (measures: ReturnType<typeof measuresOf>): Record<string, number> =>
  Object.fromEntries(Object.entries(measures).map(([name, { value }]) => [name, value]));

test("metrics describe the client history in ms and exclude final reads", (t) => {
  const measures = measuresOf(observed);
  t.like(values(measures), {
    longestOutage: 20,
    outageBegins: 0.005,
    acknowledged: 2,
    lost: 1,
    elections: 2,
    electionsStarted: 0,
    writeAttempts: 5,
    writeOk: 2,
    writeRefused: 2,
    writeUnknown: 1,
    writeLatencyP50: 4,
    // Measured from the first attempt, which got no response, to the response to the second.
    writeLatencyMax: 29,
    writeAttemptLatencyMax: 8,
    strongReadAttempts: 1,
    strongReadLatencyP99: 1,
  });
  t.is(measures.longestOutage?.unit, "ms");
  t.false("eventualReadAttempts" in measures);
  t.false("staleShare" in measures);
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
    requestsRefused: 1,
    refusedTableReadKeyRangeThroughputExceeded: 1,
    requestsUnanswered: 1,
    unansweredTimeOut: 1,
    writeLatencyMax: 4,
    writeWaitServedOrNotP50: 4,
    writeWaitServedOrNotMax: 60,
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
