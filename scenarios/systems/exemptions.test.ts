import test from "ava";
import { getSystemChecks } from "../../properties/contracts/system-checks.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { clockJump } from "../../sim/faults/clock-jump.ts";
import { lostUnsyncedWrites } from "../../sim/faults/lost-unsynced-writes.ts";
import { type Duration, ms, seconds } from "../../sim/kernel/time.ts";
import type { BugCatalog, InjectedBug } from "../engine/bug-search/injected-bug.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { drawExemptRun, listStorageMachines } from "./exempting-faults.test-helper.ts";
import { databaseNames } from "./registry/databases.ts";

const listAlarms = ({ cases }: RunResult) =>
  cases[0]!.properties.filter(
    ({ verdict, expected }) => verdict === "broken" && expected === "holds",
  );

/** A bug that an invariant without an exemption catches cannot be hidden. */
function mayBeExcused({ caughtBy, reproduction }: InjectedBug): boolean {
  if (caughtBy.kind !== "invariant") return true;
  const { invariantExemptions = [] } = getSystemChecks(reproduction().cases[0]!.system);
  const name = caughtBy.name;
  return invariantExemptions.some(({ invariants }) => invariants.includes(name));
}

for (const database of databaseNames) {
  test(`${database} raises no alarm in 40 runs under faults outside its guarantees [slow]`, (t) => {
    for (let seed = 1; seed <= 40; seed += 1)
      t.deepEqual(
        listAlarms(simulate(drawExemptRun(database, seed), { seed })),
        [],
        `seed ${seed}`,
      );
  });

  test(`a harmless fault at the end of a run hides no bug of ${database} [slow]`, async (t) => {
    const bugs: BugCatalog = (await import(`../bugs/${database}/catalog.ts`)).default;
    const hidden: string[] = [];
    let caught = 0;
    // A sample keeps the test short.
    const exposed = bugs.filter(mayBeExcused);
    const sample = exposed.filter((_, index) => index % Math.ceil(exposed.length / 16) === 0);
    for (const { name: bug, reproduction } of sample) {
      const own = reproduction();
      // An expectation would fail even if an exemption applied.
      const scenario = { ...own, cases: [{ ...own.cases[0]!, expect: [] }] };
      const options = { seed: 1, bug, maxEvents: 40_000 };
      const alarms = listAlarms(simulate(scenario, options));
      if (alarms.length === 0) continue;
      caught += 1;
      const [from, until] = [(own.duration - ms(1)) as Duration, own.duration];
      const machine = listStorageMachines(scenario, 1)[0]!.name;
      const faults = [
        ...own.faults,
        lostUnsyncedWrites({ machine, confirmedToo: true, from, until }),
      ];
      // A clock jump can affect a later violation, and a lost write is dated by its acknowledgment.
      if (alarms.some(({ at = from, aspect }) => aspect !== "loss" && at < from - seconds(1)))
        faults.push(clockJump({ machine, by: seconds(1), from }));
      if (simulate({ ...scenario, faults }, options).verdict !== "broken") hidden.push(bug);
    }
    t.true(caught > 0);
    t.deepEqual(hidden, []);
  });
}

const earlierAlarms = [
  ["dynamodb", 2_006, "a leader with a slow clock may serve keys that a split has moved"],
  ["dynamodb", 2_017, "the final reads wait for a Region whose clock stepped back"],
  ["dynamodb", 3_008, "a group that lost two disks cannot publish its last changes"],
  ["dynamodb", 3_016, "a Region with a slow clock may serve strong reads past its lease"],
  ["relational", 3_014, "a lock server whose disk lost a flushed record may forget its grant"],
  ["relational", 3_042, "convergence waits for a delayed standby whose clock stepped back"],
] as const;

for (const [database, seed, title] of earlierAlarms)
  test(`${title} [slow]`, (t) =>
    t.deepEqual(listAlarms(simulate(drawExemptRun(database, seed), { seed })), []));
