import { readFileSync } from "node:fs";
import test from "ava";
import { timesThatOf, within } from "../checks/figures/figures.ts";
import { estimateDifference } from "../study/distribution.ts";
import { measureText } from "./measure-text.ts";

const between = (lower: number, upper: number | null) => ({
  value: lower,
  lower,
  upper,
  unit: "s",
});

test("a limit holds if both bounds meet it, and fails if no value between them does", (t) => {
  for (const [upper, limit, verdict] of [
    [5, { atMost: 5 }, "holds"],
    [5, { atMost: 4 }, "unknown"],
    [5, { atMost: 1 }, "broken"],
    [5, { atLeast: 6 }, "broken"],
    [5, { atLeast: 3, atMost: 4 }, "unknown"],
    [null, { atLeast: 2 }, "holds"],
    [null, { atLeast: 6 }, "unknown"],
    [null, { atMost: 1e9 }, "unknown"],
  ] as const) {
    const finding = within("lag", limit, "", "").check({ lag: between(2, upper) }, new Map());
    t.is(finding.verdict, verdict, finding.reason);
  }
});

test("a ratio covers the bounds of both cases", (t) => {
  const earlier = new Map([["first", { lag: between(1, 2) }]]);
  const check = (atMost: number) =>
    timesThatOf("first", "lag", { atMost }, "", "").check({ lag: between(4, 6) }, earlier).verdict;
  t.deepEqual([1.9, 2, 5.9, 6].map(check), ["broken", "unknown", "unknown", "holds"]);
});

test("close bounds are printed as one number", (t) => {
  const texts = [11, 12, null].map((upper) => measureText(between(10, upper)).replace(/\s/g, " "));
  t.deepEqual(texts, ["10 s", "10 s to 12 s", "at least 10 s"]);
});

test("a study's difference covers the bounds of both points", (t) => {
  const toRuns = (lower: number, upper: number | null) => ({
    seeds: [1, 2],
    verdicts: [],
    tones: [],
    metrics: { lag: [lower, lower] },
    lowerBounds: { lag: [1, 2] },
    upperBounds: { lag: [upper, upper] },
  });
  t.deepEqual(estimateDifference(toRuns(5, 8), toRuns(1, 2), "lag"), { mean: 4, low: 3, high: 7 });
  t.true(estimateDifference(toRuns(5, 8), toRuns(1, null), "lag")!.isUncertain);
});

test("no definition in the manual exceeds 250 words", (t) => {
  const definitions = readFileSync("docs/metrics.md", "utf8");
  for (const section of definitions.split(/^#+ /m)) {
    const words = section.split(/\s+/).filter((word) => /\w/.test(word));
    t.true(words.length <= 250, `${section.split("\n")[0]} has ${words.length} words`);
  }
});
