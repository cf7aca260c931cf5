import test from "ava";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { noStaleReads } from "../../../properties/histories/no-stale-reads.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { runScenario } from "../run.ts";
import { holds } from "../scenario.ts";
import { siblingStore } from "./sibling-store.test-helper.ts";

/** So many clients that read a key, and then put one more than they found. */
function run(clients: number, mode: "fast" | "check" = "fast") {
  const scenario = {
    name: "siblings",
    question: "What do clients make of several values?",
    source: "tests",
    claims: [],
    topology: {
      zones: [{ name: "a", machines: 1, clients }],
      withinZone: constant(ms(1)),
      acrossZones: constant(ms(1)),
    },
    workload: closedLoop({
      mix: { increment: 1 },
      keys: uniformKeys({ keys: 1 }),
      think: constant(ms(5)),
    }),
    faults: [],
    duration: seconds(1),
    settle: seconds(1),
    seeds: { first: 1, count: 1 },
    cases: [
      {
        system: siblingStore(),
        expect: [holds(linearizable), holds(acknowledgedWritesSurvive), holds(noStaleReads)],
      },
    ],
  };
  const [recording] = runScenario(scenario, { seed: 1, changes: {}, mode, record: true }).recording
    .cases;
  const { properties, measures, fingerprint } = recording!.result;
  const verdicts = Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]));
  return { operations: recording!.operations, verdicts, measures, fingerprint };
}

test("one client gives back the context that it read, and so never meets two values", (t) => {
  const { operations, verdicts } = run(1);
  t.true(operations.length > 100);
  t.true(operations.every(({ siblings }) => siblings === undefined));
  t.is(verdicts.linearizable, "holds");
});

test("concurrent writes are read side by side: nothing is lost, and no register behaves so", (t) => {
  const { operations, verdicts } = run(3);
  const several = operations.filter(({ siblings }) => siblings !== undefined);
  t.true(several.length > 10);
  t.true(several.every(({ result, siblings }) => result === undefined && siblings!.length > 1));
  // Each has seen what it writes over: what is side by side never grows beyond the clients.
  t.true(several.every(({ siblings }) => siblings!.length <= 3));
  t.is(verdicts.linearizable, "broken");
  t.is(verdicts["acknowledged-writes-survive"], "holds");
});

test("what such a store does not have is absent: positions, units, and figures of either", (t) => {
  const { operations, measures, verdicts } = run(3);
  const answered = operations.filter(({ outcome }) => outcome === "ok");
  t.true(answered.every(({ version, units }) => version === undefined && units === undefined));
  t.deepEqual(
    Object.keys(measures).filter((name) => /unit|cost/i.test(name)),
    [],
  );
  t.not(verdicts["no-stale-reads"], "broken");
});

test("check mode handles the same events", (t) => {
  t.is(run(3, "check").fingerprint, run(3).fingerprint);
});
