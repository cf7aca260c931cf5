import test from "ava";
import { like, testRule } from "../metrics/rule-table.test-helper.ts";
import type { RunEvidence } from "../results/run-result.ts";
import type { SeedEvidence } from "../results/study-result.ts";
import { allowed, check, fromCases, linearizable, stale } from "./cases.test-helper.ts";
import {
  describeCaveats,
  describeRunEvidence,
  describeSearchEvidence,
  EvidenceTotals,
  explainEmptySearch,
  hasOnlyFailedWrites,
  type SearchEvidence,
  seedEvidence,
} from "./evidence.ts";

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

testRule(
  "a search with faults must acknowledge and read back a write",
  (rest: Partial<SearchEvidence>) => explainEmptySearch({ ...evidence, ...rest }, [name, "other"]),
  [
    [{ runsWithFaults: 0 }, undefined],
    [{ writesAttempted: 1, writesAcknowledged: 0 }, "no write was acknowledged in 8 runs."],
    [{ writesAttempted: 0, writesAcknowledged: 0 }, undefined],
    [{ writesReadBack: 1 }, undefined],
    [{ writesAcknowledged: 1, checks: [{ name, runs: 1 }] }, /covered no acknowledged write/],
  ],
);

const counts = {
  faults: 1,
  requestsServed: 5,
  writesAttempted: 4,
  writesAcknowledged: 3,
  writesReadBack: 2,
  skipped: [],
};
const doubled = {
  faults: 2,
  requestsServed: 10,
  writesAttempted: 8,
  writesAcknowledged: 6,
  writesReadBack: 4,
};
const skip = (name: string, reason = "idle") => ({ name, reason });

testRule(
  "only faults or skipped final reads let a run pass with failed writes alone",
  (rest: Partial<RunEvidence>) =>
    hasOnlyFailedWrites({ ...counts, writesAcknowledged: 0, ...rest }),
  [
    [{ writesAttempted: 1 }, true],
    [{ writesAttempted: 0 }, false],
    [{ writesAcknowledged: 1 }, false],
    [{ faults: 0 }, false],
    [{ faults: 0, skipped: [skip("x"), { ...skip("y"), needsAudit: true }] }, true],
  ],
);

const skipping = {
  result: { evidence: { ...counts, skipped: [skip("z")] } },
  checks: [check("x"), check("y", { verdict: "unknown" })],
};

testRule("a seed sums its cases and lists each check once", fromCases(seedEvidence), [
  [[skipping, skipping], { ...doubled, checks: ["x"], skipped: [skip("z")] }],
  [
    [{ result: { evidence: { ...counts, unchecked: [{ ...skip("z"), label: "Z" }] } } }],
    like({ unchecked: [{ label: "Z" }] }),
  ],
]);

const weak = { notGuaranteed: "r is 1" };
const fresh = { ...stale(0), notGuaranteed: { freshness: "r is 1" } };
const noneSeen = "none seen, but not guaranteed, because r is 1";

testRule(
  "a result that is late or not guaranteed has one caveat",
  fromCases((cases) =>
    seedEvidence(cases).caveats?.map(({ name, reason }) => `${name}: ${reason}`),
  ),
  [
    [[{ checks: [check("x", weak)] }, {}], [`x (A): ${noneSeen}`]],
    [[{ checks: [check("x", { ...weak, kind: "invariant" })] }], undefined],
    [[{ checks: [check("x", { ...allowed, kind: "invariant" })] }], ["x: allowed, because w is 1"]],
    [[{ checks: [check("x", { lateBy: 2e6 })] }], ["x: held 2 s later than estimated"]],
    [[fresh], [`consistency violations: ${noneSeen}`]],
    [[{ ...fresh, checks: [check("x", weak)] }], [`x: ${noneSeen}`]],
    [[{ ...fresh, ...stale(0.1) }], undefined],
    [[{ ...fresh, ...linearizable }], undefined],
  ],
);

testRule(
  "totals count runs and keep the most frequent reason",
  (seeds: Partial<SeedEvidence>[]) => {
    const totals = new EvidenceTotals();
    for (const seed of seeds) totals.add({ ...counts, checks: [], ...seed });
    return totals.summarize();
  },
  [
    [
      [{ checks: ["y"], faults: 0 }, { checks: ["y", "x"] }],
      {
        ...doubled,
        faults: 1,
        runs: 2,
        runsWithFaults: 1,
        checks: [
          { name: "x", runs: 1 },
          { name: "y", runs: 2 },
        ],
        skipped: [],
      },
    ],
    [
      ["busy", "idle", "idle", "late"].map((reason) => ({ skipped: [skip("x", reason)] })),
      like({ skipped: [{ name: "x", runs: 4, reason: "most often because idle" }] }),
    ],
    [
      ["late", "busy"].map((reason) => ({ caveats: [skip("x", reason)] })),
      like({ caveats: [{ name: "x", runs: 2, reason: "most often: busy" }] }),
    ],
    [[{ skipped: [skip("x")] }], like({ skipped: [{ reason: "idle" }] })],
  ],
);

testRule("a run's skipped checks are grouped by reason", describeRunEvidence, [
  [{ ...counts, writesAttempted: 0 }, [["faults", "1 injected"]]],
  [
    { ...counts, skipped: [skip("x"), skip("y", "late"), skip("z")] },
    [
      ["faults", "1 injected"],
      ["writes", "3 acknowledged, 2 of them covered by final reads"],
      ["skipped", "x, z: idle"],
      ["", "y: late"],
    ],
  ],
]);

const inRuns = (name: string, runs: number, reason = "idle") => ({ name, runs, reason });

testRule(
  "a search separates checks that were sometimes skipped from those that never ran",
  (rest: Partial<SearchEvidence>) =>
    describeSearchEvidence({ ...evidence, writesAttempted: 0, skipped: [], ...rest })
      .map((line) => line.join(": "))
      .join("\n"),
  [
    [{ faults: 9, runsWithFaults: 5 }, "faults: 9 injected, in 5 of 8 runs\nchecked: nothing"],
    [
      { checks: [inRuns("x", 8), inRuns("y", 5)], skipped: [inRuns("y", 3), inRuns("z", 8)] },
      /checked: x, y \(5 runs\)\nskipped: y \(3 runs\): idle\nnever checked: z: idle$/,
    ],
    [{ checks: Array(60).fill(inRuns("x", 8)) }, /: (x, ){59}x$/],
    [{ checks: Array(62).fill(inRuns("x", 8)) }, /: (x, ){59}x and 2 more$/],
  ],
);

testRule(
  "the last line of caveats names those that do not fit",
  (maxLines: number) =>
    describeCaveats(
      { ...evidence, caveats: [inRuns("x", 8), inRuns("y", 2, "late"), inRuns("z", 8, "busy")] },
      maxLines,
    ).map(([, text]) => text),
  [
    [3, ["x: idle", "y (2 runs): late", "z: busy"]],
    [2, ["x: idle", "y (2 runs), z: --verbose says why"]],
  ],
);

test("checks are sorted by name, and left out if a table lists them", (t) => {
  const totals = new EvidenceTotals();
  totals.add({ ...counts, checks: ["y", "z", "x"] });
  const lines = describeSearchEvidence(totals.summarize());
  t.deepEqual(lines.at(-1), ["checked", "x, y, z"]);
  t.deepEqual(describeSearchEvidence(totals.summarize(), false), lines.slice(0, -1));
});
