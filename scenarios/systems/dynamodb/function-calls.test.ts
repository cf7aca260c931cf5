import test from "ava";
import { buildScenario, fleet, simulate } from "../../../api/index.ts";
import { planCapacity } from "../../capacity/plan/plan.ts";

function run(consumer: object, rest: object = {}, table: object = {}) {
  const consumers = [{ name: "mailer", kind: "archive", ...consumer }];
  const description = {
    systems: "dynamodb",
    table: { stream: true, consumers, ...table },
    workload: { rate: 20, writes: 1, keys: 50 },
    duration: "5s",
    ...rest,
  };
  const { verdict, cases } = simulate(buildScenario(description as never), { seed: 1 });
  const { metrics, facts } = cases[0]!;
  return { verdict, metrics: metrics!, facts: facts!, consumer: facts!.consumers![0]! };
}

const losesNothing = {
  holds: "stream-consumers-match-tables",
  metrics: { streamRecordsDiscarded: { max: 0 } },
};

function runOutage(via: string, end: number, options: object = {}) {
  return run(
    { via, function: { "fails-during": `5s..${end}s`, ...options } },
    { workload: { rate: 1, writes: 1, keys: 50 }, duration: `${end + 5}s`, expect: losesNothing },
  );
}

test("behind a bus, a record is discarded if an outage outlasts its three calls [slow]", (t) => {
  const { verdict, consumer } = runOutage("eventbridge", 305);
  t.is(verdict, "broken");
  // The records of the first 120 s have their last call, after 180 s, during the outage.
  t.true(Math.abs(consumer.discarded - 120) < 25, `${consumer.discarded}`);
});

for (const [via, end, options] of [
  ["sns", 170, {}],
  ["eventbridge", 305, { retries: 4 }],
  ["fifo", 305, {}],
  ["kinesis", 305, {}],
] as const)
  test(`an outage until ${end} s loses nothing behind ${via} with ${JSON.stringify(options)} [slow]`, (t) => {
    t.is(runOutage(via, end, options).verdict, "holds");
  });

test("behind a topic, a failing item delays no other [slow]", (t) => {
  const failing = { function: { "fails-on": "key-1" } };
  const { consumer, metrics } = run({ via: "sns", ...failing }, {}, { partitions: 1 });
  t.true(consumer.discarded > 0 && consumer.discarded < 10, `${consumer.discarded}`);
  t.true(consumer.processed > 80 && metrics.streamLagMax! < 1.5e6);
  t.true(run({ via: "fifo", ...failing }, {}, { partitions: 1 }).consumer.processed < 80);
});

test("behind a topic, calls overlap up to the function's concurrency [slow]", (t) => {
  const runSlow = (settings: object) =>
    run(
      { via: "sns", function: { batch: 1 } },
      {
        workload: { rate: 50, writes: 1, keys: 1_000 },
        settings: { consumerProcessingTime: "300ms", ...settings },
      },
    );
  const free = runSlow({});
  t.true(free.metrics.streamLagMax! < 1.5e6);
  t.true(free.metrics.streamFunctionCalls! >= free.consumer.processed);
  t.is(free.facts.overloads?.length ?? 0, 0);
  // Six calls at a time process 20 records per second, so 5 s of writes take 12.5 s.
  const limited = runSlow({ consumerMaxConcurrency: 6 });
  t.true(Math.abs(limited.metrics.streamLagMax! - 7.5e6) < 2e6, `${limited.metrics.streamLagMax}`);
  t.like(limited.facts.overloads![0], { kind: "consumer" });
  t.is(limited.consumer.discarded, 0);
});

test("behind a bus, a shard's children do not wait for its retries [slow]", (t) => {
  const rest = { settings: { streamShardLifetime: "2s" }, duration: "8s" };
  const { metrics, consumer } = run({ via: "sns", function: { "fails-on": "key-1" } }, rest);
  t.true(consumer.discarded > 0);
  t.true(metrics.streamLagMax! < 4e6, `${metrics.streamLagMax}`);
});

for (const option of ["batch=2", "window=1s", "parallel=2", "bisect", "partial"])
  test(`${option} is an error behind a bus`, (t) => {
    t.throws(() => run({ via: "eventbridge", function: option }), {
      message: new RegExp(`${option.split("=")[0]} does not apply behind eventbridge`),
    });
  });

test("a consumer in code has no batches behind a topic either", (t) => {
  const consumer = { name: "c", table: "t", zone: "a", kind: "archive", via: "sns", batch: 5 };
  t.throws(
    () =>
      fleet({
        tables: [{ name: "t", capacity: { read: 5, write: 5 } }],
        consumers: [consumer],
      } as never),
    {
      message: /consumer c: batch does not apply behind sns/,
    },
  );
});

for (const [sortKeys, keepsUp] of [
  ["random", true],
  ["time", true],
  ["2", false],
  [undefined, false],
] as const)
  test(`a plan and a run spread one partition key over the lanes by item: ${sortKeys} [slow]`, (t) => {
    const settings = { consumerProcessingTime: "100ms" };
    const load = { rate: "400/s", writes: "1", keys: "1", ...(sortKeys && { sortKeys }) };
    const options = "batch=10,parallel=10";
    const { stream } = planCapacity({
      load: { ...load, function: options },
      settings,
    });
    t.is(stream!.fallsBehindAt === undefined, keepsUp);
    const { metrics } = run(
      { function: options },
      { workload: load, settings, duration: "4s" },
      sortKeys && { sortKey: "sk" },
    );
    t.is(metrics.streamLagMax! < 2e6, keepsUp, `${metrics.streamLagMax}`);
  });

for (const [time, options, timesOut] of [
  ["10s", "timeout=6s", true],
  ["6s", "timeout=6s", false],
  ["20min", "batch=100", true],
] as const)
  test(`a plan with calls of ${time} and ${options} times out: ${timesOut}`, (t) => {
    const { stream } = planCapacity({
      load: { rate: "5/s", writes: "1", function: options, length: "1h" },
      settings: { consumerProcessingTime: time },
    });
    t.is(stream!.worstShard?.exceededTimeout !== undefined, timesOut);
    t.is(stream!.fallsBehindAt !== undefined, timesOut);
  });

test("a call that exceeds its timeout fails, and is retried like any other [slow]", (t) => {
  const rest = { settings: { consumerProcessingTime: "2s" }, expect: losesNothing };
  t.is(run({ function: { timeout: "2s" } }, rest).verdict, "holds");
  const blocked = run({ function: { timeout: "1s" } }, rest);
  t.like(blocked, { verdict: "broken", consumer: { processed: 0, discarded: 0 } });
  t.like(blocked.facts.overloads![0], { exceededTimeout: 1e6 });
  const { verdict, consumer } = run({ function: { timeout: "1s", retries: 1 } }, rest);
  t.is(verdict, "broken");
  t.true(consumer.processed === 0 && consumer.discarded > 80);
});
