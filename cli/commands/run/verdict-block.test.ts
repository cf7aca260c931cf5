import test from "ava";
import { sampleDrift } from "../../../reports/sample-recording.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { createPaint } from "../../terminal/terminal.ts";
import { renderVerdictBlock, verdictLine } from "./verdict-block.ts";

const plain = () => {
  const io = memoryIo({ directory: "/" });
  return createPaint(io.out, io);
};
const coloured = () => {
  const io = memoryIo({ directory: "/", terminal: true });
  return createPaint(io.out, io);
};

const look = (width = 100, verbose = true) => ({ paint: plain(), width, verbose });

test("verbose output shows every check and metric of every case", (t) => {
  const { result } = sampleDrift("broken");
  const text = renderVerdictBlock(result, look());
  for (const { name, properties, measures } of result.cases) {
    t.true(text.includes(`\n${name}  `) || text.startsWith(`${name}  `), name);
    for (const property of properties) t.true(text.includes(`  ${property.name}  `), property.name);
    for (const measure of Object.keys(measures)) t.true(text.includes(`  ${measure}`), measure);
  }
  t.true(text.split("\n").every((line) => line.length <= 100));
});

test("invariants that held share one line, and a violated invariant has its own", (t) => {
  const { result } = sampleDrift("holds");
  const [first] = result.cases;
  const named = (name: string, verdict: "holds" | "broken") => ({
    ...first!.properties[0]!,
    kind: "invariant" as const,
    name,
    verdict,
    expected: "holds" as const,
    checked: 600,
  });
  const properties = [named("one", "holds"), named("two", "broken"), named("three", "holds")];
  const cases = [{ ...first!, properties }];
  const text = renderVerdictBlock({ ...result, cases }, look(100, false));
  t.regex(text, /\n {2}two +holds +✖ broken /);
  t.regex(text, /\n {2}2 invariants +holds +✔ holds +1.200 /);
  t.notRegex(text, /\n {2}(one|three) /);
});

test("the scenario's key metrics come first, and hidden metrics are counted", (t) => {
  const { result } = sampleDrift("holds");
  const measures = {
    acknowledged: { value: 7, unit: "count" },
    hopsEach: { value: 1, unit: "hops" },
    refusalP99: { value: 2, unit: "ms" },
  };
  const cases = [{ ...result.cases[0]!, measures }];
  const text = renderVerdictBlock({ ...result, figures: ["refusalP99"], cases }, look(100, false));
  t.regex(text, /\n {2}refusalP99 +2.ms +acknowledged +7\n {2}1 more metric with --verbose\n$/);
});

test("with faults, each request kind has a line of latency before, during and after them", (t) => {
  const { result } = sampleDrift("holds");
  const measures = {
    acknowledged: { value: 7, unit: "count" },
    writeLatencyBeforeFaultsP99: { value: 2.5, unit: "ms" },
    writeLatencyDuringFaultsP99: { value: 1_200, unit: "ms" },
  };
  const of = (given: typeof measures | object) =>
    renderVerdictBlock(
      { ...result, cases: [{ ...result.cases[0]!, measures: { ...given } }] },
      look(60, false),
    );
  const text = of(measures);
  t.regex(
    text,
    /\n {2}p99 latency +before faults +during +after\n {2}writes +2.50.ms +1.20.s +–\n$/,
  );
  t.notRegex(text, /more metric/);
  t.notRegex(of({ acknowledged: measures.acknowledged }), /p99 latency/);
});

test("on a narrow terminal, no line is too long and metrics use one column", (t) => {
  const lines = renderVerdictBlock(sampleDrift("broken").result, look(60)).split("\n");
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
  t.regex(renderVerdictBlock(long, look(60)), /\n {2}strongReadLatencyP50 +98.8 ms\n {2}onDemand/);
});

test("a failed check shows its time and the operations involved", (t) => {
  const { result } = sampleDrift("holds");
  const broken = result.cases
    .flatMap(({ properties }) => properties)
    .find(({ verdict, operations }) => verdict === "broken" && operations.length > 0)!;
  const text = renderVerdictBlock(result, look(400));
  t.regex(text, /✖ broken +[\d,]+ +at \d+\.\d{6} s: /);
  t.true(text.includes(`(${broken.operations.map((request) => `r${request}`).join(", ")})`));
});

test("an expected failure is a failure, and is labeled as predicted", (t) => {
  const red = "\u001b[91m✖ broken\u001b[39m";
  const predicted = "\u001b[91m✖ as predicted\u001b[39m";
  const meant = renderVerdictBlock(sampleDrift("broken").result, { ...look(), paint: coloured() });
  t.true(meant.includes(predicted));
  t.false(meant.includes(red));
  t.true(
    renderVerdictBlock(sampleDrift("holds").result, { ...look(), paint: coloured() }).includes(red),
  );
});

test("a warning about input that the real system would reject is printed as text", (t) => {
  const { result } = sampleDrift("holds");
  const cases = [{ ...result.cases[0]!, warnings: ["index \u001b[2Jx would be refused"] }];
  const text = renderVerdictBlock({ ...result, cases }, look());
  t.regex(text, /\n {2}warning: index .*x would be refused\n/);
  t.false(text.includes("\u001b"));
});

test("the verdict is one line regardless of the sentence's contents", (t) => {
  const result = { ...sampleDrift("holds").result, sentence: "key \u001b[2J\nwas lost" };
  t.is(verdictLine(result, plain()), "verdict: broken — key [2J was lost\n");
});
