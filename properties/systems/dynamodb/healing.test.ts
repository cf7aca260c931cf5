import test from "ava";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { holds, scenario } from "../../../scenarios/engine/scenario.ts";
import { fleet } from "../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { type Bug, bugs } from "../../../sim/systems/dynamodb/bugs.ts";
import { linearizable } from "../../checks/histories/linearizable.ts";
import { defineFinalCheck } from "../../contracts/property.ts";
import { logArchiveIsComplete } from "./finals/log-archive-is-complete.ts";
import { replicasConverge } from "./finals/replicas-converge.ts";

interface Trial {
  readonly bugs?: readonly Bug[];
  /** If true, the machine is paused and resumes with its state intact. Otherwise it crashes. */
  readonly paused?: boolean;
  /** The bytes in each partition in addition to its items. */
  readonly ballast?: number;
  /** Replicas are compared every 4 s. */
  readonly scrubbed?: boolean;
  /** The node is notified in advance, as for a software update, and is down for only 2 s. */
  readonly updated?: boolean;
}

/** In a software update, the node is drained at 3 s and restarts at 4 s. */
const update = {
  faults: [crash({ machine: "storage-a-1", from: seconds(4), until: seconds(6) })],
  updates: [{ node: "storage-a-1", at: seconds(3) }],
};

/**
 * Runs a trial in which a storage node is down from 3 s to 12 s. The log replicas of its groups
 * hold 50 MB.
 */
function runTrial(trial: Trial) {
  const { bugs: injectedBugs = [], paused = false, ballast = 0, scrubbed = false, updated } = trial;
  const marks = new Map<string, number>();
  const marked = defineFinalCheck({
    name: "marked",
    statement: "Takes the marks down.",
    source: "none: a test's own",
    check(_world, seen) {
      for (const [name, times] of seen) marks.set(name, times);
      return { verdict: "holds", checked: 1, reason: "taken down" };
    },
  });
  const away = { machine: "storage-a-1", from: seconds(3), until: seconds(12) };
  const zone = { machines: 3, clients: 2 };
  const one = scenario({
    name: "a-node-is-away",
    question: "Do the groups of a node that is away heal?",
    source: "ATC '22, §5.1",
    claims: [],
    topology: { zones: ["a", "b", "c"].map((name) => ({ name, ...zone })), ...region },
    workload: openLoop({
      arrivals: poisson({ perSecond: 150 }),
      mix: { put: 2, get: 1 },
      reads: "strong",
      keys: uniformKeys({ keys: 3_000 }),
      table: "orders",
    }),
    faults: updated === true ? update.faults : [paused ? pause(away) : crash(away)],
    duration: seconds(16),
    seeds: { first: 1, count: 1 },
    cases: [
      {
        system: fleet({
          tables: [
            { name: "orders", capacity: { mode: "on-demand" }, partitions: 1, bytes: ballast },
          ],
          logReplicaCopyBytes: 50_000_000,
          logArchiveInterval: ms(1_700),
          scrubInterval: seconds(scrubbed ? 4 : 86_400),
          updates: updated === true ? update.updates : [],
          bugs: injectedBugs,
        }),
        expect: [
          holds(linearizable),
          holds(replicasConverge),
          holds(logArchiveIsComplete),
          holds(marked),
        ],
      },
    ],
  });
  const run = runScenario(one, { seed: 1, mode: "fast", record: false });
  const { properties } = run.recording.result.cases[0]!;
  return { marks, broken: properties.filter(({ verdict }) => verdict === "broken") };
}

test("a group that loses a member heals, and the lost member is discarded when it returns [slow]", (t) => {
  const { marks, broken } = runTrial({ scrubbed: true });
  t.deepEqual(broken, []);
  for (const mark of ["log-replica-joined", "replica-healed", "replica-given-up"]) {
    t.true((marks.get(mark) ?? 0) > 0, mark);
  }
  t.true((marks.get("segment-agrees") ?? 0) > 0);
  t.true((marks.get("scrub-agrees") ?? 0) > 0);
});

test("rebuild time depends on size, so an 8 GB storage replica is not ready after a few seconds [slow]", (t) => {
  const { marks, broken } = runTrial({ ballast: 8_000_000_000 });
  t.deepEqual(broken, []);
  t.true((marks.get("log-replica-joined") ?? 0) > 0);
  t.is(marks.get("replica-healed"), undefined);
});

test("a node that is updated hands over leadership and keeps its replicas [slow]", (t) => {
  const { marks, broken } = runTrial({ updated: true });
  t.deepEqual(broken, []);
  t.true((marks.get("handed-over") ?? 0) > 0);
  t.is(marks.get("join-begun"), undefined);
  t.is(marks.get("leader-suspected"), undefined);
});

test("a scrub finds the divergent replica and rebuilds it from a snapshot [slow]", (t) => {
  const { marks } = runTrial({ bugs: ["follower-applies-wrong-value"], scrubbed: true });
  t.true((marks.get("scrub-mismatch") ?? 0) > 0);
  t.true((marks.get("replica-rebuilt") ?? 0) > 0);
  t.true((marks.get("copy-received") ?? 0) >= (marks.get("replica-rebuilt") ?? 0));
});

const trials: readonly (readonly [Bug, Trial])[] = [
  ["log-replica-counts-before-it-has-the-log", {}],
  ["removed-replica-still-counts", { paused: true }],
  ["two-changes-at-once", {}],
  ["copy-without-the-tail", { ballast: 100_000_000 }],
  ["follower-applies-wrong-value", {}],
  ["archive-without-checking", {}],
];

for (const [bug, trial] of trials) {
  test(`${bug} is caught by ${bugs[bug].caughtBy} [slow]`, (t) => {
    const { broken } = runTrial({ ...trial, bugs: [bug] });
    const names = broken.map(({ name }) => name);
    t.true(names.includes(bugs[bug].caughtBy), `broken: ${names.join(", ") || "nothing"}`);
  });
}
