import test from "ava";
import * as fc from "fast-check";
import type { ScenarioDescription, TimelineEntry } from "quorate";
import {
  buildScenario,
  CheckFailure,
  defineHistoryCheck,
  everyScenarioHolds,
  simulate,
} from "quorate";

type Scenarios = fc.Arbitrary<ScenarioDescription>;

const runs = 10;

const holds = test.macro((t, scenarios: Scenarios) => {
  everyScenarioHolds(scenarios, { runs, title: t.title });
  t.pass();
});

/** Unlike `test.failing`, this needs a counterexample. An invalid draw does not satisfy it. */
const isFalse = test.macro((t, scenarios: Scenarios) => {
  const find = () => everyScenarioHolds(scenarios, { runs, title: t.title });
  t.log(t.throws(find, { instanceOf: CheckFailure }).message);
});

const time = (max: number) => fc.nat(max).map((count) => `${count}ms`);

/** Adds up to three of these faults. They start within 3 s, last up to 3 s, and may overlap. */
const withFaults = (fixed: ScenarioDescription, kinds: Omit<TimelineEntry, "at">[]): Scenarios => {
  const fault = fc
    .tuple(time(3_000), fc.constantFrom(...kinds), time(3_000))
    .map(([at, kind, length]) => ({ at, ...kind, for: length }));
  return fc.array(fault, { maxLength: 3 }).map((faults) => ({ ...fixed, faults }));
};

// Leader election

const failovers = (maxOutage: string) =>
  withFaults({ systems: "dynamodb", expect: { maxOutage } }, [
    { crash: "leader" },
    { pause: "leader" },
  ]);

test("writes resume within 12 s", holds, failovers("12s"));
test("false: writes resume within 1 s", isFalse, failovers("1s"));

// Quorum writes

const quorums = (systems: string) =>
  withFaults({ systems, duration: "8s", expect: { metrics: { writesServed: { min: "95%" } } } }, [
    { restart: "storage-a" },
    { kill: "storage-a" },
  ]);

test("QUORUM writes need only two replicas", holds, quorums("cassandra:QUORUM"));
test("false: ALL writes need only two replicas", isFalse, quorums("cassandra:ALL"));

// Network partitions

const partitions = (systems: string) =>
  withFaults({ systems, workload: { keys: 3 }, expect: { holds: "no-stale-reads" } }, [
    { isolate: "a" },
    { isolate: "b" },
    { isolate: "leader" },
  ]);

test("strong reads are never stale", holds, partitions("dynamodb:strong"));
test("false: eventual reads are never stale", isFalse, partitions("dynamodb:eventual"));

// GSI lag

const indexed = {
  systems: "dynamodb",
  table: { indexes: [{ partitionKey: "state" }] },
  workload: { rate: "20/s", requests: "put", items: 0 },
};
const gsiLag = (max: string) =>
  withFaults({ ...indexed, expect: { metrics: { indexLagMax: { max } } } }, [
    { isolate: "index-leader" },
    { crash: "index-leader" },
  ]);

test("a GSI lags by at most 15 s", holds, gsiLag("15s"));
test("false: a GSI lags by at most 1 s", isFalse, gsiLag("1s"));

// Hot-partition throttling

const hotKey = (expect: ScenarioDescription["expect"]) =>
  fc.integer({ min: 10, max: 100 }).chain((rate) => {
    const workload = { rate, writes: 1, keys: 1, itemBytes: "50KB" };
    return withFaults({ systems: "dynamodb", table: { wcu: 10_000 }, workload, expect }, [
      { pause: "follower" },
    ]);
  });

// A partition serves 1,000 WCU, and up to twice as much in its first second.
const partitionLimit = { metrics: { writeUnitsPerSecond: { max: 1_200 } } };
test("a key gets at most 1,200 WCU", holds, hotKey(partitionLimit));
test("false: 10,000 WCU serve a hot key", isFalse, hotKey({ metrics: { throttled: { max: 0 } } }));

// Change data capture

const copies = (idempotent: boolean) =>
  fc.constantFrom("kinesis", "eventbridge", "sns", "fifo").chain((via) =>
    withFaults(
      {
        systems: "dynamodb",
        table: {
          stream: true,
          consumers: [{ name: "lake", kind: "copy", via, function: { idempotent } }],
        },
        workload: { rate: "50/s", writes: 1, keys: 5 },
        duration: "6s",
        expect: { holds: "stream-consumers-match-tables" },
      },
      [{ crash: "lake" }, { crash: "leader" }],
    ),
  );

test("an idempotent copy matches its table", holds, copies(true));
test("false: every copy matches its table", isFalse, copies(false));

// A check of your own

const noInventedValues = defineHistoryCheck({
  name: "no-invented-values",
  statement: "A read returns only a value that a client has tried to write to that key.",
  source: "example",
  check({ operations }) {
    const reads = operations.filter(({ kind, result }) => kind === "get" && result !== undefined);
    const invented = reads.find(
      (read) => !operations.some((it) => it.key === read.key && it.argument === read.result),
    );
    return invented
      ? { verdict: "broken", checked: reads.length, reason: `a read returned ${invented.result}` }
      : { verdict: "holds", checked: reads.length, reason: "every value had been written" };
  },
});

test("even an eventual read invents no value", (t) => {
  const scenarios = withFaults({ systems: "dynamodb:eventual" }, [{ crash: "leader" }]);
  const checks = [noInventedValues];
  everyScenarioHolds(scenarios, { runs, checks, title: t.title });
  t.pass();
});

// Determinism

test("a seed replays exactly", (t) => {
  const faults = [{ at: "1s", crash: "leader" }];
  const run = (seed: number) =>
    simulate(buildScenario({ systems: "dynamodb", faults, duration: "5s", seed })).fingerprint;
  t.is(run(7), run(7));
  t.not(run(7), run(8));
});
