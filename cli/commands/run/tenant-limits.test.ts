import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { buildScenario, simulate, study } from "../../../api/index.ts";
import { findMetricRecord } from "../../../properties/metrics/metric-labels.ts";
import {
  isTenantMetric,
  splitMetricName,
} from "../../../properties/results/metric-records/metric-prefixes.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const web = { rate: "10/s", writes: "100%" };
const importFile = {
  systems: ["dynamodb"],
  table: { wcu: 40 },
  duration: "10s",
  tenants: { web, import: { rate: "200/s", writes: "100%" } },
  expect: { metrics: { "web.requestsServed": { min: "99%" } } },
};
const shortFile = { ...importFile, duration: "1s", tenants: { web, import: web }, expect: {} };

async function run(t: ExecutionContext, file: object, ...flags: readonly string[]) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), JSON.stringify(file));
  const { code, out, err } = await type("run", "a.yaml", "--seed", "1", "--no-shrink", ...flags);
  const read = (name: string) => readFileSync(join(directory, name), "utf8");
  return { code, out, text: (out + err).replaceAll(/\s+/g, " "), read };
}

const runCase = async (file: object) =>
  simulate(await buildScenario(file as never), { seed: 1 }).cases[0]!;

test("an import that throttles the application breaks its limit, and each tenant has a row [slow]", async (t) => {
  const { code, out, read } = await run(t, importFile, "--report", "page.html");
  t.is(code, 1);
  const rows = [...out.matchAll(/^ {2}(web|import) +[\d,]+ +([\d.]+\s%|\d+ of \d+)/gm)];
  t.deepEqual(
    rows.map(([, name]) => name),
    ["web", "import"],
  );
  const page = read("page.html").replaceAll(/<[^>]+>/g, " ");
  for (const [, name, share] of rows)
    t.regex(
      page,
      new RegExp(`${name}\\s+[\\d,]+\\D*${share!.replace(/\s%/, "").replaceAll(" ", "\\s")}`),
    );
});

test("each case has a row for each phase, but Regions and written answers have none [slow]", async (t) => {
  const phases = { warm: { until: "1s" }, cold: { until: "2s" } };
  const file = { systems: "dynamodb", workload: web, phases };
  const cases = [{ name: "today" }, { name: "fix", table: { wcu: 50 } }];
  t.regex(
    (await run(t, { ...file, cases })).text,
    /today: warm (\d+) \1 of \1 .*today: cold .*fix: warm .*fix: cold /,
  );
  const answered = { ...file, answer: { outcome: "{cold.requestsServed} served" } };
  const table = { regions: ["us-east-1", "eu-west-1"] };
  for (const each of [answered, { systems: "dynamodb", table, duration: "1s" }])
    t.notRegex((await run(t, each)).text, /workload requests/);
});

test("the only tenant has the metrics of the whole run [slow]", async (t) => {
  const { measures } = await runCase({
    systems: "dynamodb",
    table: { sortKey: "sk", wcu: 5, rcu: 5, start: "new" },
    tenants: { app: { rate: "60/s", requests: "put,get,query,scan", strongReads: "50%" } },
    faults: [{ at: "1s", crash: "leader", for: "1s" }],
    duration: "4s",
  });
  for (const [key, measure] of Object.entries(measures)) {
    const [prefix, name] = splitMetricName(key);
    if (prefix !== undefined) t.true(isTenantMetric(name) && !!findMetricRecord(name), key);
    // A tenant's rate also counts the retries that succeed after it has ended.
    else if (isTenantMetric(name) && name !== "writeUnitsPerSecond")
      t.like(measures[`app.${name}`], measure, name);
  }
});

test("a tenant's count that is 0 meets a limit in a run and in a study [slow]", async (t) => {
  const expect = { metrics: { "web.requestsThrottled": { max: 0 } } };
  const { verdict, metrics } = await runCase({ ...shortFile, expect });
  t.is(verdict, "holds");
  t.is(metrics["web.requestsThrottled"], 0);
  const file = { ...importFile, duration: "2s", expect, vary: { "table.wcu": [40, 400] } };
  const { points } = await study(await buildScenario(file as never), { seeds: 2 });
  const [small, large] = points.map((each) => each.metrics["web.requestsThrottled"]!);
  t.true(small!.max > 0);
  t.is(large!.max, 0);
});

test("an overload that has not reached a tenant yet makes its limit unknown [check]", async (t) => {
  const table = { wcu: 100, indexes: [{ name: "by-day", partitionKey: "day", wcu: 10 }] };
  const { properties } = await runCase({
    ...shortFile,
    table,
    tenants: {
      web,
      import: { rate: "20/s", writes: "100%" },
      ended: { ...web, until: "0.8s" },
      reader: { rate: "10/s", writes: 0 },
    },
    expect: {
      metrics: Object.fromEntries(
        ["web", "ended", "reader"].map((name) => [`${name}.requestsServed`, { min: "99%" }]),
      ),
    },
  });
  const find = (name: string) => properties.find((it) => it.metric === `${name}.requestsServed`)!;
  t.regex(find("web").reason, /the load cannot last: GSI by-day needs 30 WCU and sustains 10/);
  t.deepEqual(
    ["web", "ended", "reader"].map((name) => find(name).verdict),
    ["unknown", "holds", "holds"],
  );
});

test("an overloaded partition does not count against a tenant that it did not throttle [slow]", async (t) => {
  const limit = { min: "30%" };
  const { properties } = await runCase({
    systems: "dynamodb",
    table: { wcu: 100, partitions: 32 },
    settings: { partitionWriteLimit: 10, splitting: "off" },
    tenants: {
      web: { ...web, rate: "2/s", keys: "sequential:1000" },
      import: { rate: "40/s", writes: "100%", keys: 1, retries: false },
    },
    duration: "2s",
    expect: { metrics: { "web.requestsServed": limit, "import.requestsThrottled": { max: 500 } } },
  });
  t.deepEqual(
    Object.fromEntries(properties.flatMap((it) => (it.metric ? [[it.metric, it.verdict]] : []))),
    { "web.requestsServed": "holds", "import.requestsThrottled": "unknown" },
  );
});

test("a tenant whose clients were all stopped does not pass as served [slow]", async (t) => {
  const { properties, metrics } = await runCase({
    systems: "dynamodb",
    tenants: { web: { ...web, clients: { a: 1 } }, other: { ...web, clients: { b: 1 } } },
    faults: [{ at: "2s", crash: "clients-web-a" }],
    duration: "4s",
    expect: { metrics: { "web.requestsServed": { min: "90%" } } },
  });
  t.is(properties.find(({ metric }) => metric === "web.requestsServed")!.verdict, "unknown");
  t.true(metrics["web.requestsNotSent"]! > 0);
  t.is(metrics["other.requestsNotSent"], 0);
});

test("a prefixed name that no run could measure is an input error [slow]", async (t) => {
  for (const [name, message] of [
    ["web.lost", /lost is measured only for the whole run.*did you mean lost\?/],
    ["web.requestServed", /did you mean requestsServed\?/],
    ["wep.requestsServed", /did you mean web\?/],
    ["web.replicationLagMax", /global table|did you mean replicationLagMax\?/],
  ] as const) {
    const max = name.endsWith("Max") ? "1s" : 1;
    for (const { code, text } of [
      await run(t, { ...shortFile, expect: { metrics: { [name]: { max } } } }),
      await run(t, { ...shortFile, metrics: [name] }),
      await run(t, shortFile, "--metrics", name),
    ]) {
      t.is(code, 254, text);
      t.regex(text, message);
    }
  }
});
