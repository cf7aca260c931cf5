/**
 * Tests system-specific consistency levels: how they are requested, rejected, and checked against
 * their guarantees.
 */

import test from "ava";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { underTest } from "../../../properties/contracts/system-checks.ts";
import type { Driver } from "../../../sim/client/driver.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { runScenario } from "../run.ts";
import { holds, type Scenario } from "../scenario.ts";
import { levelsDriver, levelsStore } from "./levels-store.test-helper.ts";

function run(
  reads: string,
  writeConsistency?: string,
  driver: Driver = levelsDriver,
  changes: Partial<Scenario> = {},
) {
  const scenario = {
    name: "levels",
    question: "Are requests judged by what their consistency promises?",
    source: "tests",
    claims: [],
    topology: {
      zones: [{ name: "a", machines: 1, clients: 3 }],
      withinZone: constant(ms(1)),
      acrossZones: constant(ms(1)),
    },
    workload: openLoop({
      arrivals: poisson({ perSecond: 200 }),
      writes: 0.5,
      reads,
      keys: uniformKeys({ keys: 2 }),
      ...(writeConsistency === undefined ? {} : { writeConsistency }),
    }),
    faults: [],
    duration: seconds(1),
    settle: seconds(1),
    seeds: { first: 1, count: 1 },
    cases: [
      {
        system: underTest(levelsStore(), { invariants: [] }, driver),
        expect: [holds(linearizable)],
      },
    ],
    ...changes,
  };
  const options = { seed: 1, mode: "fast", record: true } as const;
  const [recording] = runScenario(scenario, options).recording.cases;
  const { measures, verdict } = recording!.result;
  return { operations: recording!.operations, measures, verdict };
}

test("requests carry the level's name, and weak levels are checked against their own guarantees", (t) => {
  const quorum = run("QUORUM", "QUORUM");
  const asked = quorum.operations.filter(({ phase }) => phase === "load");
  t.true(asked.every(({ consistency }) => consistency === "QUORUM"));
  t.is(quorum.verdict, "holds");
  t.true(quorum.measures.strongReadAttemptsServed!.value > 50);
  const one = run("ONE");
  t.is(one.verdict, "unknown", "weak reads neither violate nor confirm linearizability");
  t.is(one.measures.strongReadAttemptsServed, undefined);
  t.true(one.measures.eventualReadAttemptsServed!.value > 50);
});

test("a weak write may become visible late without violating its guarantee", (t) => {
  t.is(run("QUORUM", "ONE").verdict, "holds");
  const boasting = { ...levelsDriver, writes: { ONE: "linearizable" } } as const;
  t.is(run("QUORUM", "ONE", boasting).verdict, "broken");
});

test("a weak read that is declared linearizable is detected", (t) => {
  const boasting = {
    ...levelsDriver,
    reads: { ...levelsDriver.reads, ONE: "linearizable" },
  } as const;
  t.is(run("ONE", "QUORUM", boasting).verdict, "broken");
});

test("an unsupported consistency level is rejected before the run, with a list of valid levels", (t) => {
  t.throws(() => run("QUORUN"), {
    instanceOf: RangeError,
    message:
      'levels-store does not support the read consistency level "QUORUN": expected one of strong, eventual, ONE, QUORUM; the nearest is QUORUM',
  });
  t.throws(() => run("ONE", "majority"), {
    message:
      /levels-store does not support the write consistency level "majority": expected one of ONE, QUORUM$/,
  });
  const { writes: _none, ...readsOnly } = levelsDriver;
  t.throws(() => run("ONE", "ONE", readsOnly), {
    message:
      'levels-store does not support the write consistency level "ONE": it has no levels to choose from',
  });
});

test("clients use the driver's retry policy unless the scenario overrides it", (t) => {
  const lost = (driver: Driver, attempts?: number): number =>
    Math.max(
      ...run("strong", undefined, driver, {
        faults: [crash({ machine: "store", from: ms(300), until: seconds(1) })],
        client: { timeout: ms(10), ...(attempts === undefined ? {} : { attempts }) },
      }).operations.map(({ attempt }) => attempt),
    );
  const eager = { retried: { "time-out": "transient" }, settings: { attempts: 7 } } as const;
  t.is(lost(levelsDriver), 3);
  t.is(lost({ ...levelsDriver, retries: eager }), 6);
  t.is(lost({ ...levelsDriver, retries: eager }, 2), 1);
  t.is(lost({ ...levelsDriver, retries: { retried: {} } }), 0);
});
