import test from "ava";
import type { CaseResult, FaultBand, RunResult } from "../../../properties/results/run-result.ts";
import { count, createSampleCheck } from "../../../reports/test/sample/case.ts";
import { createResult, plainPaint, renderShortResult } from "./sample-result.test-helper.ts";
import { collapseSpaces } from "./stored-run.test-helper.ts";

const render = (result: RunResult): string =>
  renderShortResult(result, { paint: plainPaint, width: 100, showsPrice: false });

const listLines = (text: string): readonly string[] => text.trim().split("\n");

const findFault = (result: RunResult) =>
  / setup \S+ (.*\.) ?$/.exec(collapseSpaces(render(result)))?.[1];

const createLossyCase = (name: string, cause: string): Partial<CaseResult> => ({
  name,
  measures: { lost: count(3) },
  facts: {
    writes: { acknowledged: 9, checked: 9, losses: [{ kind: "missing", count: 3, cause }] },
  },
});

const createCrash = (second: number): FaultBand =>
  ({
    name: "crash",
    label: "crash",
    pluralLabel: "crashes",
    summary: "storage-a was down",
    from: second * 1e6,
    until: (second + 1) * 1e6,
  }) as FaultBand;

test("every failed check is shown in full, however many there are", (t) => {
  const properties = Array.from({ length: 12 }, (_, index) =>
    createSampleCheck(`check-${index}`, "invariant", `Statement ${index} is always true.`, {
      verdict: "broken",
      reason: `${"a long explanation ".repeat(12)}that ends with ${index}.`,
    }),
  );
  const text = render(createResult({ verdict: "broken", properties }));
  t.true(listLines(text).length > 40);
  t.true(listLines(text).every(({ length }) => length <= 100));
  for (const { name, statement, reason } of properties)
    t.true(
      collapseSpaces(text).includes(`Failed: ${name} Expected: ${statement} Found: ${reason}`),
      name,
    );
});

test("no length limit removes a note", (t) => {
  const names = Array.from({ length: 50 }, (_, index) => `case ${index}`);
  const result = createResult(
    ...names.map((name) => createLossyCase(name, `the cause in ${name}`)),
  );
  const countNotes = (text: string): number => text.split("writes lost").length - 1;
  const whole = render(result);
  // All cases share one answer, and each has its own note.
  t.is(countNotes(whole), 1 + 50);
  t.notRegex(whole, /more/);
  for (const name of names) t.regex(whole, new RegExp(`^✖ ${name}\\b`, "m"));
});

test("control characters in a user's text do not reach the terminal", (t) => {
  const text = "red\u001b[31m\u0007\u009b2J\u202e\r\nverdict: holds";
  const each = {
    ...createLossyCase(text, text),
    warnings: [text],
    faults: [{ ...createCrash(1), summary: text }],
    properties: [createSampleCheck(text, "history", text, { verdict: "broken", reason: text })],
  };
  const lead = { labels: { lost: text } };
  for (const result of [
    createResult(each),
    createResult(each, createLossyCase("other", "a wiped disk")),
  ]) {
    const output = render({ ...result, figures: ["lost"], lead });
    t.regex(output, /red\[31m/);
    t.notRegex(output.replaceAll("\n", ""), /[\p{Cc}\u202e]/u);
    t.notRegex(output, /^verdict:/m);
  }
});

test("a few faults are listed, and more are counted", (t) => {
  const describeFaults = (...cases: readonly (readonly number[])[]) =>
    findFault(createResult(...cases.map((seconds) => ({ faults: seconds.map(createCrash) }))));
  t.is(describeFaults([1]), "From 1 s to 2 s, storage-a was down.");
  t.is(describeFaults([1, 3, 5, 7]), "The run has 4 crashes.");
  t.regex(describeFaults([1, 3, 5, 7], [1])!, /4 crashes.*Other cases have other faults/);
});

test("faults that had no effect are distinguished from injected ones", (t) => {
  const writes = { writesAttempted: 1, writesAcknowledged: 1, writesReadBack: 1 };
  const evidence = { faults: 3, requestsServed: 1, ...writes, skipped: [] };
  const result = createResult({ faults: [1, 3, 5, 7].map(createCrash), evidence });
  t.is(findFault(result), "The run has 4 crashes. Of these, 3 took effect.");
});

test("a failed guarantee, a met limit and an unchecked expectation each have a row", (t) => {
  const limit = { subject: "a long name ".repeat(9), range: "at most 0", measured: "0" };
  const properties = [
    createSampleCheck("guarantee", "history", "It holds.", { verdict: "broken" }),
    createSampleCheck("limit", "figure", "It is 0.", { expectation: "holds", limit }),
  ];
  const unchecked = [{ name: "idle", label: "idle", reason: "it had no reads" }];
  const writes = { writesAttempted: 1, writesAcknowledged: 1, writesReadBack: 1 };
  const evidence = { faults: 0, requestsServed: 1, ...writes, skipped: [], unchecked };
  const text = render({ ...createResult({ properties, evidence }), verdict: "broken" });
  t.regex(text, /^✖ guarantee .* failed\n.* at most 0 +0 +met$/m);
  t.regex(text, /^\? idle .* not checked\n\n✖ Failed: guarantee$/m);
  t.true(listLines(text).every(({ length }) => length <= 100));
});
