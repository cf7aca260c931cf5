/** Demand that an input does not show, or that cannot be replayed, must not count as none. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const [reads, writes] = ["ConsumedReadCapacityUnits", "ConsumedWriteCapacityUnits"];

/** Returns data points of one minute with constant rates per second, by label. */
function createMetrics(rates: Readonly<Record<string, number>>, minutes: number): string {
  const sums = Object.values(rates).map((rate) => 60 * rate);
  const rows = Array.from({ length: minutes }, (_, at) => [new Date(at * 60e3).toJSON(), sums]);
  return [["Timestamp", Object.keys(rates)], ...rows].map((row) => row.join()).join("\n");
}

const provision = (WriteCapacityUnits: number) => ({ ReadCapacityUnits: 5, WriteCapacityUnits });

/** A table with 20 WCU, and a GSI with 1 WCU and 5 RCU. */
const createTable = (own: object = {}, ofIndex: object = {}): string =>
  JSON.stringify({
    Table: {
      TableName: "orders",
      KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
      AttributeDefinitions: ["id", "day"].map((AttributeName) => ({
        AttributeName,
        AttributeType: "S",
      })),
      ProvisionedThroughput: provision(20),
      GlobalSecondaryIndexes: [
        {
          IndexName: "by-day",
          KeySchema: [{ AttributeName: "day", KeyType: "HASH" }],
          Projection: { ProjectionType: "ALL" },
          ProvisionedThroughput: provision(1),
          ...ofIndex,
        },
      ],
      ...own,
    },
  });

function withFiles(t: ExecutionContext, files: Readonly<Record<string, string>>) {
  const { directory, type } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return async (line: string) => {
    const { code, out, err } = await type(...line.split(" "), "--json", "--no-report");
    t.not(out, "", err);
    const json = JSON.parse(out);
    const answer = json.capacity ?? json.answer;
    return { code, json, answer: (answer.sentence ?? answer) as string };
  };
}

const run = "run my-table --seed 1";
const gate = "--max-throttled 1%";
const input = "--table t.json --workload m.csv";
const tableOnly = createMetrics({ [reads]: 1, [writes]: 10 }, 120);

test("a GSI without metrics receives the table's writes [slow]", async (t) => {
  const type = withFiles(t, { "t.json": createTable(), "m.csv": tableOnly });
  const { code, answer, json } = await type(`plan ${input} ${gate}`);
  t.is(code, 1);
  t.regex(answer, /^No\. 73\.5.*GSI by-day needs 10 WCU.*pass --index-coverage\./);
  t.regex(json.warnings.join(), /the writes of GSI by-day, so they are derived/);
  const costly = await type(`plan ${input} --on-demand --max-cost 25`);
  t.is(costly.code, 1);
  t.regex(costly.answer, /^No\. It costs \$33\.18.*pass --index-coverage\./);
  t.is((await type(`plan ${input} ${gate} --index-coverage 5%`)).code, 0);
  for (const flags of ["--index-coverage 100%", "--index-wcu 20", "--wcu 2 --index-wcu 20"])
    t.notRegex((await type(`plan ${input} ${flags}`)).answer, /--index-coverage/, flags);
});

test("advice sizes a GSI without metrics for the table's writes [slow]", async (t) => {
  const type = withFiles(t, { "t.json": createTable(), "m.csv": tableOnly });
  const { cures } = (await type(`advise ${input}`)).json;
  const cheapest = cures.find(({ role }: { role: string }) => role === "cheapest");
  t.regex(cheapest.flags, /--index-wcu 10\b/);
});

test("a GSI with more of the items never needs less capacity", async (t) => {
  const shares = [];
  for (const ItemCount of [900, 1_000]) {
    const table = createTable({ ItemCount: 1_000, TableSizeBytes: 900_000 }, { ItemCount });
    const type = withFiles(t, { "t.json": table, "m.csv": tableOnly });
    const { code, json } = await type(`plan ${input} ${gate}`);
    t.is(code, 1);
    shares.push(json.throttledShare);
  }
  t.true(shares[1] > shares[0], shares.join());
});

test("the answer says that inserts would overload a KEYS_ONLY GSI without metrics", async (t) => {
  const table = createTable({}, { Projection: { ProjectionType: "KEYS_ONLY" } });
  const type = withFiles(t, { "t.json": table, "m.csv": tableOnly });
  t.regex((await type(`plan ${input}`)).answer, /^Yes.*every put is an insert.*the answer is no/);
});

test("a run counts the reads of a GSI in its answer and its cost [slow]", async (t) => {
  const rates = {
    [reads]: 0.5,
    [writes]: 0.3,
    [`by-day ${reads}`]: 100,
    [`by-day ${writes}`]: 0.3,
  };
  const type = withFiles(t, {
    "t.json": createTable(),
    "m.csv": createMetrics(rates, 2),
    "a.yaml": "systems: dynamodb\ntable: { file: t.json }\nworkload: { rate: 1/s }\nduration: 1s\n",
  });
  const { code, answer } = await type(`${run} ${input} ${gate}`);
  t.is(code, 1);
  t.regex(answer, /^No\..*GSI by-day needs 100 RCU and sustains 5/);
  for (const command of ["run a.yaml --seed 1", "plan a.yaml"])
    t.is((await type(`${command} --workload m.csv ${gate}`)).code, 1, command);
  t.regex((await type("advise a.yaml --workload m.csv")).answer, /GSI by-day needs 100 RCU/);
  t.is((await type(`${run} ${input} ${gate} --index-rcu 200`)).code, 0);
  const cost = `${input} --on-demand --max-cost 20`;
  const [planned, simulated] = [await type(`plan ${cost}`), await type(`${run} ${cost}`)];
  t.deepEqual([planned.code, simulated.code], [1, 1]);
  t.is(simulated.json.capacity.monthlyCost, planned.json.monthlyCost);
});

test("a run plans metrics with the capacity at which they were recorded", async (t) => {
  const table = createTable(
    { ProvisionedThroughput: provision(1) },
    { ProvisionedThroughput: provision(20) },
  );
  const metrics = createMetrics({ [writes]: 1, WriteThrottleEvents: 0.5 }, 2);
  const type = withFiles(t, { "t.json": table, "m.csv": metrics });
  t.regex((await type(`${run} ${input} --wcu 20`)).answer, /^Yes/);
});

test("a run that throttles on a GSI with fewer recorded writes names --index-coverage [slow]", async (t) => {
  const metrics = createMetrics({ [writes]: 10, [`by-day ${writes}`]: 0.5 }, 3);
  const type = withFiles(t, { "t.json": createTable(), "m.csv": metrics });
  t.regex((await type(`plan ${input}`)).answer, /^Yes/);
  t.regex((await type(`${run} ${input}`)).answer, /^No\..*GSI by-day\. .*--index-coverage\./);
});

test("series of a GSI that the plan cannot apply make a Yes unknown", async (t) => {
  const type = withFiles(t, {
    "t.json": createTable(),
    "other.csv": createMetrics({ [writes]: 0.5, [`name-index ${reads}`]: 100 }, 5),
    "idle.csv": createMetrics({ [writes]: 0.5, [`name-index ${reads}`]: 0 }, 5),
    "writes.csv": createMetrics({ [reads]: 1, [`by-day ${writes}`]: 100 }, 5),
  });
  const plan = (file: string) => type(`plan --table t.json --workload ${file} ${gate}`);
  const [other, idle, written] = [
    await plan("other.csv"),
    await plan("idle.csv"),
    await plan("writes.csv"),
  ];
  t.deepEqual([other.code, idle.code, written.code], [2, 0, 2]);
  t.regex(other.answer, /^Unknown\. The plan leaves out the metrics of GSI name-index/);
  t.regex(written.answer, /^Unknown\. The plan leaves out the writes of GSI by-day/);
});

test("metrics that CloudWatch marked as incomplete make a Yes unknown", async (t) => {
  const createResults = (StatusCode: string) =>
    JSON.stringify({
      MetricDataResults: [
        { Id: "w", Label: writes, Timestamps: [new Date(0)], Values: [30], StatusCode: "Complete" },
        { Id: "r", Label: reads, Timestamps: [], Values: [], StatusCode },
      ],
    });
  const type = withFiles(t, {
    "partial.json": createResults("PartialData"),
    "complete.json": createResults("Complete"),
  });
  for (const command of ["plan", run]) {
    const { code, answer } = await type(`${command} --workload partial.json ${gate}`);
    t.is(code, 2, command);
    t.regex(answer, /^Unknown\..*the data points that CloudWatch did not return/);
    t.is((await type(`${command} --workload complete.json ${gate}`)).code, 0, command);
  }
});

test("a run names the series that the metrics lack, and a high cost is not an overload", async (t) => {
  const metrics = createMetrics({ [reads]: 1, [writes]: 0.5 }, 1);
  const type = withFiles(t, { "t.json": createTable(), "m.csv": metrics });
  const { code, answer, json } = await type(`${run} ${input} --max-cost 1`);
  t.is(code, 1);
  t.regex(answer, /^No\..*The metrics do not include the reads of GSI by-day/);
  t.is(json.cases[0].facts.failsCapacity, undefined);
  t.is(json.checkSummary, undefined);
});

test("the labels of the manual's export recipe tell a GSI's series from the table's", async (t) => {
  const documents = [
    [`${writes} `, 600],
    [`${writes} GlobalSecondaryIndexName=by-day`, 30],
  ].map(([Label, Sum]) =>
    JSON.stringify({ Label, Datapoints: [{ Timestamp: "2026-12-17T00:00:00+00:00", Sum }] }),
  );
  const type = withFiles(t, { "t.json": createTable(), "m.json": documents.join("\n") });
  t.like((await type("plan --table t.json --workload m.json")).json, {
    resources: [{ write: { peakRequested: 10 } }, { write: { peakRequested: 0.5 } }],
    derivedIndexes: [],
  });
});

test("a run sends as many writes as CloudWatch counted, whatever the table's mean size is", async (t) => {
  const point = { Timestamp: "2026-12-01T10:00:00Z", Sum: 1_200, SampleCount: 300 };
  const table = createTable(
    { ProvisionedThroughput: provision(30), ItemCount: 1_000, TableSizeBytes: 500_000 },
    {
      ProvisionedThroughput: provision(8),
      Projection: { ProjectionType: "INCLUDE", NonKeyAttributes: ["state"] },
    },
  );
  const metrics = JSON.stringify({ Label: writes, Datapoints: [point] });
  const type = withFiles(t, { "t.json": table, "m.json": metrics });
  const { code, json } = await type(`${run} --table t.json --workload m.json ${gate}`);
  t.deepEqual([code, json.workload.good], [0, 300]);
});

/** Returns a log with `perSecond` lines per second, of which `describe` gives the operation and table. */
const createLog = (lines: number, perSecond: number, describe: (at: number) => string): string =>
  [
    "time,operation,table,key,bytes",
    ...Array.from({ length: lines }, (_, at) => `${at / perSecond},${describe(at)},user-${at},900`),
  ].join("\n");

const skipAllBut = (isValid: (at: number) => boolean) => (at: number) =>
  isValid(at) ? "PutItem,orders" : "BatchWriteItem,orders";

test("a log whose lines are mostly skipped has an unknown answer", async (t) => {
  const type = withFiles(t, {
    "l.csv": createLog(
      200,
      20,
      skipAllBut((at) => at % 20 === 0),
    ),
  });
  for (const command of ["plan", run]) {
    const { code, answer } = await type(`${command} --wcu 5 --workload l.csv --max-throttled 0%`);
    t.is(code, 2);
    t.regex(answer, /^Unknown\. The plan leaves out 190 skipped lines of the log/);
  }
  t.regex((await type("advise l.csv")).answer, /^Unknown\. The plan leaves out 190 skipped/);
});

test("a No does not let a cost limit pass on a part of the log", async (t) => {
  const log = createLog(
    200,
    40,
    skipAllBut((at) => at % 4 === 0),
  );
  const type = withFiles(t, { "l.csv": log });
  for (const command of ["plan", run]) {
    const { code, answer } = await type(`${command} --wcu 2 --workload l.csv --max-cost 10`);
    t.regex(answer, /^No\b/);
    t.is(code, 2, command);
  }
});

test("fewer skipped lines matter if the target would be missed with them [slow]", async (t) => {
  // 6 of the 10 requests per second can be replayed.
  const type = withFiles(t, {
    "l.csv": createLog(
      600,
      10,
      skipAllBut((at) => at % 5 < 3),
    ),
  });
  const getCode = async (flags: string) => (await type(`plan --workload l.csv ${flags}`)).code;
  t.is(await getCode(`--wcu 7 ${gate}`), 2);
  t.is(await getCode("--wcu 7 --max-throttled 50%"), 0);
  t.is(await getCode(`--wcu 12 ${gate}`), 0);
  t.is(await getCode(`--wcu 3 ${gate}`), 1);
  // The replayed requests cost $9.86 per month, and all of them $16.43.
  t.is(await getCode("--max-cost 12"), 2);
  t.is(await getCode("--max-cost 20"), 0);
  t.is((await type(`${run} --workload l.csv --wcu 7 ${gate}`)).code, 2);
});

test("a skipped batch counts with the size that its line states", async (t) => {
  const operations = skipAllBut((at) => at % 10 > 0);
  const small = createLog(2_000, 20, operations);
  const large = small.replaceAll(/(Batch.*),900/g, "$1,20000");
  const type = withFiles(t, { "small.csv": small, "large.csv": large });
  const plan = async (file: string) => (await type(`plan --workload ${file} --max-cost 50`)).code;
  t.deepEqual([await plan("small.csv"), await plan("large.csv")], [0, 2]);
});

test("one bad line among many leaves the answer and the advice as they are [slow]", async (t) => {
  const type = withFiles(t, {
    "l.csv": createLog(
      900,
      10,
      skipAllBut((at) => at !== 7),
    ),
  });
  t.is((await type("plan --wcu 12 --workload l.csv --max-throttled 0%")).code, 0);
  const { answer, json } = await type("advise l.csv --wcu 5");
  t.regex(answer, /^Recommended/);
  t.is(json.warnings.filter((text: string) => text.includes("1 of 900 lines")).length, 1);
});

test("skipped lines of another table are not demand on this one", async (t) => {
  const describe = (at: number) => (at % 20 === 0 ? "PutItem,orders" : "Query,users");
  const events = Array.from({ length: 200 }, (_, at) => {
    const [eventName, tableName] = describe(at).split(",");
    const requestParameters = { tableName, key: { id: `user-${at}` } };
    return JSON.stringify({ eventTime: new Date(at * 1e3), eventName, requestParameters });
  });
  const type = withFiles(t, {
    "t.json": createTable(),
    "l.csv": createLog(200, 1, describe),
    "commas.csv": createLog(200, 1, describe).replaceAll(",900", ",900,"),
    "l.jsonl": events.join("\n"),
  });
  for (const file of ["l.csv", "commas.csv", "l.jsonl"]) {
    t.is((await type(`plan --table t.json --workload ${file} ${gate}`)).code, 0, file);
    t.is((await type(`plan --workload ${file} ${gate}`)).code, 2, file);
  }
});

test("a log that cannot be read to its end has an unknown answer", async (t) => {
  const entries = Array.from({ length: 50 }, (_, time) => ({ time, operation: "put", key: "a" }));
  const text = JSON.stringify(entries, undefined, 2).replace('"time": 10,', '"time": ?,');
  const { code, answer } = await withFiles(t, { "l.json": text })(`plan --workload l.json ${gate}`);
  t.is(code, 2);
  t.regex(answer, /^Unknown\. The plan leaves out the part of the log that cannot be read/);
});

test("the bill and the answer have one cost if reads miss items that were not preloaded [slow]", async (t) => {
  const type = withFiles(t, {});
  const command = `${run} --rate 40/s --writes 0 --keys 1M --item-bytes 20KB --duration 1s --bill`;
  const { capacity, bill } = (await type(command)).json;
  t.is(capacity.monthlyCost.toFixed(2), "32.85");
  t.is(bill.cases[0].month.onDemand.toFixed(2), "32.85");
  t.true(bill.cases[0].assumesMoreItems);
  const empty = (await type(`${command} --items 0`)).json;
  t.is(empty.bill.cases[0].month.onDemand.toFixed(2), empty.capacity.monthlyCost.toFixed(2));
  t.is(empty.bill.cases[0].assumesMoreItems, undefined);
});
