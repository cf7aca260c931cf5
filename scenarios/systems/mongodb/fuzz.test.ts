import test from "ava";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { clockDrift } from "../../../sim/faults/clock-drift.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { restart } from "../../../sim/faults/restart.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import { ms } from "../../../sim/kernel/time.ts";
import {
  between,
  createTopology,
  createWorkload,
  findCheck,
  findFirstFailure,
  listFailures,
  runExplicit,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { fuzzScenario } from "../../engine/fuzz/fuzz-scenario.ts";
import { runScenario } from "../../engine/run.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { mongodb } from "../mongodb.ts";
import { drawMongodbRun } from "./fuzz.ts";

test("generated MongoDB runs pass [slow]", (t) => {
  t.is(findFirstFailure(drawMongodbRun, 4), undefined);
});

test("100 generated MongoDB runs pass [slow]", (t) => {
  t.is(findFirstFailure(drawMongodbRun, 100), undefined);
});

for (const bug of [
  "documents-survive-rollback",
  "sessions-do-not-wait",
  "transactions-overwrite-what-is-newer",
]) {
  test(`generated MongoDB runs find ${bug} [slow]`, (t) => {
    t.like(findFirstFailure(drawMongodbRun, 60, { bug }), { verdict: "broken" });
  });
}

const workload = createWorkload({ put: 1, get: 1 }, {}, 40);
const quick = {
  electionTimeout: ms(300),
  memberHeartbeatInterval: ms(100),
  heartbeatTimeout: ms(300),
};

test("migrations that begin in the same balancer round lose no documents", (t) => {
  const result = runExplicit({
    system: mongodb({
      shards: 4,
      membersPerShard: 1,
      initiallyPopulatedShards: 2,
      rangeSize: 1_000,
      balancerInterval: ms(500),
    }),
    topology: createTopology(2, 1, 1),
    workload: createWorkload({ put: 2, get: 1 }, { keys: uniformKeys({ keys: 60 }) }),
  });
  t.deepEqual(listFailures(result), []);
  t.true(findCheck(result, "mongodb-migrations-are-complete")!.checked > 2);
});

test("a planned step-down happens once, even if the successor's clock is slow", (t) => {
  const result = runExplicit({
    system: mongodb({ ...quick, stepDownAt: ms(1_000) }),
    topology: createTopology(1, 1),
    workload,
    faults: [clockDrift({ machine: "storage-b-1", partsPerMillion: -100_000, ...between(0, 900) })],
  });
  t.deepEqual(listFailures(result), []);
});

test("durability of w:1 is checked unless a failover happens", (t) => {
  const check = (machine: string) =>
    findCheck(
      runExplicit({
        system: mongodb({ ...quick, writeConcern: "w:1" }),
        workload,
        faults: [crash({ machine, ...between(500, 1_500) })],
      }),
      "acknowledged-writes-survive",
    );
  t.like(check("storage-b-1"), { verdict: "holds" });
  t.is(check("storage-a-1"), undefined);
});

test("MongoDB recovery is required after one wipe, but not after all disks are wiped", (t) => {
  const run = (zones: readonly string[]) =>
    runExplicit({
      system: mongodb(quick),
      workload,
      faults: zones.map((zone) => wipe({ machine: `storage-${zone}-1`, ...between(500, 700) })),
    });
  t.like(findCheck(run(["a"]), "recovers-after-healing"), { verdict: "holds" });
  t.deepEqual(listFailures(run(["a", "b", "c"])), []);
});

test("a run waits for a member that is still shutting down [slow]", (t) => {
  const check = (shutdownTimeout: number) =>
    findCheck(
      runExplicit({
        system: mongodb({ ...quick, shutdownTimeout: ms(shutdownTimeout) }),
        workload,
        faults: [restart({ machine: "storage-a-1", ...between(500, 700) })],
      }),
      "mongodb-members-converge",
    );
  t.like(check(100), { verdict: "holds" });
  t.like(check(15_000), { verdict: "holds" });
});

test("a read preference that no member can meet is not a failure to recover", (t) => {
  const system = mongodb({ ...quick, strongReadLevel: "majority", readPreference: "secondary" });
  t.deepEqual(listFailures(runExplicit({ system, workload, topology: createTopology(1) })), []);
});

test("a member resyncs if the others have lost entries before its commit point", (t) => {
  const result = runExplicit({
    system: mongodb({ ...quick, majorityJournaled: false, journalCommitInterval: ms(500) }),
    workload,
    faults: [
      networkPartition({ groups: [["a"], ["b", "c"]], ...between(900, 1_900) }),
      crash({ machine: "storage-b-1", ...between(900, 950) }),
      crash({ machine: "storage-c-1", ...between(900, 950) }),
    ],
  });
  t.deepEqual(listFailures(result), []);
  t.like(findCheck(result, "mongodb-members-converge"), { verdict: "holds" });
});

const withoutVariations = fuzzScenario("mongodb", (random, transport) =>
  drawMongodbRun(random, transport),
);

test("members that are still applying a migration have converged, even if the oplog is short [slow]", (t) => {
  const { cases } = simulate(withoutVariations, { seed: 2672 });
  t.like(
    cases[0]!.properties.find(({ name }) => name === "mongodb-members-converge"),
    { verdict: "holds" },
  );
});

test("a deposed primary may apply a write that another shard has applied [slow]", (t) => {
  const options = { seed: 9217, mode: "fast", record: false } as const;
  const { result } = runScenario(withoutVariations, options).recording;
  t.is(result.verdict, "holds", result.sentence);
});

test("an idle primary stays primary if the election timeout is as short as the heartbeat interval", (t) => {
  const system = mongodb({ ...quick, memberHeartbeatInterval: ms(200), electionTimeout: ms(200) });
  const result = runExplicit({ system, workload });
  t.deepEqual(listFailures(result), []);
  t.is(result.measures.elections?.value, 1);
});

test("a power failure before the first flush loses no member's disk", (t) => {
  const result = runExplicit({
    system: mongodb(quick),
    workload,
    faults: ["a", "b", "c"].map((zone) =>
      crash({ machine: `storage-${zone}-1`, ...between(0, 100) }),
    ),
  });
  t.deepEqual(listFailures(result), []);
  t.like(findCheck(result, "recovers-after-healing"), { verdict: "holds" });
});
