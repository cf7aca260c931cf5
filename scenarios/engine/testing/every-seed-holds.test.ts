import test from "ava";
import { outageAtMost } from "../../../properties/checks/histories/outage-at-most.ts";
import { replicasConverge } from "../../../properties/systems/dynamodb/finals/replicas-converge.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { breaks, holds, reached, type Scenario, scenario } from "../scenario.ts";
import { CheckFailure } from "./check-failure.ts";
import { everySeedHolds } from "./every-seed-holds.ts";
import { simulate } from "./simulate.ts";

/** One second of workload without faults. */
const brief: Scenario = {
  ...leaderCrash,
  faults: [],
  duration: seconds(1),
  settle: seconds(1),
  cases: [{ system: dynamodb(), expect: [holds(replicasConverge)] }],
};

test("the results of all seeds are returned if every check passes", (t) => {
  t.deepEqual(
    everySeedHolds(brief, { seeds: 2 }).map(({ seed, verdict }) => [seed, verdict]),
    [
      [1, "holds"],
      [2, "holds"],
    ],
  );
});

test("a failed check is reported with its minimal run and replay instructions", (t) => {
  const changes = { bug: "ack-before-quorum" };
  const error = t.throws(() => everySeedHolds(brief, { seeds: [3], settings: changes }), {
    instanceOf: CheckFailure,
  });
  const [first, size, ...more] = error.message.split("\n");
  t.regex(first!, /^acknowledged-is-durable fails on seed 3 of leader-crash: storage-\w ack/);
  t.regex(
    size!,
    /^Shrunk to \d requests? and 0 faults in a workload of \d+\sms \(from \d+ requests? and 0 faults in 1\ss\):/,
  );
  t.regex(more[0]!, /^ {2}[\d.]+ s {2}client-\w-\d r\d+ \w+ key-\d+/);
  t.deepEqual(more.slice(-2), [
    'replay: everySeedHolds(scenario, { seeds: [3], bug: "ack-before-quorum" })',
    "replay: npx quorate run leader-crash --seed 3 --set bug=ack-before-quorum (built-in scenarios only)",
  ]);
  const again = simulate(error.shrunk, { seed: error.seed, settings: error.settings });
  t.is(again.verdict, "broken");
  t.true(again.events < error.result.events / 2);
  t.is(simulate(error.shrunk, { seed: error.seed }).verdict === "broken", false, "without the bug");
});

test("a check of something that never happened does not pass", (t) => {
  const idle = {
    ...brief,
    cases: [{ system: dynamodb(), expect: [reached("nothing-of-the-kind")] }],
  };
  t.throws(() => everySeedHolds(idle, { seeds: 1 }), {
    message:
      /^The result of reached nothing-of-the-kind is unknown on seed 1 of leader-crash \(dynamodb\): /,
  });
});

test("a control run that fails on no seed fails the test", (t) => {
  const calm = breaks(outageAtMost(seconds(30)), "nothing is wrong here");
  const error =
    /^outage at most 30000 ms .dynamodb. of leader-crash was expected to fail on one of 2 seeds, and did not\.$/;
  const scenario = { ...brief, cases: [{ system: dynamodb(), expect: [calm] }] };
  t.throws(() => everySeedHolds(scenario, { seeds: 2 }), { message: error });
});

test("an empty list of seeds is rejected", (t) => {
  t.throws(() => everySeedHolds(brief, { seeds: [] }), {
    message: "expected at least one seed for leader-crash, got 0",
  });
});

test("under random faults the history is still checked", (t) => {
  const [result] = everySeedHolds(brief, { seeds: 1, randomFaults: 5 });
  t.true(result!.cases[0]!.properties.some(({ kind }) => kind === "history"));
  t.true(ms(1) < result!.virtualTime);
});

test("a scenario without faults or seeds runs from seed 1", (t) => {
  const { faults: _faults, seeds: _seeds, ...required } = brief;
  const results = everySeedHolds(scenario(required), { seeds: 2 });
  t.deepEqual(
    results.map(({ seed }) => seed),
    [1, 2],
  );
});
