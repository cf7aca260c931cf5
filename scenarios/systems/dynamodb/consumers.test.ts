import test from "ava";
import * as fc from "fast-check";
import { buildScenario, CheckFailure, everyScenarioHolds, simulate } from "../../../api/index.ts";
import { planCapacity } from "../../capacity/plan/plan.ts";

function run(consumers: object[], rest: object = {}) {
  const description = {
    systems: "dynamodb",
    table: { stream: true, partitions: 1, consumers },
    workload: { rate: 40, writes: 1, keys: "hot:0.1:20", hotKey: "key-bad" },
    duration: "3s",
    ...rest,
  };
  const { verdict, cases } = simulate(buildScenario(description as never), { seed: 1 });
  const { metrics, facts, properties } = cases[0]!;
  const find = (name: RegExp) => properties.find((it) => name.test(it.name))!;
  return { verdict, metrics: metrics!, consumers: facts!.consumers!, find };
}

const matches = { expect: { holds: "stream-consumers-match-tables" } };

/** The rate, the function, the time of a call in ms, and the records per second that it sustains. */
const loads = [
  [12, "batch=1", 50, 20],
  [30, "batch=1", 50, 20],
  [70, "batch=1", 10, 100],
  [130, "batch=1", 10, 100],
  [35, "batch=10", 200, 50],
  [70, "batch=10", 200, 50],
  [30, "batch=10", 250, 40],
  [55, "batch=10", 250, 40],
  [60, "batch=25,window=1s", 300, 83],
  [110, "batch=25,window=1s", 300, 83],
  [70, "batch=100", 1_000, 100],
  [140, "batch=100", 1_000, 100],
  [8, "batch=3,window=2s", 260, 11.5],
  [17, "batch=3,window=2s", 260, 11.5],
  [25, "batch=2,parallel=2", 100, 40],
  [55, "batch=2,parallel=2", 100, 40],
  [45, "batch=5,parallel=4", 250, 80],
  [110, "batch=5,parallel=4", 250, 80],
  [50, "batch=1,parallel=10", 100, 100],
  [140, "batch=1,parallel=10", 100, 100],
] as const;

for (const [rate, options, time, supply] of loads)
  test(`a plan and a run agree with arithmetic: ${rate}/s, ${options}, ${time} ms [slow]`, (t) => {
    const changes = { consumerProcessingTime: `${time}ms` };
    const load = {
      rate: `${rate}/s`,
      writes: "1",
      keys: "1000",
      wcu: "500",
      function: options,
    };
    const { stream } = planCapacity({ load, settings: changes });
    t.is(stream!.fallsBehindAt !== undefined, rate > supply);
    const { metrics } = run([{ name: "a", kind: "archive", function: options }], {
      workload: { rate, writes: 1, keys: 1_000 },
      settings: changes,
      duration: "40s",
    });
    // An overload of 30% leaves 12 s of work after 40 s.
    t.is(metrics.streamLagMax! > 7e6, rate > supply, `${metrics.streamLagMax}`);
  });

test("a failed call has run the records before the failing one", (t) => {
  const failing = { retries: 2, "fails-on": "key-bad" };
  const { consumers, metrics } = run([
    { name: "safe", kind: "aggregate", function: failing },
    { name: "unsafe", kind: "aggregate", function: { ...failing, idempotent: false } },
  ]);
  const [safe, unsafe] = consumers;
  t.true(safe!.redelivered > 0 && safe!.appliedTwice === 0);
  t.true(unsafe!.redelivered > 0 && unsafe!.appliedTwice === unsafe!.redelivered);
  t.is(metrics.streamRecordsRedelivered, safe!.redelivered + unsafe!.redelivered);
  t.is(unsafe!.processed + unsafe!.discarded, safe!.processed + safe!.discarded);
  const released = run([
    { name: "unsafe", kind: "aggregate", bug: "apply-first", function: failing },
  ]);
  t.true(released.metrics.streamRecordsAppliedTwice! > 0);
});

test("a run waits for the last discard, or leaves the count open", (t) => {
  const runFailing = (retries: number) =>
    run([{ name: "a", kind: "archive", function: { retries, "fails-on": "key-bad", batch: 1 } }], {
      expect: { metrics: { streamRecordsDiscarded: { max: 3 } } },
    });
  const { verdict, metrics, consumers } = runFailing(2);
  t.deepEqual([verdict, metrics.streamBacklogAtEnd], ["broken", 0]);
  t.true(consumers[0]!.discarded > 3);
  const { verdict: open, reason } = runFailing(1_000).find(/at most 3/);
  t.is(open, "unknown");
  t.regex(reason, /raise ending.settle/);
});

const planStream = (load: object, time = "1s", table?: object) =>
  planCapacity({
    table: table as never,
    load: { writes: "1", keys: "1", ...load },
    settings: { consumerProcessingTime: time },
  }).stream!;

test("a plan's longest wait is that of a spike's last record", (t) => {
  // The spike leaves 180,000 records, and 100 are processed per second.
  const rate = "50/s:30min,400/s:10min,50/s:80min";
  const { maxAge, fallsBehindAt } = planStream({ rate, function: "batch=100" });
  t.true(Math.abs(maxAge / 1e6 - 1_800) < 10, `${maxAge}`);
  t.is(fallsBehindAt, undefined);
  // From the time when 30,000 records wait, the 300 excess records per second grow too old.
  const limited = planStream({ rate, function: "batch=100,max-age=5min" });
  t.like(limited, { maxAge: 300e6, fallsBehindAt: 1_800e6, catchesUp: true });
  t.true(Math.abs(limited.discarded! - 150_000) < 1_000, `${limited.discarded}`);
});

test("a plan gives a consumer only the records that pass its filter", (t) => {
  const fallsBehind = (only: string) =>
    planStream({ rate: "300/s", function: `only=${only}` }).fallsBehindAt;
  t.deepEqual(["insert", "modify", "remove"].map(fallsBehind), [undefined, 0, undefined]);
  t.deepEqual(["insert+modify", "insert+remove"].map(fallsBehind), [0, undefined]);
});

test("a plan's longest wait includes the time that a batch takes to fill", (t) => {
  const getWait = (batch: number) =>
    planStream({ rate: "4/s", length: "1h", function: `batch=${batch},window=300s` }).maxAge;
  t.deepEqual([101, 5_000].map(getWait), [25e6, 300e6]);
});

test("a plan names the consumer that falls behind", (t) => {
  const consumers = [{ name: "fast" }, { name: "slow", batch: 10 }];
  const table = { stream: "new-image", consumers };
  t.is(planStream({ rate: "50/s", length: "1h" }, "1s", table).consumer, "slow");
});

test("a partial response repeats no record before the failing one", (t) => {
  const options = { retries: 2, "fails-on": "key-bad", partial: true, idempotent: false };
  t.is(run([{ name: "a", kind: "aggregate", function: options }]).consumers[0]!.appliedTwice, 0);
});

test("an outage of the destination discards records only at a limit [slow]", (t) => {
  const runDown = (options: object) =>
    run([{ name: "a", kind: "archive", function: { "fails-during": "1s..70s", ...options } }], {
      ...matches,
      workload: { rate: 2, writes: 1 },
      duration: "75s",
    });
  t.like(runDown({}), { verdict: "holds", consumers: [{ discarded: 0 }] });
  for (const limit of [{ retries: 3 }, { "max-age": "60s" }]) {
    const { verdict, consumers, find } = runDown(limit);
    t.is(verdict, "broken");
    t.regex(find(/consumers/).reason, RegExp(`after discarding ${consumers[0]!.discarded},`));
  }
});

test("three readers are throttled but all catch up, and a bus counts as one reader [slow]", (t) => {
  const create = (via: string) =>
    ["a1", "a2", "a3"].map((name) => ({ name, kind: "archive", via }));
  const { verdict, metrics } = run(create("direct"), matches);
  t.is(verdict, "holds");
  t.true(metrics.streamReadsThrottled! > 0);
  for (const via of ["sns", "kinesis"]) t.is(run(create(via)).metrics.streamReadsThrottled, 0);
});

test("order behind Kinesis is not guaranteed, and fails when records are reordered", (t) => {
  const expect = { metrics: { streamRecordsOutOfOrder: { max: 0 } } };
  const consumers = [{ name: "a1", kind: "copy", via: "kinesis" }];
  const check = (rest = {}) => run(consumers, { expect, ...rest }).find(/at most 0/);
  t.like(check(), {
    verdict: "broken",
    notGuaranteed: "Kinesis can reorder the changes of an item",
  });
  const { verdict, notGuaranteed } = check({ settings: { kinesisKeepsOrder: "on" } });
  t.deepEqual([verdict, notGuaranteed], ["holds", undefined]);
});

test("a slow consumer that is not idempotent catches up before it is compared", (t) => {
  const consumers = [{ name: "a1", kind: "aggregate", function: { batch: 1, idempotent: false } }];
  const settings = { consumerProcessingTime: "200ms" };
  t.is(run(consumers, { ...matches, settings }).verdict, "holds");
});

test("a wrong copy is reported without an expectation", (t) => {
  const consumers = [{ name: "a1", kind: "copy", via: "kinesis", function: { idempotent: false } }];
  const wrong = run(consumers);
  t.regex(wrong.consumers[0]!.mismatch!, /^\d+ of \d+ items wrong/);
  t.is(wrong.metrics.streamConsumersWrong, 1);
  t.is(run(consumers, { settings: { kinesisKeepsOrder: "on" } }).metrics.streamConsumersWrong, 0);
});

const copies = (routes: readonly string[], idempotent: boolean) =>
  fc
    .record({
      via: fc.constantFrom(...routes),
      parallel: fc.constantFrom(1, 3),
      faults: fc.array(
        fc
          .tuple(
            fc.nat(1_500),
            fc.constantFrom<object>(
              ...["lake", "leader", "stream-servers"].map((crash) => ({ crash })),
              { kill: "lake" },
              { pause: "lake" },
              { isolate: "a" },
              { "packet-loss": 0.1 },
            ),
            fc.integer({ min: 50, max: 1_500 }),
          )
          .map(([at, kind, length]) => ({ at: `${at}ms`, ...kind, for: `${length}ms` })),
        { maxLength: 3 },
      ),
    })
    .map(({ via, parallel, faults }) => ({
      systems: "dynamodb",
      table: {
        stream: true,
        partitions: 1,
        consumers: [
          {
            name: "lake",
            kind: "copy",
            via,
            function: { idempotent, ...(via !== "eventbridge" && via !== "sns" && { parallel }) },
          },
        ],
      },
      workload: { rate: 60, requests: "put=4,delete=1", keys: 4 },
      duration: "3s",
      faults,
      ...matches,
    })) as never;

test("an idempotent copy matches its table under random faults and routes [slow]", (t) => {
  const routes = ["direct", "kinesis", "eventbridge", "sns", "fifo"];
  t.notThrows(() => everyScenarioHolds(copies(routes, true), { seed: 1, runs: 30 }));
});

test("any copy matches its table behind a FIFO topic [slow]", (t) => {
  t.notThrows(() => everyScenarioHolds(copies(["fifo"], false), { seed: 1, runs: 20 }));
});

for (const via of ["kinesis", "eventbridge", "sns"])
  test(`a copy that is not idempotent has a wrong value behind ${via}`, (t) => {
    const find = () => everyScenarioHolds(copies([via], false), { seed: 1, runs: 30 });
    const { message } = t.throws(find, { instanceOf: CheckFailure });
    t.regex(message, /consumer lake has \d of 4 items wrong/);
    t.notRegex(message, /^ +- (\{ )?at:/m, "the shrunk file needs no fault");
  });
