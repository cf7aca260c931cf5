import { isDeepStrictEqual } from "node:util";
import test from "ava";
import { listFaultTargets } from "../../../../sim/faults/unknown-targets.ts";
import { cassandra } from "../../../systems/cassandra.ts";
import { dynamodb } from "../../../systems/dynamodb.ts";
import { mongodb } from "../../../systems/mongodb.ts";
import { planRun, runScenario } from "../../run.ts";
import type { Scenario } from "../../scenario.ts";
import { onSystem, onTable } from "../fault-timeline.test-helper.ts";
import { resultOnly, runCase } from "../run-case.ts";
import { computeConfigHash } from "./config-hash.ts";
import type { RoleResolution } from "./fault-roles.ts";
import { prepare } from "./prepare.ts";

const options = { seed: 3, mode: "fast", record: true, testsCauses: false } as const;

const needsProbe = (source: Scenario): boolean =>
  planRun(source, options).cases[0]!.assembled.lateTargets === undefined;

const indexes = [
  { name: "by-state", kind: "global", partitionKey: "state", projection: "all" },
] as const;

const duringElection = [
  { at: "1s", crash: "leader", for: "2s" },
  { at: "1100ms", isolate: "follower", for: "1s" },
  { at: "4s", pause: "leader", for: "500ms" },
];

const sources = {
  "a partition": () => onSystem(duringElection, dynamodb()),
  "a table": () =>
    onTable([{ at: "2s", restart: "index-leader" }, ...duringElection.slice(1)], { indexes }),
  MongoDB: () => onSystem(duringElection, mongodb()),
  Cassandra: () => onSystem(duringElection, cassandra({ writeConsistency: "QUORUM" })),
  "two successive leaders": () =>
    onSystem([duringElection[0]!, { at: "4s", crash: "leader", for: "500ms" }], dynamodb()),
  "a partition before its first election": () =>
    onSystem([{ at: "0s", isolate: "leader-zone", for: "1s" }], dynamodb(), 2),
};

for (const [name, createSource] of Object.entries(sources)) {
  test(`roles give the same run with and without a probe, on ${name} [slow]`, (t) => {
    const source = createSource();
    t.false(needsProbe(source));
    const { recording, traces } = runScenario(source, options);
    const cases = prepare(source, { ...options, changes: {} });
    t.is(recording.result.configHash, computeConfigHash(source, cases));
    const { chosen, name: caseName, assembled } = cases[0]!;
    const probed = runCase(chosen, caseName, assembled, { ...resultOnly, ...options });
    t.deepEqual(traces[0]!.labels, probed.trace!.labels);
    const { inputs: _, result, ...rest } = recording.cases[0]!;
    // A case gets its sentence only when the run's cases are combined.
    const late = { ...rest, result: { ...result, sentence: "" } };
    t.deepEqual(late.result, probed.recording.result);
    // ava compares such large values very slowly.
    t.true(isDeepStrictEqual(late, probed.recording));
  });
}

test("a run that stops before its fault still names a machine", (t) => {
  const source = onSystem([{ at: "4s", crash: "leader" }], dynamodb());
  const plan = planRun(source, { ...options, record: false, maxEvents: 300 });
  for (const steps = plan.start(0); !steps.next(new Map()).done;);
  t.regex((plan.cases[0]!.assembled.schedule[0] as { machine: string }).machine, /^storage-/);
});

test("a probe is used if a role decides how many faults there are", (t) => {
  const crash = (target: string) => ({ at: "1s", crash: target });
  for (const timeline of [
    [crash("followers")],
    [crash("leader"), { at: "2s", restart: "storage-a" }],
  ])
    t.true(needsProbe(onSystem(timeline, dynamodb())), JSON.stringify(timeline));
});

test("validation takes the machines that have the roles at the start", (t) => {
  const listTargets = (first: object, roles?: RoleResolution) => {
    const source = onSystem([first, { at: "4500ms", pause: "leader", for: "100ms" }], dynamodb());
    const { schedule } = prepare(source, { ...options, changes: {}, ...(roles && { roles }) })[0]!
      .assembled;
    return schedule.flatMap(listFaultTargets);
  };
  const shortCrash = { at: "500ms", crash: "leader", for: "3500ms" };
  const [initial, successor] = listTargets(shortCrash);
  t.not(initial, successor);
  t.deepEqual(listTargets(shortCrash, "initial"), [initial, initial]);
});

test("equal faults have separate trace labels", (t) => {
  const pause = (at: string) => ({ at, pause: "leader", for: "10ms" });
  const source = onSystem([pause("1s"), pause("1500ms")], dynamodb(), 2);
  const { labels } = runScenario(source, options).traces[0]!;
  t.is(labels.filter((label) => label.startsWith("pause storage-")).length, 2);
});

test("a role that gives the same machine twice has the fingerprint of that machine's name", (t) => {
  const run = (target: string) => {
    const timeline = ["1s", "1500ms"].map((at) => ({ at, pause: target, for: "10ms" }));
    return runScenario(onSystem(timeline, dynamodb(), 2), { ...options, record: false });
  };
  const { fingerprint, cases } = run("leader").recording.result;
  t.is(run(cases[0]!.faults[0]!.about).recording.result.fingerprint, fingerprint);
});
