import test from "ava";
import { about, buildAnswer } from "./answer.ts";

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
