import test from "ava";
import type { MetricCheck } from "../../../properties/contracts/property.ts";
import { runMetricCheck } from "../../../properties/metrics/metric-check.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { holds, type Scenario } from "../../engine/scenario.ts";
import { everySeedHolds } from "../../engine/testing/every-seed-holds.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { buildScenario } from "../build-scenario.ts";
import { metricWithin } from "./metric-within.ts";

const brief = { workload: { rate: "10/s" }, duration: "4s" };
const faults = [{ at: "1s", crash: "leader" }];

const withChecks = (scenario: Scenario, ...checks: readonly MetricCheck[]): Scenario => ({
  ...scenario,
  cases: scenario.cases.map(({ column: _, ...each }) => ({ ...each, expect: checks.map(holds) })),
});

const listBounds = (scenario: Scenario) =>
  simulate(scenario).cases[0]!.properties.filter(({ metric, kind }) => metric && kind === "figure");

test("a bound in code gives the same result as in a file", (t) => {
  const file = buildScenario({
    systems: "dynamodb-partition",
    ...brief,
    faults,
    expect: {
      metrics: {
        longestOutage: { max: "1s" },
        longestOutageStart: { min: "900ms", max: "2s" },
        requestsServed: { min: "50%" },
      },
    },
  });
  const inCode = withChecks(
    file,
    metricWithin("longestOutage", { max: seconds(1) }),
    metricWithin("longestOutageStart", { min: ms(900), max: "2s" }),
    metricWithin("requestsServed", { min: "50%" }),
  );
  const [fromFile, fromCode] = [file, inCode].map((each) =>
    listBounds(each).map(({ source: _, ...row }) => row),
  );
  t.deepEqual(fromCode, fromFile!);
  t.deepEqual(
    fromCode!.map(({ verdict }) => verdict),
    ["broken", "holds", "holds"],
  );
});

test("a bound on a metric that the system lacks never passes", (t) => {
  for (const systems of ["cassandra", "dynamodb-partition"]) {
    const scenario = withChecks(
      buildScenario({ systems, ...brief, duration: "1s" }),
      metricWithin("requestsThrottled", { max: 0 }),
    );
    for (const options of [{}, { randomFaults: 1 }])
      t.throws(() => everySeedHolds(scenario, { seeds: 1, ...options }), {
        message: /requestsThrottled has no value: this deployment of \w+ does not have it/,
      });
  }
});

test("an invalid bound is rejected", (t) => {
  // @ts-expect-error
  t.throws(() => metricWithin("longestOutge", { max: 1 }), { message: /mean longestOutage\?/ });
  t.throws(() => metricWithin("requestsServed", { min: 99 }), { message: /a share such as 99%/ });
  // @ts-expect-error
  t.throws(() => metricWithin("longestOutage", { max: 1.5 }), { message: /with a unit/ });
  t.throws(() => metricWithin("longestOutage", { max: seconds(-1) }), { message: /invalid max/ });
  t.throws(() => metricWithin("lost", { max: Number.NaN }), { message: /invalid max/ });
  t.throws(() => metricWithin("lost", {}), { message: /expected min, max or both/ });
});

test("a bound names its metric, and has the unit of the measured value", (t) => {
  const explain = (check: MetricCheck, value: number, unit: string): string =>
    runMetricCheck(check, { [check.metric!]: { value, unit } }, new Map()).reason.replaceAll(
      "\u00a0",
      " ",
    );
  const served = metricWithin("requestsServed", { min: 0.99 });
  t.is(explain(served, 0.66912, "share"), "measured 66.9 %, expected at least 99 %");
  t.is(explain(served, 0.98996, "share"), "measured 98.996 %, expected at least 99 %");
  const outage = metricWithin("longestOutage", { min: "500ms", max: "1s" });
  t.is(explain(outage, 840, "ms"), "measured 0.84 s, expected at least 0.5 s and at most 1 s");
  t.regex(
    outage.statement,
    /^The metric "longest write outage" is at least 500ms and at most 1s\. [A-Z]/,
  );
});
