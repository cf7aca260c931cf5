import test from "ava";
import { sampleDrift } from "../../../reports/test/sample/recording.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { createPaint } from "../../terminal/terminal.ts";
import { renderCaseDetails } from "./case-details.ts";
import { renderVerdictLine } from "./outcome-lines.ts";

const plain = () => {
  const io = memoryIo({ directory: "/" });
  return createPaint(io.out, io);
};
const coloured = () => {
  const io = memoryIo({ directory: "/", terminal: true });
  return createPaint(io.out, io);
};

test("verbose output shows every check and metric of every case", (t) => {
  const { result } = sampleDrift("broken");
  const text = renderCaseDetails(result, plain(), 100);
  for (const { name, properties, measures } of result.cases) {
    t.true(text.includes(`\n${name}  `) || text.startsWith(`${name}  `), name);
    for (const property of properties) t.true(text.includes(`  ${property.name}  `), property.name);
    for (const measure of Object.keys(measures)) t.true(text.includes(`  ${measure}`), measure);
  }
  t.true(text.split("\n").every((line) => line.length <= 100));
});

test("on a narrow terminal, no line is too long and metrics use one column", (t) => {
  const lines = renderCaseDetails(sampleDrift("broken").result, plain(), 60).split("\n");
  t.deepEqual(
    lines.filter(({ length }) => length > 60),
    [],
  );
  const measures = Object.fromEntries(
    ["strongReadLatencyP50", "onDemandCostPerMillion"].map((name) => [
      name,
      { value: 98.76, unit: "ms" },
    ]),
  );
  const { result } = sampleDrift("holds");
  const long = { ...result, cases: [{ ...result.cases[0]!, measures }] };
  t.regex(
    renderCaseDetails(long, plain(), 60),
    /\n {2}strongReadLatencyP50 +98.8 ms\n {2}onDemand/,
  );
});

test("a failed check shows its time and the operations involved", (t) => {
  const { result } = sampleDrift("holds");
  const broken = result.cases
    .flatMap(({ properties }) => properties)
    .find(({ verdict, operations }) => verdict === "broken" && operations.length > 0)!;
  const text = renderCaseDetails(result, plain(), 400);
  t.regex(text, /✖ broken +[\d,]+ +at \d+\.\d{6} s: /);
  t.true(text.includes(`(${broken.operations.map((request) => `r${request}`).join(", ")})`));
});

test("an expected failure is a failure, and is labeled as predicted", (t) => {
  const red = "\u001b[91m✖ broken\u001b[39m";
  const predicted = "\u001b[91m✖ as predicted\u001b[39m";
  const meant = renderCaseDetails(sampleDrift("broken").result, coloured(), 100);
  t.true(meant.includes(predicted));
  t.false(meant.includes(red));
  t.true(renderCaseDetails(sampleDrift("holds").result, coloured(), 100).includes(red));
});

test("a warning about input that the real system would reject is printed as text", (t) => {
  const { result } = sampleDrift("holds");
  const cases = [{ ...result.cases[0]!, warnings: ["index \u001b[2Jx would be refused"] }];
  const text = renderCaseDetails({ ...result, cases }, plain(), 100);
  t.regex(text, /\n {2}warning: index .*x would be refused\n/);
  t.false(text.includes("\u001b"));
});

test("the verdict is one line regardless of the sentence's contents", (t) => {
  const result = { ...sampleDrift("holds").result, sentence: "key \u001b[2J\nwas lost" };
  t.is(renderVerdictLine(result, plain()), "verdict: broken — key [2J was lost\n");
});
