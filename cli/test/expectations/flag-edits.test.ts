/** A flag edits the description, so a table starts for the workload that it gets. */

import test, { type ExecutionContext } from "ava";
import { createProject } from "./project.test-helper.ts";

const describe = (rate: string, duration: string) => `systems: [dynamodb]
table: { wcu: 10..4000 }
workload: { rate: ${rate}, writes: 100%, keys: 100, itemBytes: 20KB, retries: false }
duration: ${duration}
expect: { metrics: { throttledShare: { max: 0% } } }`;

const lines = Array.from({ length: 240 }, (_, at) => `${at / 30},put,key-${at % 100},20000`);

function setUp(t: ExecutionContext) {
  const { type } = createProject(t, {
    "busy.yaml": describe("30/s", "25s"),
    "idle.yaml": describe("0.1/s", "8s"),
    "log.csv": ["time,operation,key,bytes", ...lines].join("\n"),
    "phases.yaml": `systems: [dynamodb]
workload: { rate: 10/s, keys: 10 }
phases: { load: { until: 1s, writes: 100% }, serve: { until: 2s, writes: 10% } }`,
  });
  return (line: string) => type(`${line} --seed 1 --no-report`);
}

test("a table is scaled to the first rate of --rate, and throttles a later one [check]", async (t) => {
  const { code, text } = await setUp(t)("run busy.yaml --rate 1/s:2s,30/s");
  t.is(code, 1);
  t.regex(text, /measured 31.3.%/);
});

test("a table is scaled to a higher --rate or --workload [check]", async (t) => {
  const type = setUp(t);
  t.is((await type("run idle.yaml --rate 30/s")).code, 0);
  t.is((await type("run idle.yaml --workload log.csv")).code, 0);
  t.regex((await type("plan idle.yaml --workload log.csv")).out, /^answer: Yes/);
});

test("plan tries a new table for a file, as a flag and as an alternative [check]", async (t) => {
  const type = setUp(t);
  const { code, out } = await type("plan busy.yaml --start new --max-throttled 0%");
  t.is(code, 1);
  t.regex(out, /^answer: No. 98.3.% .* in 25 s .* for 1 day, 3.08.% /);
  t.regex((await type("plan busy.yaml")).out, /Yes.*\(--start new\), the answer is no, with 98.3/);
});

test("a file takes table flags and flags for its phases, and my-table takes paths [check]", async (t) => {
  const type = setUp(t);
  t.regex((await type("run busy.yaml --wcu 10 --duration 1s")).out, /capacity of 10 WCU/);
  t.regex(
    (await type("run my-table --set table.wcu=10 --duration 1s")).out,
    /has\s+10\s+provisioned/,
  );
  t.regex((await type("plan --set table.wcu=10")).out, /has 10 provisioned/);
  t.regex((await type("run phases.yaml --rate 40/s")).out, /81 of 81 served/);
});
