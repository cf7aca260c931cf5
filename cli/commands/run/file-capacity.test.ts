import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { simulate } from "../../../scenarios/engine/testing/simulate.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { study } from "../../../scenarios/study/study.ts";
import { createTestCli } from "../../commands.test-helper.ts";

function withFile(t: ExecutionContext, text: string) {
  const { directory, type } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  writeFileSync(join(directory, "a.yaml"), text);
  const run = (line: string) => type(...line.split(" "));
  const json = async (line: string) => {
    const { out, err } = await run(`${line} --seed 1 --json --no-report`);
    t.not(out, "", err);
    return JSON.parse(out);
  };
  return { directory, run, json };
}

const burst = `table: { wcu: 100, start: in-service }
workload: { rate: 300/s, writes: 100%, keys: 100 }
duration: 1s
systems: `;
const flags = "--wcu 100 --start in-service --rate 300/s --writes 1 --keys 100";

test("a table that lives on burst capacity gets the answer of my-table [slow]", async (t) => {
  const { directory, run, json } = withFile(t, `${burst}[dynamo, dynamodb]`);
  const { capacity, outcome } = await json("run a.yaml --jobs 1");
  t.is(capacity.sentence, (await json(`run my-table ${flags} --length 1s`)).capacity.sentence);
  // 30,000 saved units last for 150 s at a shortfall of 200 WCU.
  t.regex(capacity.sentence, /^No\..*starting after 2\.5\d?\smin/);
  t.like(outcome, {
    tone: "degraded",
    label: "Cannot last: table my-table needs 300 WCU and sustains 100",
    caseName: "dynamodb",
  });
  const { code, out } = await run("run a.yaml --seed 1 --system dynamodb --out run");
  t.is(code, 0);
  t.regex(out, /^▲ dynamodb +Cannot last.*^ {2}later .*^outcome: ▲ /ms);
  t.regex(readFileSync(join(directory, "run/report.html"), "utf8"), /This load cannot last: /);
  t.true((await json("run a.yaml --system dynamodb --rate 50/s")).capacity.isYes);
});

test("throttling is as severe as in my-table, and a fault is no lack of capacity", async (t) => {
  const run = (rest: string) =>
    withFile(
      t,
      `systems: dynamodb\nworkload: { rate: 20/s, writes: 1, keys: 20 }\nclient: { attempts: 1 }\nduration: 4s\n${rest}`,
    ).json("run a.yaml");
  const { outcome } = await run("table: { wcu: 5 }");
  t.is(outcome.tone, "degraded");
  t.regex(outcome.label, /throttled/);
  t.like(await run("table: { wcu: 500 }\nfaults: [{ at: 1s, crash: leader }]"), {
    outcome: { tone: "degraded" },
    capacity: { isYes: true },
  });
});

test("plan and advise read a scenario file, and name what they leave out [slow]", async (t) => {
  const { json } = withFile(
    t,
    `${burst}[mongodb, dynamodb]\nsettings: { burstSeconds: 100 }\nfaults: [{ at: 0.5s, crash: follower }]`,
  );
  const plan = await json("plan a.yaml");
  t.deepEqual(plan.limits, (await json(`plan ${flags} --set burstSeconds=100`)).limits);
  t.is(plan.warnings[0], "A plan does not model these parts of a.yaml: faults, system mongodb.");
  t.false(plan.answer.isYes);
  t.false((await json("plan a.yaml --length 10s")).answer.isYes);
  t.true((await json("plan a.yaml --rate 300/s:10s")).answer.isYes);
  const [fix] = (await json("advise a.yaml")).cures;
  t.regex(fix.replay, /^npx quorate plan a\.yaml /);
  t.true((await json(fix.replay.replace("npx quorate ", ""))).answer.isYes);
});

test("a strongly consistent table with auto scaling can be planned", async (t) => {
  const { json } = withFile(
    t,
    `systems: dynamodb
table: { wcu: 10..200, regions: [us-east-1, us-east-2, us-west-2], consistency: strong }
workload: { rate: 20/s, keys: 50 }`,
  );
  const { answer, caveats } = await json("plan a.yaml");
  t.true(answer.isYes);
  t.notRegex(caveats.join(), /settings/);
});

test("plan rejects a file that it cannot model", async (t) => {
  const { run } = withFile(t, "systems: mongodb");
  t.regex((await run("plan a.yaml")).err, /models only dynamodb/);
  t.regex((await run("plan log.csv")).err, /not a scenario file.*--workload/);
});

test("an answer from a plan does not present its request count as the run's", async (t) => {
  const { capacity } = await withFile(
    t,
    `systems: dynamodb
table: { wcu: 500 }
workload: { rate: "40/s:2s,10/s", writes: 1, keys: 3 }
client: { attempts: 1 }
duration: 6s
faults: [{ at: 1s, crash: leader }]`,
  ).json("run a.yaml");
  t.regex(capacity.sentence, /864,060\splanned requests in 1\sday.*uses average request rates/);
});

test("throttling does not start before the spike that causes it", async (t) => {
  const spike = "--wcu 5 --rcu 5 --start new --rate 3/s:4s,40/s:4s --writes 0.7 --keys 50";
  const { out } = await withFile(t, "").run(`run my-table ${spike} --seed 54 --json --no-report`);
  const { capacity, cases } = JSON.parse(out);
  const start = Number(/starting after ([\d.]+)/.exec(capacity.sentence)![1]);
  t.true(start > 4);
  t.is(start, Math.round(cases[0].facts.incidents[0].from / 1e4) / 100);
});

test("a plan misses its target if any case does [slow]", async (t) => {
  const { run, json } = withFile(
    t,
    `systems: dynamodb
table: { rcu: 50, wcu: 50 }
workload: { rate: 20/s, keys: 1000, writes: 100% }
cases: [{ name: today }, { name: sale, workload: { rate: 300/s } }]`,
  );
  t.is((await run("plan a.yaml --max-throttled 1% --no-report")).code, 1);
  const { throttledShare, worstCase } = await json("plan a.yaml");
  t.true(Math.abs(throttledShare - (1 - 50 / 300)) < 0.01, `${throttledShare}`);
  t.is(worstCase, "sale");
});

const overloaded = `systems: dynamodb
table: { wcu: 2, start: in-service }
workload: { rate: 10/s, writes: 100% }
duration: 2s
`;

for (const split of [
  "tenants: { web: {} }",
  "tenants: { web: { rate: 1/s }, late: { from: 1s } }",
  "phases: { quiet: { until: 1s, rate: 1/s }, busy: {} }",
]) {
  test(`burst capacity hides no overload with ${split} [slow]`, async (t) => {
    const { run, json } = withFile(t, overloaded + split);
    const { outcome, capacity } = await json("run a.yaml");
    t.is(outcome.tone, "degraded");
    t.regex(outcome.label, /^Cannot last: table my-table needs 1[01] WCU and sustains 2$/);
    const scenario = await parseScenario(overloaded + split);
    t.deepEqual(simulate(scenario).capacity, capacity);
    t.like((await study(scenario, { seeds: 2 })).outcome, { tone: "degraded" });
    t.regex((await run("run a.yaml --seeds 1..2 --no-report")).out, /▲.*cannot sustain/);
  });
}

test("phases that all end are a job, which burst capacity can serve [slow]", async (t) => {
  const { json } = withFile(t, `${overloaded}phases: { one: { until: 1s }, two: { until: 2s } }`);
  t.like(await json("run a.yaml"), { capacity: { isYes: true } });
});

test("a comparison has the capacity answer of a run [slow]", async (t) => {
  const { run } = withFile(t, overloaded.replace("dynamodb", "[dynamodb, postgres]"));
  const compare = async (flags: string) =>
    (await run(`compare a.yaml ${flags} --jobs 1 --no-report`)).out;
  t.regex(await compare("--seed 1"), /This\s+load\s+cannot\s+last/);
  t.regex(await compare("--seeds 1..2"), /▲.*cannot sustain/);
});

test("the measured rate of a closed loop decides its capacity answer [slow]", async (t) => {
  const text = overloaded.replace("rate: 10/s", "workers: 1, thinkTime: 500ms");
  const { run, json } = withFile(t, text);
  const outcome = {
    tone: "degraded",
    label: "Cannot last: table my-table needs 9 WCU and sustains 2",
  };
  t.like(await json("run a.yaml"), { outcome, capacity: { isYes: false, isUnknown: undefined } });
  const slow = withFile(t, text.replace("wcu: 2", "wcu: 200"));
  t.like(await slow.json("run a.yaml"), { outcome: { tone: "good" }, capacity: { isYes: true } });
  t.is((await run("run a.yaml --max-throttled 1% --no-report")).code, 2);
});

test("a file takes the targets, the bill and the advice of my-table [slow]", async (t) => {
  const { run, json } = withFile(t, overloaded);
  const same = "my-table --wcu 2 --start in-service --rate 10/s --writes 1 --length 2s";
  const [file, flags] = [await json("run a.yaml --bill"), await json(`run ${same} --bill`)];
  t.deepEqual(file.bill.cases[0].month, flags.bill.cases[0].month);
  t.regex(file.descriptionHash, /^[0-9a-f]+$/);
  t.is((await run("run a.yaml --max-throttled 1% --no-report")).code, 1);
  t.is((await run("run a.yaml --max-throttled 90% --no-report")).code, 0);
  t.regex((await run("run a.yaml --advise --no-report")).out, /npx quorate plan a\.yaml .*--/);
});
