import test from "ava";
import { explainEmptySearch, type SearchEvidence } from "./evidence.ts";

const name = "my-durability";
const evidence: SearchEvidence = {
  ...{ runs: 8, runsWithFaults: 8, faults: 8, requestsServed: 40 },
  ...{ writesAttempted: 35, writesAcknowledged: 35, writesReadBack: 0 },
  checks: [],
  skipped: [{ name, runs: 8, reason: "nothing to check" }],
};

test("a search whose final reads covered no write has not tested durability", (t) => {
  t.regex(explainEmptySearch(evidence, [name]) ?? "", /covered no acknowledged write/);
  t.is(explainEmptySearch({ ...evidence, checks: [{ name, runs: 1 }] }, [name]), undefined);
  t.is(explainEmptySearch(evidence, []), undefined);
});
