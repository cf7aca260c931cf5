import test from "ava";
import type { StalenessCurve } from "../../properties/results/run-result.ts";
import { renderReport } from "../page.ts";
import { sampleOutage } from "../test/sample/recording.ts";

const plain = sampleOutage(60);

const curve = (
  reads: StalenessCurve["reads"],
  ...visibility: StalenessCurve["visibility"]
): StalenessCurve => ({ reads, items: 100, visibility, behind: [90, 10] });

const pageWith = (...staleness: readonly StalenessCurve[]): string =>
  renderReport({
    ...plain,
    cases: plain.cases.map((one) => ({ ...one, result: { ...one.result, staleness } })),
  });

test("a run with only strong reads has no staleness panel", (t) => {
  t.false(renderReport(plain).includes('-staleness"'));
});

test("the panel starts with the time after which 99% of reads return a write", (t) => {
  const page = pageWith(
    curve("strong", [0, 50, 50]),
    curve("eventual", [0, 50, 20], [1_000, 50, 45], [10_000, 200, 199]),
    curve("index", [0, 50, 0], [10_000, 50, 10]),
  );
  const section = page.slice(page.indexOf('<details class="panel" id="case-1-staleness">'));
  for (const answer of ["immediately", "after 10\u00a0ms", "not reached"]) {
    t.true(section.includes(`<td class="number">${answer}</td>`), answer);
  }
});
