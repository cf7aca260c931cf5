import test from "ava";
import { scenarioFiles } from "../../baselines/scenario-names.test-helper.ts";
import type { Scenario } from "../scenario.ts";
import { buildAnswer } from "./answer.ts";

for (const [name, file] of scenarioFiles) {
  test(`${name} answers its question using only measured numbers`, async (t) => {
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
      value: () => 1,
    });
    t.true(asked > 0, "a measured figure");
    // Numbers from the question or a case name are allowed.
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
  const about = (name: string, caseName?: string) =>
    buildAnswer({ answer: ({ figure }) => [figure(name, caseName), ""] }, cases);
  t.truthy(about("lost", "without"));
  t.is(about("lost", "a case that was left out"), undefined);
  t.is(about("hits"), undefined);
  t.is(buildAnswer({}, cases), undefined);
});
