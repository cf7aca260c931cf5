import test from "ava";
import { memoryIo } from "../../cli/memory-io.test-helper.ts";
import { renderScorecardText } from "../../cli/terminal/scorecard-text.ts";
import { createPaint } from "../../cli/terminal/terminal.ts";
import { createRunScorecard } from "../../properties/outcome/run-scorecard.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { sampleDrift } from "../test/sample/recording.ts";
import { listCaseNotes } from "./case-notes.ts";

const io = memoryIo({ directory: "/" });
const paint = createPaint(io.out, io);

/**
 * Creates a result with the named cases. Each case's "refusals" metric is the length of its name.
 */
function createResult(names: readonly string[], figures: readonly string[]): RunResult {
  const { result } = sampleDrift("holds");
  const cases = names.map((name) => ({
    ...result.cases[0]!,
    name,
    verdict: "holds" as const,
    properties: [],
    facts: {
      requests: { total: 10, served: 10, failures: [], throttledAttempts: 0, longestWait: 0 },
      writes: {
        acknowledged: 0,
        checked: 0,
        losses: name === "hot" ? [{ kind: "missing" as const, count: 2 }] : [],
      },
    },
    measures: {
      refusalsEach: { value: name.length, unit: "count" },
      requests: { value: 10, unit: "count" },
      requestsServed: { value: 1, unit: "share" },
      lost: { value: name === "hot" ? 2 : 0, unit: "count" },
    },
  }));
  return { ...result, figures, cases };
}

const render = (result: RunResult, width: number) =>
  renderScorecardText(createRunScorecard(result), paint, width);

test("each case has a row with the scenario's key metrics", (t) => {
  const text = render(createResult(["hot", "colder"], ["refusalsEach", "unheardOf"]), 100);
  t.regex(text, /^ {2}case .* lost writes +refusals each\n✖ hot .* 2 +3\n {2}colder .* 6\n$/);
});

test("a loss is noted below the table, whatever its columns are", (t) => {
  t.deepEqual(listCaseNotes(createResult(["hot", "colder"], ["refusalsEach"]), false), [
    ["note", "✖ hot: 2 writes lost"],
  ]);
});

test("every case's outage has its cause, without a symbol, and equal causes share a line", (t) => {
  const result = createResult(["one", "two", "three"], []);
  const cases = result.cases.map((each, index) => {
    const period = { from: 0, until: 3e6 };
    const causes = [{ reason: index < 2 ? "no-majority" : "lock-service", ...period }] as const;
    const writes = { acknowledged: 0, checked: 0, losses: [] };
    return { ...each, facts: { writes, outage: { causes, ...period } } };
  });
  t.deepEqual(
    listCaseNotes({ ...result, cases }, false).map((line) => line.join(" ").replace(/\s/g, " ")),
    [
      "cause one; two: 3 s of waiting for a majority of the replicas",
      "cause three: 3 s of waiting for the lock service",
    ],
  );
});

test("no line exceeds the terminal width", (t) => {
  const text = render(createResult(["hot", "c".repeat(50)], ["refusalsEach"]), 60);
  t.true(text.split("\n").every(({ length }) => length <= 60));
});

test("a problem in a column that does not fit gets a second table", (t) => {
  const names = ["One", "Two"].map((name) => name.padEnd(20, "x"));
  const cells = names.map((text) => ({ tone: "degraded", text }) as const);
  const scorecard = { subject: "Case", columns: names, rows: [{ name: "hot", cells }], notes: [] };
  t.regex(
    renderScorecardText(scorecard, paint, 40),
    /hot +onex+\n\n +case +twox+\n +hot +twox+\n$/,
  );
});
