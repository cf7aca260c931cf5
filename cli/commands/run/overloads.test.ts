import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import {
  buildScenario,
  everyScenarioHolds,
  everySeedHolds,
  simulate,
  study,
} from "../../../api/index.ts";
import { createTestCli } from "../../commands.test-helper.ts";

function withFile(t: ExecutionContext, file: object = {}) {
  const { directory, type } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  writeFileSync(join(directory, "a.yaml"), JSON.stringify({ systems: "dynamodb", ...file }));
  return async (line: string) => {
    const { code, out, err } = await type(...line.split(" "), "--report", "page.html");
    const readPage = () => readFileSync(join(directory, "page.html"), "utf8");
    return { code, text: (out + err).replaceAll(/\s+/g, " "), readPage };
  };
}

const gate = {
  systems: "dynamodb",
  table: { wcu: 100, indexes: [{ name: "by-day", partitionKey: "day", wcu: 10 }] },
  workload: { rate: 30, writes: 1, keys: 50 },
  duration: "2s",
  expect: { metrics: { requestsThrottled: { max: 0 } } },
} as const;

for (const line of [
  "run a.yaml --seed 1",
  "run a.yaml --seed 1 --quiet",
  "run a.yaml quorum-writes --seed 1 --jobs 1",
  "run a.yaml --seeds 2 --jobs 1",
  "run a.yaml --vary workload.rate=5,30,60 --seeds 1 --jobs 1",
  "compare a.yaml --seed 1",
  "compare a.yaml --seeds 2",
])
  test(`${line} is unknown if a met limit cannot last [slow]`, async (t) => {
    const { code, text, readPage } = await withFile(t, gate)(line);
    t.is(code, 2, text);
    t.regex(text, /verdict: unknown/);
    t.regex(
      text,
      / was met, but the load cannot last: GSI by-day needs 30 WCU and sustains 10, so throttling starts after about 51 s\. A duration of 80s would break it\. If the load ends, make it a finite job/,
    );
    t.notRegex(text, /dynamodb throttled requests/);
    t.true(readPage().includes("A duration of 80s would"));
  });

test("a limit that cannot last is unknown in the library, unless the load is a job [check]", async (t) => {
  const scenario = buildScenario(gate);
  t.is(simulate(scenario).verdict, "unknown");
  t.is((await study(scenario, { seeds: 1 })).verdict, "unknown");
  const message = /cannot last: GSI by-day .* A duration of 80s .* finite job/;
  t.throws(() => everySeedHolds(scenario, { seeds: 1 }), { message });
  t.throws(() => everyScenarioHolds(fc.constant(gate), { seed: 1, runs: 1 }), { message });
  const job = buildScenario({ ...gate, workload: { ...gate.workload, rate: "30/s:2s" } });
  t.is(simulate(job).verdict, "holds");
});

test("a topic states an overload that its run is too short to show [slow]", async (t) => {
  const run = withFile(t);
  t.regex(
    (await run("run hot-partition-throttling --set rate=22/s --seed 1")).text,
    /outcome: ▲ Cannot last: one partition of table my-table needs 1,100 WCU and sustains 1,000/,
  );
  t.regex(
    (await run("run gsi-lag --vary indexWcu=5,20 --seeds 1 --jobs 1")).text,
    /indexWcu = 20 \(but a GSI cannot sustain the load\)/,
  );
});

test("the sustained share of gsi-lag is that of a long run [slow]", async (t) => {
  const run = withFile(t);
  const { text } = await run("run gsi-lag --seed 7");
  const [, stated] = /a shortened queue.*A full queue throttles ([\d.]+)/.exec(text)!;
  const { cases } = JSON.parse((await run("run gsi-lag --seed 7 --length 1min --json")).text);
  const { served, total } = cases[2].facts.requests;
  t.true(Math.abs(100 * (1 - served / total) - Number(stated)) < 5, `${served} of ${total}`);
});

test("a last rate continues in the capacity answer only if it has no end [slow]", async (t) => {
  const run = (last: string) =>
    withFile(t, {
      table: { wcu: 100 },
      workload: { rate: ["2/s:30s", last], writes: 1, itemBytes: "10KB", keys: 50 },
      duration: "35s",
    })("run a.yaml --seed 1 --max-throttled 0%");
  const { code, text } = await run("15/s");
  t.is(code, 1);
  t.regex(text, /cannot last: .* later 33\.1 %/);
  t.is((await run("15/s:5s")).code, 0);
});

test("a stuck consumer is not the table's fault [slow]", async (t) => {
  const run = withFile(t, {
    table: { stream: true, function: "fails-on=key-1" },
    workload: { rate: "5/s", writes: 1, keys: 5 },
  });
  for (const [line, expected] of [
    ["run a.yaml --seed 1", /outcome: ▲ The stream consumer is stuck on a rejected record/],
    ["run a.yaml --seeds 2 --jobs 1", /outcome: ▲ The stream consumer cannot keep up/],
    ["compare a.yaml --seed 1", /had a long lag/],
  ] as const) {
    const { text } = await run(line);
    t.regex(text, expected);
    t.notRegex(text, /not yet|cannot sustain|would throttle/i);
  }
});

test("a consumer that gets stuck in a finite job is not the table's fault either", async (t) => {
  const run = withFile(t, {
    table: { function: "fails-on=key-1" },
    workload: { rate: "10/s:2s", writes: 1, keys: 2 },
  });
  t.regex((await run("run a.yaml --seed 1")).text, /outcome: ▲ The stream consumer falls behind/);
  t.notRegex((await run("compare a.yaml --seed 1")).text, /not yet/i);
});

test("a fault matrix states an overload, and also the fault that breaks a limit [slow]", async (t) => {
  const run = (expect: object) =>
    withFile(t, { ...gate, workload: { ...gate.workload, rate: 14 }, duration: "8s", expect })(
      "run a.yaml --seed 1 --faults each --jobs 1",
    );
  t.regex(
    (await run(gate.expect)).text,
    /verdict: unknown.* was met, but the load cannot last: GSI by-day/,
  );
  const { text } = await run({ metrics: { requestsServed: { min: "99%" } } });
  t.regex(text, /✖ Clients are affected even with no fault .* The worst single fault is the/);
  t.notRegex(text, /verdict:.*was met/);
});

test("the worst case of a study is its largest overload", async (t) => {
  const file = {
    table: { wcu: 100, function: "batch=1" },
    settings: { consumerProcessingTime: "250ms" },
    workload: { writes: 1 },
    duration: "1s",
  };
  const { text } = await withFile(
    t,
    file,
  )("run a.yaml --vary workload.rate=5,7,6 --seeds 1 --jobs 1");
  t.regex(text, /cannot keep up.*Worst case: workload.rate=7/);
});
