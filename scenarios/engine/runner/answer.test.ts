import test from "ava";
import { scenarioFiles } from "../../baselines/scenario-names.test-helper.ts";
import type { Scenario } from "../scenario.ts";
import { answerOf } from "./answer.ts";

for (const [name, file] of scenarioFiles) {
  test(`${name} answers its question, with no figure but what is measured`, async (t) => {
    const { default: scenario }: { default: Scenario } = await import(file.href);
    const known = new Set(scenario.cases.map(({ name = "", system }) => name || system.name));
    let asked = 0;
    const measured = (caseName: string | undefined): string => {
      asked += 1;
      if (caseName !== undefined) t.true(known.has(caseName), `a case named "${caseName}"`);
      return "so many";
    };
    const said = scenario.answer?.({
      figure: (_, caseName) => measured(caseName),
      counted: (_, noun, caseName) => `${measured(caseName)} ${noun}s`,
    });
    t.true(asked > 0, "a measured figure");
    // What the question or a case says is no figure.
    const told = [scenario.question, ...known, "p99 w:1"].join(" ");
    const others = said!.join(" ").replaceAll(/(?<=\d),(?=\d{3})/g, "");
    const own = others.match(/\d[\d.]*/g) ?? [];
    t.deepEqual(
      own.filter((digits) => !told.includes(digits.replace(/\.$/, ""))),
      [],
    );
    for (const sentence of said!) t.regex(sentence, /^[A-Z].*[^.]\.$/);
  });
}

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
];

test("figures stand in an answer as people say them", (t) => {
  const said = answerOf(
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

test("without one of its cases or figures a run has no answer", (t) => {
  const about = (name: string, caseName?: string) =>
    answerOf({ answer: ({ figure }) => [figure(name, caseName), ""] }, cases);
  t.truthy(about("lost", "without"));
  t.is(about("lost", "a case that was left out"), undefined);
  t.is(about("hits"), undefined);
  t.is(answerOf({}, cases), undefined);
});
