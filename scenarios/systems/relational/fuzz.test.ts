import test from "ava";
import { crash } from "../../../sim/faults/crash.ts";
import { pause } from "../../../sim/faults/pause.ts";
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
import { relational } from "../relational.ts";
import { drawRelationalRun } from "./fuzz.ts";

test("100 generated relational database runs pass [slow]", (t) => {
  t.is(findFirstFailure(drawRelationalRun, 100), undefined);
});

for (const bug of [
  "reads-take-no-locks",
  "writes-over-changes",
  "half-a-commit-is-replayed",
  "names-a-lagging-standby",
]) {
  test(`generated relational database runs find ${bug} [slow]`, (t) => {
    t.like(findFirstFailure(drawRelationalRun, 40, { bug }), { verdict: "broken" });
  });
}

const workload = createWorkload({ put: 1, get: 1 }, {}, 40);
const quick = {
  leaderLockTtl: ms(300),
  leaderLockRenewalInterval: ms(100),
  healthCheckInterval: ms(100),
};

test("a job that keeps failing does not stop the clock", (t) => {
  const system = relational({
    synchronousStandbys: 1,
    lockService: "shared",
    freezeMaxAge: 5,
    transactionIdLimit: 10,
    jobs: [{ every: ms(500), adds: 1 }],
  });
  t.deepEqual(listFailures(runExplicit({ system, workload })), []);
});

for (const [engine, isolation, bug, isAllowed] of [
  ["mysql", "read-uncommitted", "reads-what-is-not-committed", true],
  ["mysql", "read-committed", "reads-what-is-not-committed", false],
  ["mysql", "repeatable-read", "a-snapshot-for-each-statement", false],
  ["mysql", "serializable", "reads-take-no-locks", false],
  ["postgresql", "read-committed", "locks-end-with-the-statement", false],
  ["postgresql", "repeatable-read", "writes-over-changes", false],
  ["postgresql", "serializable", "forgets-who-read-what", false],
] as const) {
  test(`${engine} at ${isolation} ${isAllowed ? "allows" : "forbids"} ${bug}`, (t) => {
    const transactions = { items: 2, writes: "update", isolation, think: [ms(1), ms(10)] } as const;
    const result = runExplicit({
      system: relational({ synchronousStandbys: 1, lockService: "shared", engine, bugs: [bug] }),
      workload: createWorkload({ transaction: 4, update: 1 }, { transactions }),
      duration: ms(1_000),
    });
    t.like(findCheck(result, "relational-responses-match-log"), {
      verdict: isAllowed ? "holds" : "broken",
    });
  });
}

test("relational database recovery is required after one wipe, but not after all disks are wiped", (t) => {
  const run = (zones: readonly string[]) =>
    runExplicit({
      system: relational({ synchronousStandbys: 1, lockService: "shared", ...quick }),
      workload,
      faults: zones.map((zone) => wipe({ machine: `storage-${zone}-1`, ...between(500, 700) })),
    });
  t.like(findCheck(run(["a"]), "recovers-after-healing"), { verdict: "holds" });
  t.deepEqual(listFailures(run(["a", "b", "c"])), []);
});

test("a primary that loses unflushed commits in a crash is not too far behind to take the lock", (t) => {
  for (const crashAt of [450, 500, 550, 600]) {
    const result = runExplicit({
      system: relational({
        synchronousStandbys: 1,
        lockService: "shared",
        ...quick,
        synchronousCommit: "off",
        maximumLagOnFailover: 100,
      }),
      workload: createWorkload({ put: 1 }, {}, 100),
      faults: [crash({ machine: "storage-a-1", ...between(crashAt, crashAt + 1) })],
      duration: ms(1_000),
    });
    t.like(findCheck(result, "recovers-after-healing"), { verdict: "holds" }, `${crashAt} ms`);
  }
});

test("a single server serves even if its lock expires during its promotion", (t) => {
  // One of these pauses begins between the flush of the vote and that of the first record.
  for (const from of [0.25, 0.5, 0.75, 1, 1.25, 1.5]) {
    const result = runExplicit({
      system: relational({ lockService: "shared", ...quick, synchronousStandbys: 0 }),
      topology: createTopology(1),
      workload,
      faults: [pause({ machine: "storage-a-1", ...between(from, 500) })],
      duration: ms(600),
    });
    t.like(findCheck(result, "recovers-after-healing"), { verdict: "holds" }, `${from} ms`);
  }
});

for (const lockService of ["shared", "dedicated"] as const) {
  test(`a power failure before the first flush loses no disk with a ${lockService} lock service`, (t) => {
    const lockMachines = lockService === "shared" ? [] : ["lock-a-1", "lock-b-1", "lock-c-1"];
    const result = runExplicit({
      system: relational({ synchronousStandbys: 1, ...quick, lockService, replicationMode: "on" }),
      workload,
      faults: ["storage-a-1", "storage-b-1", "storage-c-1", ...lockMachines].map((machine) =>
        crash({ machine, ...between(0, 100) }),
      ),
    });
    t.like(findCheck(result, "recovers-after-healing"), { verdict: "holds" });
  });
}

test("one of two servers that loses its disk before the first promotion supports no candidate", (t) => {
  const result = runExplicit({
    system: relational({ synchronousStandbys: 1, lockService: "shared", ...quick }),
    topology: createTopology(1, 1),
    workload,
    faults: [wipe({ machine: "storage-a-1", ...between(0, 100) })],
  });
  t.deepEqual(listFailures(result), []);
  t.like(findCheck(result, "relational-promotions-are-safe"), { verdict: "holds" });
  t.is(findCheck(result, "recovers-after-healing"), undefined);
});

test("a restart does not restore the initial /sync key to a member that has lost its disk", (t) => {
  // The primary replaces standby b with c. Only lock-a-1 and lock-b-1 store that change.
  const result = runExplicit({
    system: relational({
      synchronousStandbys: 1,
      ...quick,
      lockService: "dedicated",
      replicationMode: "on",
    }),
    workload,
    faults: [
      crash({ machine: "storage-b-1", ...between(200, 1_500) }),
      crash({ machine: "lock-c-1", ...between(200, 1_500) }),
      crash({ machine: "storage-a-1", ...between(1_200, 3_000) }),
      crash({ machine: "storage-c-1", ...between(1_200, 3_000) }),
      crash({ machine: "lock-a-1", ...between(1_200, 3_000) }),
      wipe({ machine: "lock-b-1", ...between(1_250, 1_300) }),
      crash({ machine: "lock-b-1", ...between(1_400, 1_450) }),
    ],
    duration: ms(3_500),
  });
  t.deepEqual(listFailures(result), []);
  t.like(findCheck(result, "acknowledged-writes-survive"), { verdict: "holds" });
});
