import test from "ava";
import type { RunResult } from "../../../../properties/results/run-result.ts";
import leaderCrash from "../../../catalog/generated/leader-crash.generated.ts";
import { scenarioFiles } from "../../../test/baselines/scenario-names.test-helper.ts";
import { formatValue } from "../../overrides/controls.ts";
import type { Scenario } from "../../scenario.ts";
import { type Answer, about, buildAnswer, type Figures } from "./answer.ts";
import { listUnknownLeadNames, validateAnswer } from "./lead.ts";

const count = (value: number) => ({ value, unit: "count" });
const cases = [
  {
    name: "dynamodb, with",
    system: "dynamodb",
    measures: {
      lost: count(0),
      rate: { value: 1_008.7, unit: "1/s" },
      units: { value: 0.5, unit: "units" },
    },
  },
  { name: "dynamodb, without", system: "dynamodb", measures: { lost: count(1), hits: count(100) } },
].map((each) => ({ ...each, facts: { writes: { acknowledged: 9, checked: 0, losses: [] } } }));

test("a function extends a built-in answer by calling it, and the answer keeps its fields", (t) => {
  const answer = (figures: Figures) => [leaderCrash.answer({ ...figures })[0], "Mine."] as const;
  const measures = {
    longestOutage: { value: 1_500_000, unit: "µs" },
    acknowledged: count(9),
    lost: count(0),
  };
  t.deepEqual(buildAnswer({ answer }, [{ ...cases[0]!, measures }]), [
    "Writes resumed after 1.50 s, with durability not checked.",
    "Mine.",
  ]);
  t.is(buildAnswer({ answer }, cases), undefined);
  t.deepEqual(
    leaderCrash.answer({ figure: () => "2 s", counted: () => "3 writes", value: () => 3 }),
    [
      "Writes resumed after 2 s, with 3 writes lost.",
      "A write is acknowledged only after a second replica has it.",
    ],
  );
  t.deepEqual(Object.keys(leaderCrash.answer), ["outcome", "result", "cause"]);
});

test("a sentence is dropped if its case did not run or lacks a figure, and the others stay", (t) => {
  const answer = {
    result: [
      about("with", ({ figure }) => `It served ${figure("rate")} per second.`),
      about(
        ["with", "without"],
        (one, other) => `${one.figure("lost")} to ${other.figure("lost")}.`,
      ),
      about("with", ({ figure }) => `It had ${figure("hits")} hits.`),
    ],
    cause: [about("without", "The mechanism was off.")],
  };
  t.deepEqual(buildAnswer({ answer }, cases), [
    "It served 1,009 per second. 0 to 1.",
    "The mechanism was off.",
  ]);
  t.deepEqual(buildAnswer({ answer }, cases.slice(0, 1)), ["It served 1,009 per second.", ""]);
  t.is(buildAnswer({ answer }, cases.slice(1)), undefined);
});

test("metrics in an answer are formatted as natural text", (t) => {
  const said = buildAnswer(
    {
      answer: ({ figure, counted }) => [
        `${figure("lost")}, ${counted("lost", "write")}, ${counted("lost", "write", "without")}`,
        `${figure("rate")}, ${figure("units")}, ${figure("hits", "without")}`,
      ],
    },
    cases,
  );
  t.deepEqual(said, ["none, no writes, 1 write", "1,009, 0.5, 100"]);
});

test("a run has no answer if a case or metric that the answer uses is missing", (t) => {
  const build = (name: string, caseName?: string) =>
    buildAnswer({ answer: ({ figure }) => [figure(name, caseName), ""] }, cases);
  t.truthy(build("lost", "without"));
  t.is(build("lost", "a case that was left out"), undefined);
  t.is(build("hits"), undefined);
  t.is(buildAnswer({}, cases), undefined);
});

const figures = {
  figure: () => "so many",
  counted: (_: string, noun: string) => `so many ${noun}s`,
  value: () => 1,
  outage: () => "an outage",
  failover: () => "phases",
  loss: () => "a loss",
  cap: () => "a trade-off",
  finding: () => "a finding",
  setting: () => "its value",
  sustainedShare: () => "a share",
};

const listNumbers = (text: string): readonly string[] => text.match(/\d[\d,.]*\d|\d/g) ?? [];

/** Figures from a source or from the scenario's own setup, which a run does not measure. */
const publishedNumbers: Readonly<Record<string, string>> = {
  "github-outage-of-2018": "954",
  "local-index-reads": "10",
  "skew-uses-the-whole-table": "800",
  // The bound of one of its expectations.
  "latency-flat-in-size-and-rate": "5",
  // The difference of two metrics, which have the same value in this test.
  "stream-through-failover-and-split": "0",
  "auto-increment-ids": "1,000 100",
  "hot-partition-throttling": "1,000",
};

for (const [name, file] of scenarioFiles) {
  test(`every part of the answer of ${name} names its cases, and one has a measured figure`, async (t) => {
    const { default: scenario }: { default: Scenario } = await import(file.href);
    validateAnswer(scenario);
    const ownFigures = { figure: () => "1", counted: () => "1", value: () => 1 };
    t.regex(
      (scenario.answer as (figures: Figures) => readonly string[])(ownFigures).join(""),
      /\.$/,
    );
    const { outcome = [], result, cause = [] } = scenario.answer as Answer;
    const parts = [...outcome, ...result, ...cause];
    if (scenario.cases.length > 1) t.true(parts.every((part) => part.cases.length > 0));
    t.true(parts.some(({ text }) => typeof text === "function"));
    // Numbers from the question, a case name, a label, a control or a published source are allowed.
    const labels = Object.values(scenario.lead?.labels ?? {});
    const known = [
      scenario.question,
      ...scenario.cases.map((each) => each.name),
      ...labels,
      ...(scenario.file?.controls ?? []).map((each) => formatValue(each.default)),
      "p50 p99 w:1",
      publishedNumbers[name],
    ];
    const sentences = [...result, ...cause].map(({ text }) =>
      typeof text === "string" ? text : text(...Array.from({ length: 9 }, () => figures)),
    );
    const allowed = listNumbers(known.join(" "));
    t.deepEqual(
      listNumbers(sentences.join(" ")).filter((each) => !allowed.includes(each)),
      [],
    );
    for (const sentence of sentences) t.regex(sentence, /[^.]\.$/);
  });
}

test("an answer with an unknown case or key is rejected with the nearest name", (t) => {
  const cases = [{ name: "async", system: { name: "store" } }] as unknown as Scenario["cases"];
  const validate = (answer: object) => () => validateAnswer({ cases, answer: answer as Answer });
  t.throws(validate({ result: [about("asyn", "Lost.")] }), { message: /"asyn".*async/ });
  t.throws(validate({ result: [], couse: [] }), { message: /"couse".*cause/ });
  t.throws(validate({ result: ["Lost."] }), { message: /invalid answer.result/ });
});

test("a misspelled metric in an answer is reported with the nearest name", (t) => {
  const answer = { result: [about("with", ({ figure }) => `${figure("rats")}.`)] };
  const run = { cases: cases.map((each) => ({ ...each, properties: [] })) } as unknown as RunResult;
  t.regex(listUnknownLeadNames(run, answer).join(), /"rats" in answer .* did you mean rate/);
});
