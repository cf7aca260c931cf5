import test from "ava";
import type { RunResult } from "../../../properties/result.ts";
import { sampleDrift } from "../../../reports/sample-recording.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { paintFor } from "../../terminal/terminal.ts";
import { casesTable } from "./cases-table.ts";

const io = memoryIo({ directory: "/" });
const paint = paintFor(io.out, io);

/** Cases of these names; each has as many "refusals" as its name has letters. */
function resultOf(names: readonly string[], figures: readonly string[]): RunResult {
  const { result } = sampleDrift("holds");
  const cases = names.map((name) => ({
    ...result.cases[0]!,
    name,
    verdict: "holds" as const,
    measures: { refusalsEach: { value: name.length, unit: "count" } },
  }));
  return { ...result, figures, cases };
}

test("cases stand under one another with the figures that the scenario is about", (t) => {
  const text = casesTable(resultOf(["hot", "colder"], ["refusalsEach", "unheardOf"]), paint, 100);
  t.is(
    text,
    "\nthe cases side by side\n            refusals\n            each\n  ✔ hot     3\n  ✔ colder  6\n",
  );
});

test("one case, or a scenario that names no figure, has nothing to compare", (t) => {
  t.is(casesTable(resultOf(["hot"], ["refusalsEach"]), paint, 100), "");
  t.is(casesTable(resultOf(["hot", "colder"], []), paint, 100), "");
});

test("no line is longer than the terminal is wide", (t) => {
  const text = casesTable(resultOf(["hot", "c".repeat(50)], ["refusalsEach"]), paint, 60);
  t.true(text.split("\n").every(({ length }) => length <= 60));
});
