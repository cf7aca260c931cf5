import test from "ava";
import { readSchedule } from "../../../../sim/faults/read-schedule.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import leaderCrash from "../../../catalog/generated/leader-crash.generated.ts";
import { runFile } from "../../../scenario-file/run-file.test-helper.ts";
import { cassandra } from "../../../systems/cassandra.ts";
import { dynamodb } from "../../../systems/dynamodb.ts";
import { runScenario } from "../../run.ts";
import type { Case, Scenario } from "../../scenario.ts";
import { prepare } from "./prepare.ts";

const build = (timeline: unknown[], system: Case["system"]): Scenario => ({
  ...leaderCrash,
  duration: seconds(8),
  faults: readSchedule(timeline),
  cases: [{ system, expect: [] }],
});

const resolve = (timeline: unknown[], system: Case["system"] = dynamodb({ firstLeader: "b" })) =>
  prepare(build(timeline, system), { seed: 1, changes: {} })[0]!.assembled.schedule as unknown as {
    machine: string;
    groups: string[][];
    until: number;
  }[];

test("a role names the machine that has it, also before the first election", (t) => {
  const faults = resolve([
    { at: 0, "slow-disk": "leader" },
    { at: "1s", pause: ["follower", "follower-2"], for: "10ms" },
    { at: "2s", isolate: "leader-zone", for: "10ms" },
    { at: "2.1s", partition: ["leader", "followers"], for: "10ms" },
  ]);
  t.deepEqual(
    faults.map(({ machine, groups }) => machine ?? groups),
    [
      "storage-b",
      "storage-a",
      "storage-c",
      [["b"], ["a", "c"]],
      [["storage-b"], ["storage-a", "storage-c"]],
    ],
  );
  t.is(faults[0]!.until, seconds(8));
});

test("a second crash of the leader hits the machine that took over in the real run", (t) => {
  const timeline = [
    { at: "1s", crash: "leader", for: "4s" },
    { at: "6s", crash: "leader" },
  ];
  const [first, second] = resolve(timeline);
  t.is(first!.machine, "storage-b");
  t.not(second!.machine, "storage-b");
  const { recording } = runScenario(
    { ...build(timeline, dynamodb({ firstLeader: "b" })), settle: seconds(4) },
    { seed: 1, mode: "fast", record: false },
  );
  t.is(recording.result.cases[0]!.measures.leaderTerms?.value, 3);
});

test("storage-a and storage-a-1 are the same machine in every system", (t) => {
  t.is(resolve([{ at: "1s", crash: "storage-a-1" }])[0]!.machine, "storage-a");
  t.is(resolve([{ at: "1s", crash: "storage-a" }], cassandra())[0]!.machine, "storage-a-1");
});

test("the leader of a leaderless system is its first running node", (t) => {
  t.is(resolve([{ at: "1s", crash: "leader" }], cassandra())[0]!.machine, "storage-a-1");
});

for (const [target, message] of [
  ["leeder", /unknown machine "leeder"; the nearest is "leader"/],
  ["follower-3", /"follower-3"; the number of followers is 2/],
  ["a", /refers to the zone "a"; expected a machine, or the fault "zone-outage"/],
] as const) {
  test(`rejects a crash of ${target}`, (t) => {
    t.throws(() => resolve([{ at: "1s", crash: target }]), { instanceOf: RangeError, message });
  });
}

const measureWithClientSkew = (system: Case["system"], by: string | undefined) =>
  runScenario(
    {
      ...build(by === undefined ? [] : [{ at: "500ms", "clock-offset": "clients-b", by }], system),
      duration: seconds(2),
      settle: seconds(1),
    },
    { seed: 1, mode: "fast", record: false },
  ).recording.result.cases[0]!.measures;

test("a wrong client clock does not change the workload", (t) => {
  const { requests } = measureWithClientSkew(dynamodb(), undefined);
  t.true(requests!.value > 100);
  t.deepEqual(measureWithClientSkew(dynamodb(), "30s").requests, requests);
});

test("a client clock that runs ahead hides later writes in Cassandra", (t) => {
  const system = cassandra({ clockError: seconds(0) });
  t.is(measureWithClientSkew(system, undefined).lost!.value, 0);
  t.true(measureWithClientSkew(system, "30s").lost!.value > 0);
});

test("a network fault on the drivers or on the clients delays requests and responses", async (t) => {
  for (const near of ["drivers", "clients-a"]) {
    const { result } = await runFile(`systems: [cassandra:QUORUM, mongodb]
topology: { zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }
workload: { rate: 5/s, writes: 1 }
faults: [{ at: 0, slow-link: 100ms, jitter: 0ms, between: [${near}, [storage-a, storage-b, storage-c]] }]
duration: 4s`);
    for (const { measures } of result.cases)
      t.is(Math.round(measures.writeLatencyP50!.value / 100), 2, near);
  }
});
