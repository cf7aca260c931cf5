import test from "ava";
import {
  defineMetricCheck,
  type MetricCheck,
  type MetricCheckInput,
} from "../../../properties/contracts/property.ts";
import { getMetricLabel } from "../../../properties/metrics/metric-labels.ts";
import { runScenario } from "../../engine/run.ts";
import { holds } from "../../engine/scenario.ts";
import { metricWithin } from "../expect/metric-within.ts";
import { runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";

const createFile = (more = "", regions = "regions: [us-east-1, us-west-2]") => `systems: [dynamodb]
table: { ${regions} }
workload: { rate: 20/s, writes: 100%, keys: 10 }
duration: 500ms
${more}`;

const oneActiveRegion = createFile("", "regions: [us-east-1, us-west-2], allRegions: false");
const lag = "us-west-2.replicationLagMax";

/** Runs the check in the last case. */
async function runCheck(check: MetricCheck, text = createFile()) {
  const scenario = await parseScenario(text);
  const cases = scenario.cases.with(-1, { ...scenario.cases.at(-1)!, expect: [holds(check)] });
  const { result } = runScenario(
    { ...scenario, cases },
    { seed: 1, mode: "fast", record: false },
  ).recording;
  return result.cases.at(-1)!.properties.find(({ name }) => name === check.name)!;
}

type Reader = (
  own: MetricCheckInput,
  earlier: ReadonlyMap<string, MetricCheckInput>,
) => number | undefined;

/** The check also reads a metric that has a value, so a missing one would pass. */
const expectZero = (read: Reader) =>
  defineMetricCheck({
    name: "mine",
    statement: "The value is 0.",
    source: "test",
    check: (own, earlier) => ({
      verdict: read(own, earlier) ? "broken" : "holds",
      checked: own.metrics.acknowledged!,
      reason: "",
    }),
  });

const listPrefixes = async (text: string) => {
  const { measures } = (await runFile(text)).result.cases[0]!;
  return [...new Set(Object.keys(measures).flatMap((key) => /^.+(?=\.)/.exec(key) ?? []))].sort();
};

test("the metrics and labels of a Region have its real name [check]", async (t) => {
  t.deepEqual(await listPrefixes(createFile()), ["us-east-1", "us-west-2"]);
  t.deepEqual(await listPrefixes(createFile("", "regions: [my_east, far_west-2]")), [
    "far_west-2",
    "my_east",
  ]);
  t.regex(getMetricLabel(lag), /^us-west-2: /);
});

test("a tenant keeps its name, even if that is the ID of a Region [slow]", async (t) => {
  const text = createFile("tenants: { us_west_2: { clients: { us-east-1: 2 } } }");
  const { measures, facts } = (await runFile(text)).result.cases[0]!;
  t.true("us_west_2.requests" in measures && lag in measures);
  t.false("us-west-2.requests" in measures);
  t.deepEqual(facts.tenants, ["us_west_2"]);
});

test("a user's check and a limit read the same metric of a Region [check]", async (t) => {
  const limit = metricWithin(lag, { max: "1ms" });
  for (const text of [createFile(), oneActiveRegion])
    for (const check of [limit, expectZero(({ metrics }) => metrics[lag])])
      t.is((await runCheck(check, text)).verdict, "broken");
});

test("a prefix that the case does not have is an error in a user's check [check]", async (t) => {
  const old = "us_west_2.replicationLagMax";
  const twoCases = createFile("cases: [{ name: a }, { name: b, workload: { rate: 30/s } }]");
  const readers: readonly (readonly [Reader, string?])[] = [
    [({ metrics }) => metrics[old]],
    [({ metrics }) => metrics["us_west_2.requestsThrottled"]],
    [({ measures }) => measures[old]?.value],
    [(_, earlier) => [...earlier.values()][0]!.metrics[old], twoCases],
  ];
  for (const [read, text] of readers)
    await t.throwsAsync(runCheck(expectZero(read), text), {
      message: /^in the check "mine", us_west_2\..*did you mean us-west-2\?$/,
    });
  // The requests are divided by Region only if several Regions have clients.
  const undivided = expectZero(({ metrics }) => metrics["us-east-1.requestsThrottled"]);
  await t.throwsAsync(runCheck(undivided, oneActiveRegion), {
    message: /did you mean requestsThrottled\?$/,
  });
  const { verdict, reason } = await runCheck(metricWithin(old, { max: "1ms" }));
  t.is(verdict, "unknown");
  t.regex(reason, /did you mean us-west-2\?$/);
});

test("a check may test for a prefix, and read a Region that has no value [slow]", async (t) => {
  const tested = expectZero(({ metrics }) => Number("web.requests" in metrics));
  const idle = expectZero(({ metrics }) => metrics["us-east-1.replicationLagMax"]);
  for (const check of [tested, idle])
    t.is((await runCheck(check, oneActiveRegion)).verdict, "holds");
});

test("a file must use the real name of a Region", async (t) => {
  const listUses = (name: string) => [
    `expect: { metrics: { ${name}: { max: 1${name.endsWith("Max") ? "s" : ""} } } }`,
    `metrics: [${name}]`,
    `answer: It was {${name}}.`,
  ];
  for (const metric of ["replicationLagMax", "requests"]) {
    for (const use of listUses(`us-west-2.${metric}`))
      await t.notThrowsAsync(parseScenario(createFile(use)));
    for (const use of listUses(`us_west_2.${metric}`))
      await t.throwsAsync(parseScenario(createFile(use)), { message: /did you mean us-west-2\?/ });
  }
});
