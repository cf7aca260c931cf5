import test from "ava";
import { runFile } from "../run-file.test-helper.ts";

const expect = "expect: { metrics: { requestsServed: { min: 99% } } }";
const run = async (systems: string, rest = "") =>
  (
    await runFile(
      `systems: ${systems}\nworkload: { rate: 10/s, requests: { put: 1, scan: 1 }, keys: 10 }\nduration: 2s\n${rest}`,
    )
  ).result;

for (const [owner, systems, rest] of [
  ["the file", "[dynamodb, cassandra]", expect],
  ["its entry", `[{ system: cassandra, ${expect} }, dynamodb]`, ""],
])
  test(`a database that did not run is unknown if ${owner} has expectations [check]`, async (t) => {
    const { verdict, sentence } = await run(systems!, rest);
    t.is(verdict, "unknown");
    t.regex(sentence, /expectations for cassandra is unknown: not run, because .* scans/);
  });

test("a database that did not run does not affect the expectations of another [slow]", async (t) => {
  t.is((await run("[dynamodb, cassandra]")).verdict, "holds");
  t.is((await run(`[{ system: dynamodb, ${expect} }, cassandra]`)).verdict, "holds");
});

test("a broken expectation takes precedence over a database that did not run [slow]", async (t) => {
  const limit = "expect: { metrics: { writeLatencyP50: { max: 1us } } }";
  t.is((await run("[dynamodb, cassandra]", limit)).verdict, "broken");
});

test("the verdict names every database that did not run, once [slow]", async (t) => {
  const { sentence } = await run("[dynamodb, postgres, cassandra, dynamo]", expect);
  t.is(sentence.split("the expectations for cassandra and dynamo").length, 2, sentence);
});
