import test from "ava";
import { watchActivity } from "../../sim/kernel/activity.ts";
import { runScenario } from "../engine/run.ts";
import { buildDescription } from "./build-scenario.ts";

/** Records the phases of the work, and how far its longest simulation went. */
function watch<Result>(work: () => Result) {
  const seen = { phases: new Set<string | undefined>(), virtualTime: 0, events: 0 };
  const stop = watchActivity({
    onActivity: (activity) => seen.phases.add(activity?.phase),
    onPosition(virtualTime, events) {
      seen.virtualTime = Math.max(seen.virtualTime, virtualTime);
      seen.events = Math.max(seen.events, events);
    },
  });
  try {
    return { result: work(), ...seen };
  } finally {
    stop();
  }
}

const options = { seed: 1, mode: "fast", record: false } as const;

for (const [crash, isProbed] of [
  [["leader", "follower-1"], false],
  ["followers", false],
  [["leader:key-1", "leader:key-2"], true],
] as const) {
  test(`a late crash of ${crash} is simulated only by the run, within its limit`, (t) => {
    const faults = [{ at: "10min", crash, for: "10s" }];
    const file = { systems: ["dynamodb"], workload: { rate: "1000/s" }, faults, duration: "11min" };
    const read = watch(() => buildDescription(file, {}));
    t.is(read.virtualTime, 0);
    const run = watch(() => runScenario(read.result, { ...options, maxEvents: 1_000 }));
    t.true(run.events > 500 && run.events <= 1_001);
    t.is(run.phases.has("choosing the placement"), isProbed);
    t.is(run.result.recording.result.source.includes("event limit is too low"), isProbed);
  });
}

test("the first run fixes the placement that a fault needs, and reports it once [slow]", (t) => {
  const file = {
    systems: ["dynamodb"],
    table: { partitions: 4 },
    workload: { rate: "10/s" },
    duration: "4s",
    faults: [
      { at: "1s", "torn-write": "leader:key-0" },
      { at: "2s", crash: "leader:key-4", for: "1s" },
    ],
  };
  const notes: string[] = [];
  const probed = buildDescription(file, { onNote: (note) => notes.push(note) });
  t.is(notes.length, 0);
  const fixed = buildDescription(
    { ...file, topology: { placement: "fixed", timerPhases: "fixed" } },
    {},
  );
  const [one, other] = [probed, fixed].map((each) => runScenario(each, options).recording.result);
  t.is(one!.fingerprint, other!.fingerprint);
  t.deepEqual(notes, [
    "faults: placement and timerPhases are fixed, or a fault would have no effect",
  ]);
  t.true(one!.source.endsWith(notes[0]!));
});

test("every phase of a run is reported, which does not change the result [slow]", (t) => {
  const faults = [
    { at: "1s", crash: "followers", for: "2s" },
    { at: "2s", pause: "leader", for: "2s" },
  ];
  const file = {
    systems: ["dynamodb-partition"],
    workload: { rate: "20/s" },
    faults,
    duration: "6s",
  };
  const run = () =>
    runScenario(buildDescription(file, {}), { ...options, record: true }).recording.result;
  const { result, phases } = watch(run);
  t.deepEqual(result, run());
  t.deepEqual([...phases].filter(Boolean), [
    "loading the initial items",
    "finding fault targets",
    "choosing the placement",
    "workload",
    "settling",
    "computing metrics",
    "checking the history",
    "testing causes",
    "recording",
    "replaying for the report",
  ]);
});
