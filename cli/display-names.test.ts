import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { createTestCli } from "./commands.test-helper.ts";

const file = `
systems: [dynamodb]
table: { regions: [us-east-1, us-west-2] }
workload: { rate: 20/s, keys: 4 }
faults:
  - { at: 200ms, crash: balancer-us-east-1-a, for: 200ms }
  - { at: 500ms, pause: routers:us-west-2, for: 200ms }
  - { at: 800ms, isolate: us-west-2-b, for: 100ms }
duration: 1s
`;

test("the terminal, the report and the trace spell Regions as the file does [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(`${directory}/regions.yaml`, file);
  const run = await type("run", "regions.yaml", "--seed", "1", "--out", "run");
  t.is(run.code, 0, run.err);
  const trace = async (role: string) =>
    (await type("trace", "regions.yaml", "--seed", "1", "--role", role)).out;
  const lines = await trace("client-us-east-1-a-1");
  t.is(await trace("client-us_east_1-us_east_1-a-1"), lines);
  const film = await type("film", "run");
  t.regex(film.out, /us-\w+-\d:my-table/);
  t.notRegex(film.out, /us_/);
  const report = readFileSync(`${directory}/run/report.html`, "utf8");
  for (const text of [report, lines]) t.true(text.includes("balancer-us-east-1-a"));
  t.is((run.out + report + lines).match(/.{0,30}us_\w+-[abc]\b.{0,30}/g), null);
});
