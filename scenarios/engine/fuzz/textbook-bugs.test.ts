/** The search finds the textbook bugs of the example Raft, which declares nothing about faults. */

import test from "ava";
import { underTest } from "../../../properties/contracts/system-checks.ts";
import { fuzz } from "../../property-tests/fuzz.ts";
import { CheckFailure } from "../testing/check-failure.ts";
import { loadRaftExample } from "../testing/raft-example.test-helper.ts";
import { simulate } from "../testing/simulate.ts";

const listSeeds = (first: number) => Array.from({ length: 600 }, (_, index) => first + index);

for (const bug of ["vote-not-persisted", "local-reads", "vote-by-log-length"]) {
  test(`${bug} is found within 600 runs without an invariant, from five first seeds [slow]`, async (t) => {
    const raft = await loadRaftExample(t);
    const unchecked = underTest(raft, { ...raft.checks, invariants: [] });
    for (const first of [1, 1_001, 2_001, 3_001, 4_001]) {
      const options = { bug, seeds: listSeeds(first), shrinkBudget: 0 };
      t.throws(() => fuzz(unchecked, options), { instanceOf: CheckFailure });
    }
  });
}

test("Figure 8 is found with the log invariants, and its shrunk run fails too [slow]", async (t) => {
  const raft = await loadRaftExample(t);
  const error = t.throws(() => fuzz(raft, { bug: "commit-earlier-terms", seeds: 600 }), {
    instanceOf: CheckFailure,
  });
  t.regex(error.message, /leader.completeness/i);
  t.is(simulate(error.shrunk, { seed: error.seed, settings: error.settings }).verdict, "broken");
});
