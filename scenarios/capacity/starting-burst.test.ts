import test from "ava";
import type { Verdict } from "../../properties/results/verdict.ts";
import { simulate } from "../engine/testing/simulate.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";

const limit = { metrics: { requestsThrottled: { max: 0 } } };
const spike = "2/s:1s,20/s:3s,2/s:1s";
const cycle = "2/s:1s,30/s:4s,repeat";
const inService = { start: "in-service" };

type Row = [table: object, workload: object, verdict: Verdict, answer: RegExp, expect?: object];

/** Every request needs 5 of the table's 50 WCU. */
const rows: Record<string, Row> = {
  "a spike in a job": [{}, { rate: spike }, "holds", /^Yes/],
  "a spike with auto scaling": [{ wcu: "50..51" }, { rate: spike }, "holds", /^Yes/],
  "a spike before an endless rate": [{}, { rate: "2/s:1s,20/s:3s,2/s" }, "holds", /^Yes/],
  "a steep ramp in a job": [{}, { rate: "2..80/s:2s" }, "holds", /^Yes/],
  "a ramp down from an overload": [{}, { rate: "11..1/s:2s,40/s:3s" }, "broken", /^No/],
  "a spike on a GSI": [
    { wcu: 500, indexes: [{ partitionKey: "day", wcu: 50 }] },
    { rate: spike },
    "holds",
    /^Yes/,
    { metrics: { indexLagMax: { max: "1s" } } },
  ],
  "a spike on a new table": [{ start: "new" }, { rate: spike }, "broken", /^No/],
  "a job that starts above the capacity": [{}, { rate: "20/s:5s" }, "broken", /^No/],
  "a constant overload with auto scaling": [{ wcu: "50..51" }, { rate: 20 }, "broken", /^No/],
  "a rise to an endless overload": [{}, { rate: "2/s:1s,20/s" }, "unknown", /^No/],
  "all-served under such a rise": [
    {},
    { rate: "2/s:1s,20/s" },
    "unknown",
    /^No/,
    { holds: "all-served" },
  ],
  "an overloading cycle": [{ wcu: "50..51" }, { rate: cycle }, "broken", /^No/],
  "an overloading cycle in service": [inService, { rate: cycle }, "unknown", /^No.* cannot last/],
  "a cycle that starts with its burst": [{}, { rate: "30/s:1s,1/s:4s,repeat" }, "holds", /^Yes/],
  "a cycle that saves what it spends": [{}, { rate: "1/s:4s,16/s:1s,repeat" }, "holds", /^Yes/],
  "a ramp to an overload": [inService, { rate: "1..20/s" }, "unknown", /^No.* cannot last/],
  "an overloading cycle that retries serve": [
    {},
    { rate: "8/s:4s,28/s:1s,repeat", retries: undefined },
    "unknown",
    /^No.* cannot last/,
  ],
  "a ramp to an overload that retries serve": [
    {},
    { rate: "4..20/s", retries: undefined },
    "unknown",
    /^No.* cannot last/,
  ],
  workers: [{}, { workers: 1, thinkTime: "30ms" }, "broken", /^No/],
  "workers in service": [
    inService,
    { workers: 1, thinkTime: "30ms" },
    "unknown",
    /^No.* cannot last/,
  ],
};

for (const [name, [table, workload, verdict, answer, expect = limit]] of Object.entries(rows))
  test(`burst capacity: the verdict of ${name} is ${verdict} [slow]`, async (t) => {
    const file = {
      systems: "dynamodb:strong",
      table: { wcu: 50, ...table },
      workload: { writes: 1, keys: 100, itemBytes: "5KB", items: 0, retries: false, ...workload },
      duration: "5s",
      expect,
    };
    const result = simulate(await parseScenario(JSON.stringify(file)), { seed: 1 });
    t.is(result.verdict, verdict, result.sentence);
    t.regex(result.capacity!.sentence, answer);
  });
