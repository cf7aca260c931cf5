import test from "ava";
import { findFirstFailure } from "../../engine/fuzz/explicit-run.test-helper.ts";
import { fuzzScenario } from "../../engine/fuzz/fuzz-scenario.ts";
import { runScenario } from "../../engine/run.ts";
import { drawCassandraRun } from "./fuzz.ts";

test("generated Cassandra runs pass [slow]", (t) => {
  t.is(findFirstFailure(drawCassandraRun, 5), undefined);
});

test("100 generated Cassandra runs pass [slow]", (t) => {
  t.is(findFirstFailure(drawCassandraRun, 100), undefined);
});

for (const bug of ["hint-stamped-anew", "agreed-by-too-few", "increments-read-the-disk"]) {
  test(`fuzzing Cassandra finds ${bug} [slow]`, (t) => {
    t.like(findFirstFailure(drawCassandraRun, 40, { bug }), { verdict: "broken" });
  });
}

for (const [seed, situation] of [
  [9027, "one commit log sync releases two Paxos proposals"],
  [9038, "a late acknowledgment reaches a coordinator that restarted twice in quick succession"],
  [10225, "a write at level ANY has no replica left to wait for and no hint"],
] as const) {
  test(`no check fails when ${situation} [check]`, (t) => {
    const options = { seed, mode: "fast", record: false } as const;
    const { result } = runScenario(
      fuzzScenario("test", (random, transport) => drawCassandraRun(random, transport)),
      options,
    ).recording;
    t.is(result.verdict, "holds", result.sentence);
  });
}
