/** A result that rests on burst capacity says so. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function run(t: ExecutionContext, file: string, flags: string) {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), `systems: dynamodb\n${file}`);
  const { out, code } = await type("run", "a.yaml", ...flags.split(" "));
  const read = (name: string) => readFileSync(join(directory, name), "utf8");
  return { text: out.replaceAll(/\s+/g, " "), code, read };
}

const createLoad = (rate: number, keys: number) =>
  `workload: { rate: ${rate / 10}/s, writes: 100%, keys: ${keys}, itemBytes: 10KB }\nduration: 2s`;

test("a short overload of one key names the partition's limit [slow]", async (t) => {
  const { text, code, read } = await run(t, createLoad(1_400, 1), "--seed 1 --out out");
  t.is(code, 0);
  t.regex(
    text,
    /outcome: ▲ This load cannot last: one partition of table items needs 1,400 WCU and sustains 1,000; the load relied on burst capacity \(about 1,\d00 WCU, mostly on key-0, exceeded a partition's limit of 1,000 WCU\)/,
  );
  t.regex(read("out/report.html"), /relied on burst capacity.*once the saved capacity is spent/s);
  const study = await run(t, createLoad(1_400, 1), "--seeds 1..1 --jobs 1 --no-report");
  t.regex(study.text, /outcome: ▲ The load relied on burst capacity/);
});

test("a load below the limits, spread over partitions or throttled has no such note [slow]", async (t) => {
  for (const file of [createLoad(800, 1), createLoad(1_400, 1_000), createLoad(3_000, 1)])
    t.notRegex((await run(t, file, "--seed 1 --no-report")).text, /relied on burst/, file);
});

test("a load above a table's provisioned capacity names that limit [slow]", async (t) => {
  const file =
    "table: { wcu: 10, rcu: 10, start: in-service }\nworkload: { rate: 30/s, writes: 100% }\nduration: 3s";
  const { text } = await run(t, file, "--seed 1 --no-report");
  t.regex(text, /relied on burst capacity \(about \d+ WCU exceeded table \S+ limit of 10 WCU\)/);
});
