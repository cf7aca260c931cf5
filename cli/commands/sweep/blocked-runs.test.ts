import test from "ava";
import type { SeedLine } from "../../formats/seed-line.ts";
import { summarizeSweep } from "./summary.ts";

/** Summarizes a search whose first run is unknown because of the given check. */
function summarize(runs: number, property: string) {
  const evidence = {
    faults: 3,
    requestsServed: 1,
    writesAttempted: 1,
    writesAcknowledged: 1,
    writesReadBack: 1,
    checks: [],
    skipped: [],
  };
  const lines = Array.from(
    { length: runs },
    (_, index): SeedLine => ({
      scenario: "search",
      seed: index + 1,
      verdict: index === 0 ? "unknown" : "holds",
      configHash: "",
      fingerprint: "",
      events: 1,
      broken: [],
      unknown: index === 0 ? [{ case: "", property, reason: "", at: 0 }] : [],
      shown: [],
      idle: [],
      evidence,
    }),
  );
  return summarizeSweep(
    { scenarios: ["search"], seeds: { first: 1, last: runs }, manner: { changes: {} } },
    lines,
  );
}

test("one run in 100 that faults left unchecked is counted, and the search holds", (t) => {
  t.like(summarize(100, "system-checked"), {
    verdict: "holds",
    unknown: 1,
    sentence: "no check failed in any of 100 runs; faults left nothing to check in 1.",
  });
});

test("more unchecked runs, or a check that stopped early, make a search unknown", (t) => {
  t.is(summarize(99, "system-checked").verdict, "unknown");
  t.like(summarize(1_000, "linearizable"), {
    verdict: "unknown",
    sentence: "a check had an unknown result in 1 of 1,000 runs.",
  });
});
