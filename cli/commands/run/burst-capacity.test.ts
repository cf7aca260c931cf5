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
    /outcome: ▲ Cannot last: one partition of table items needs 1,400 WCU and sustains 1,000; the load relied on burst capacity/,
  );
  t.regex(
    text,
    /burst about 1,\d00 WCU, mostly on key-0, exceeded a partition's limit of 1,000 WCU/,
  );
  t.regex(read("out/report.html"), /once the saved capacity is spent.*relied on burst capacity/s);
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
  t.regex(text, /burst about \d+ WCU exceeded table \S+ limit of 10 WCU.*relied on burst capacity/);
});

test("flags that change the rate change the start of the table, in run and in plan [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const spike = "2/s:1s,20/s:3s,2/s:1s";
  for (const [name, rate] of Object.entries({ "spike.yaml": spike, "job.yaml": "20/s:5s" })) {
    const workload = { rate, writes: 1, keys: 100, itemBytes: "5KB", items: 0, retries: false };
    const file = { systems: "dynamodb:strong", table: { wcu: 50 }, workload };
    writeFileSync(join(directory, name), JSON.stringify(file));
  }
  for (const [line, code] of [
    ["spike.yaml", 0],
    ["spike.yaml --rate 20/s:5s", 1],
    [`job.yaml --rate ${spike}`, 0],
    ["spike.yaml --rate 2/s:1s,30/s:4s,repeat --duration 5s", 1],
  ] as const)
    for (const command of ["run", "plan"]) {
      const words = `${command} ${line} --seed 1 --max-throttled 0% --no-report`.split(" ");
      t.is((await type(...words)).code, code, `${command} ${line}`);
    }
});
