import test from "ava";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { noStaleReads } from "../../../properties/checks/histories/no-stale-reads.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { runScenario } from "../run.ts";
import { holds } from "../scenario.ts";
import { siblingStore } from "./sibling-store.test-helper.ts";

/** Runs clients that each read a key and write the value plus one. */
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
      reads: "strong",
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
  const [recording] = runScenario(scenario, { seed: 1, mode, record: true }).recording.cases;
  const { properties, measures, fingerprint } = recording!.result;
  const verdicts = Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]));
  return { operations: recording!.operations, verdicts, measures, fingerprint };
}

test("a single client passes back the context that it read and never sees siblings", (t) => {
  const { operations, verdicts } = run(1);
  t.true(operations.length > 100);
  t.true(operations.every(({ siblings }) => siblings === undefined));
  t.is(verdicts.linearizable, "holds");
});

test("concurrent writes are read as siblings, so nothing is lost but the history is not linearizable", (t) => {
  const { operations, verdicts } = run(3);
  const several = operations.filter(({ siblings }) => siblings !== undefined);
  t.true(several.length > 10);
  t.true(several.every(({ result, siblings }) => result === undefined && siblings!.length > 1));
  // Each write replaces the versions that its client read, so there are never more siblings than
  // clients.
  t.true(several.every(({ siblings }) => siblings!.length <= 3));
  t.is(verdicts.linearizable, "broken");
  t.is(verdicts["acknowledged-writes-survive"], "holds");
});

test("log positions, capacity units and their metrics are omitted for a store without them", (t) => {
  const { operations, measures, verdicts } = run(3);
  const answered = operations.filter(({ outcome }) => outcome === "ok");
  t.true(answered.every(({ version, units }) => version === undefined && units === undefined));
  t.deepEqual(
    Object.keys(measures).filter((name) => /unit|cost/i.test(name)),
    [],
  );
  t.not(verdicts["no-stale-reads"], "broken");
});

test("check mode processes the same events [slow]", (t) => {
  t.is(run(3, "check").fingerprint, run(3).fingerprint);
});
