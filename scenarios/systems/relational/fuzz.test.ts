import test from "ava";
import { wipe } from "../../../sim/faults/wipe.ts";
import { ms } from "../../../sim/kernel/time.ts";
import {
  between,
  createWorkload,
  findCheck,
  findFirstFailure,
  listFailures,
  runExplicit,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { relational } from "../relational.ts";
import { drawRelationalRun } from "./fuzz.ts";

test("generated relational database runs pass", (t) => {
  t.is(findFirstFailure(drawRelationalRun, 4), undefined);
});

test("100 generated relational database runs pass [long]", (t) => {
  t.is(findFirstFailure(drawRelationalRun, 100), undefined);
});

for (const bug of ["reads-take-no-locks", "writes-over-changes", "half-a-commit-is-replayed"]) {
  test(`generated relational database runs find ${bug}`, (t) => {
    t.like(findFirstFailure(drawRelationalRun, 40, { bug }), { verdict: "broken" });
  });
}

const workload = createWorkload({ put: 1, get: 1 }, {}, 40);
const quick = { lockLasts: ms(300), renewEvery: ms(100), checkEvery: ms(100) };

test("a job that keeps failing does not stop the clock", (t) => {
  const system = relational({
    freezeAfter: 5,
    transactionNumbers: 10,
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
      system: relational({ engine, bugs: [bug] }),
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
      system: relational(quick),
      workload,
      faults: zones.map((zone) => wipe({ machine: `storage-${zone}-1`, ...between(500, 700) })),
    });
  t.like(findCheck(run(["a"]), "recovers-after-healing"), { verdict: "holds" });
  t.deepEqual(listFailures(run(["a", "b", "c"])), []);
});
