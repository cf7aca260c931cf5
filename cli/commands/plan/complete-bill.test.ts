import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { parseTable } from "../../../aws/table-files/table-definition.ts";
import type { MonthlyBill } from "../../../properties/results/bills.ts";
import { adviseOnCapacity } from "../../../scenarios/advice/advice.ts";
import { planCapacity } from "../../../scenarios/capacity/plan/plan.ts";
import { dollarText } from "../../../sim/parts/text/number-text.ts";
import { createTestCli } from "../../commands.test-helper.ts";

/** The monthly cost of one write unit per second. */
const [onDemandWrite, provisionedWrite] = [1.6425, 0.4745];
const gigabyte = 2 ** 30;

const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
const onDemand = { TableName: "carts", KeySchema, BillingMode: "PAY_PER_REQUEST" };
const recovery = { PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: true } };
const gsi = {
  IndexName: "by-owner",
  KeySchema: [{ AttributeName: "owner", KeyType: "HASH" }],
  Projection: { ProjectionType: "ALL" },
};
const resources = (Type: string, Properties: object) => ({
  Resources: { T: { Type, Properties } },
});
const globalTable = (properties: object = {}) =>
  resources("AWS::DynamoDB::GlobalTable", {
    ...onDemand,
    TimeToLiveSpecification: { AttributeName: "until", Enabled: true },
    Replicas: ["us-east-1", "us-east-2", "us-west-2"].map((Region) => ({ Region })),
    ...properties,
  });
const inSaoPaulo = {
  Table: { ...onDemand, TableArn: "arn:aws:dynamodb:sa-east-1:000000000000:table/carts" },
};

const read = (document: object | string) =>
  parseTable(typeof document === "string" ? document : JSON.stringify(document)).described;

const findLine = ({ lines }: MonthlyBill, what: string) => lines.find((line) => line.what === what);

function isNear(t: ExecutionContext, actual: number | undefined, expected: number, share = 0.005) {
  t.true(Math.abs(actual! - expected) <= share * expected, `${actual} is not about ${expected}`);
}

async function run(t: ExecutionContext, line: string, files: Record<string, unknown> = {}) {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { type, directory } = createTestCli(t).with({ scenarios });
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(directory, name), JSON.stringify(content));
  }
  const { out, code } = await type(...line.split(" "), "--no-report");
  return { code, text: out.replaceAll(/\s+/g, " "), json: () => JSON.parse(out) };
}

const inserts = { rate: "100/s", writes: "1", keys: "sequential:1G", items: "0" };
const expiring = { ...inserts, attributes: "until=1h" };

test("each TTL deletion is a billed write in the other Regions, also before the first one", (t) => {
  for (const length of ["1min", "7d"]) {
    const plan = planCapacity({ table: read(globalTable()), load: { ...expiring, length } });
    isNear(t, findLine(plan.bill, "replicated TTL deletions")?.onDemand, 200 * onDemandWrite);
    isNear(t, plan.monthlyCost, 500 * onDemandWrite);
  }
  const load = { ...expiring, length: "1h" };
  const indexed = planCapacity({
    table: read(globalTable({ GlobalSecondaryIndexes: [gsi] })),
    load,
  });
  isNear(t, findLine(indexed.bill, "replicated TTL deletions")?.onDemand, 400 * onDemandWrite);
  const scaled = planCapacity({ table: read(globalTable()), load: { ...load, wcu: "1..900:50%" } });
  isNear(t, scaled.bill.capacity.write, 3 * 400);
});

test("TTL deletions are free in one Region, and items that are rewritten do not expire", (t) => {
  const single = read(globalTable({ Replicas: [{ Region: "us-east-1" }] }));
  const plans = [
    planCapacity({ table: single, load: { ...expiring, length: "1h" } }),
    planCapacity({ table: read(globalTable()), load: { ...expiring, keys: "100", length: "1h" } }),
  ];
  for (const { bill } of plans) t.is(findLine(bill, "replicated TTL deletions"), undefined);
});

test("point-in-time recovery is read from every format, for each replica [slow]", (t) => {
  const terraform = (body: string) =>
    `resource "aws_dynamodb_table" "t" {\nname = "carts"\nhash_key = "id"\nbilling_mode = "PAY_PER_REQUEST"\n${body}\n}`;
  const enabled = (value: boolean) => `point_in_time_recovery {\nenabled = ${value}\n}`;
  const replica = 'replica {\nregion_name = "eu-west-1"\npoint_in_time_recovery = true\n}';
  const template = resources("AWS::DynamoDB::Table", { ...onDemand, ...recovery });
  const backups = (PointInTimeRecoveryStatus: string) => ({
    Table: onDemand,
    ContinuousBackupsDescription: { PointInTimeRecoveryDescription: { PointInTimeRecoveryStatus } },
  });
  const cases = [
    [template, 1],
    [{ service: "shop", provider: {}, resources: template }, 1],
    [resources("AWS::Serverless::SimpleTable", { TableName: "carts", ...recovery }), 1],
    [globalTable({ Replicas: [{ Region: "a" }, { Region: "b", ...recovery }] }), 1],
    [backups("ENABLED"), 1],
    [backups("DISABLED"), undefined],
    [terraform(enabled(true)), 1],
    [terraform(enabled(false)), undefined],
    [terraform(`${enabled(true)}\n${replica}`), 2],
  ] as const;
  for (const [document, regions] of cases) {
    const { pitrRegions, notes = [] } = read(document);
    t.is(pitrRegions, regions, JSON.stringify(document));
    t.notRegex(notes.join(" "), /recovery|backups/i);
  }
});

test("point-in-time recovery costs $0.20 per GB of the table, without GSIs or a free tier", (t) => {
  const sized = {
    ...onDemand,
    TableSizeBytes: 100 * gigabyte,
    GlobalSecondaryIndexes: [{ ...gsi, IndexSizeBytes: 50 * gigabyte }],
  };
  const cost = (document: object, flags = {}) => {
    const load = { rate: "1/s", writes: "0", length: "1min", ...flags };
    return findLine(planCapacity({ table: read(document), load }).bill, "point-in-time recovery")
      ?.onDemand;
  };
  isNear(t, cost({ ...sized, ...recovery }), 20);
  isNear(t, cost(sized, { pitr: "on" }), 20);
  isNear(t, cost(globalTable(), { pitr: "on", stored: "100GB" }), 60);
  t.is(cost({ ...sized, ...recovery }, { pitr: "off" }), undefined);
  t.is(cost(sized), undefined);
});

test("only an increase of warm throughput is charged, once, and in every Region", (t) => {
  const plan = (document: object, flags = {}) =>
    planCapacity({ table: read(document), load: { rate: "1/s", length: "1min", ...flags } });
  const WarmThroughput = { WriteUnitsPerSecond: 24_000, ReadUnitsPerSecond: 12_000 };
  const existing = { Table: { ...onDemand, WarmThroughput, TableStatus: "ACTIVE" } };
  const warmed = plan(onDemand, { warmWcu: "24000", warmRcu: "22000" });
  t.deepEqual(warmed.bill.prewarming, { write: 20_000, read: 10_000, dollars: 14.3 });
  t.is(warmed.monthlyCost, plan(onDemand).monthlyCost);
  t.is(plan(globalTable({ WarmThroughput })).bill.prewarming?.write, 60_000);
  t.is(plan(existing).bill.prewarming, undefined);
  t.is(plan(existing, { warmWcu: "25000" }).bill.prewarming?.write, 1_000);
});

test("the output names the price Region and the free storage, and the table's other Region", async (t) => {
  const line = "plan --table t.json --rate 100/s --writes 1 --stored 30GB --length 1h";
  const { text } = await run(t, line, { "t.json": inSaoPaulo });
  t.regex(text, /assumed .*us-east-1 prices with 25 GB of free storage \(--prices\)/);
  const { answer, pricing } = (await run(t, `${line} --json`, { "t.json": inSaoPaulo })).json();
  t.regex(answer.sentence, /in sa-east-1, but all prices here are those of us-east-1 \(--prices\)/);
  t.like(pricing, { region: "us-east-1", unpricedRegions: ["sa-east-1"] });
  t.is(pricing.free["storage-gigabyte-month"], 25);
});

test("a price file for the table's Region ends the warning, and can price recovery", async (t) => {
  const prices = {
    region: "sa-east-1",
    date: "2026-01",
    "on-demand-write-unit": 1e-6,
    "on-demand-read-unit": 2e-7,
    "provisioned-write-unit-hour": 1e-3,
    "provisioned-read-unit-hour": 2e-4,
    "storage-gigabyte-month": 0.4,
    "streams-read": 3e-7,
  };
  const line =
    "plan --table t.json --prices p.json --rate 1/s --writes 0 --stored 10GB --pitr on --length 1min";
  const { text } = await run(t, line, { "t.json": inSaoPaulo, "p.json": prices });
  t.notRegex(text, /all prices here/);
  t.regex(text, /has no point-in-time-recovery-gigabyte-month, so that of us-east-1 is used/);
  const complete = { ...prices, "point-in-time-recovery-gigabyte-month": 0.3 };
  const { bill } = (
    await run(t, `${line} --json`, { "t.json": inSaoPaulo, "p.json": complete })
  ).json();
  isNear(t, findLine(bill, "point-in-time recovery")?.onDemand, 3);
});

test("a growing table's answer gives month 12, which --max-cost limits", async (t) => {
  const line = "plan --rate 100/s --writes 1 --sort-keys time --item-bytes 4KB --length 1h --quiet";
  const { text, code } = await run(t, `${line} --max-cost 1000`);
  t.regex(text, /No\..*\$779\.12 in the first month .* \$3,603\.31 in month 12, above the limit/);
  t.is(code, 1);
  t.is((await run(t, `${line} --max-cost 3700`)).code, 0);
});

test("the number of keys and TTL limit the storage of month 12", (t) => {
  const storedInMonth12 = (document: object, load: Record<string, string>) =>
    planCapacity({ table: read(document), load: { ...load, length: "1h" } }).usage.storageGrowth
      ?.month12;
  isNear(t, storedInMonth12(onDemand, { ...inserts, keys: "sequential:500M" }), 500e6 * 1_100);
  // An item is deleted a day after it expires, on average.
  const table = { ...onDemand, TimeToLiveSpecification: { AttributeName: "until" } };
  isNear(t, storedInMonth12(table, { ...inserts, attributes: "until=59d" }), 60 * 8.64e6 * 1_100);
});

test("an on-demand table is priced for the requested traffic", async (t) => {
  const line = "plan --rate 30000/s:1h --writes 1 --keys 1M --max-cost 20000 --json";
  const { code, json } = await run(t, line);
  t.true(json().throttledShare > 0.5);
  isNear(t, json().monthlyCost, 30_000 * onDemandWrite);
  t.is(code, 1);
});

test("auto scaling is priced in steady state", (t) => {
  const plan = (load: Record<string, string>) =>
    planCapacity({ load: { wcu: "5..40000", rcu: "1", writes: "1", keys: "1M", ...load } });
  for (const length of ["10s", "1h", "1d"]) {
    isNear(t, plan({ start: "new", rate: "700/s", length }).bill.capacity.write, 1_000);
  }
  const phases = "100/s:10min,1000/s:10min";
  const repeated = plan({
    rate: Array(5 * 72)
      .fill(phases)
      .join(","),
  });
  const once = plan({ rate: phases });
  isNear(t, once.monthlyCost, repeated.monthlyCost, 0.02);
  t.true(once.usage.capacity.write < once.bill.capacity.write / 2);
});

test("a provisioned table cannot meet --max-cost by throttling or by its burst capacity", async (t) => {
  const line = "plan --wcu 100 --rcu 1 --writes 1 --keys 1k --items 1k --rate 300/s";
  for (const flags of ["--length 1h", "--length 1min --start in-service"]) {
    const { text, code } = await run(t, `${line} ${flags} --max-cost 100`);
    t.regex(
      text,
      /No\..*costs \$47\.54 per month.* busiest minute would cost \$142\.44 per month, above/,
    );
    t.is(code, 1);
  }
  t.is((await run(t, `${line} --length 1h --max-cost 150`)).code, 0);
  t.is((await run(t, `${line} --length 1h --max-cost 100 --max-throttled 70%`)).code, 0);
});

test("advice gives the same month 12, pre-warming charge and price Region [slow]", (t) => {
  const load = { rate: "6000/s:2min,100/s:58min", writes: "1", sortKeys: "time", keys: "1M" };
  const table = read(inSaoPaulo);
  const { cures, warnings } = adviseOnCapacity({ table, load, skipsLatency: true });
  const { monthlyCost, month12Cost } = planCapacity({ table, load: cures[0]!.load });
  t.is(cures[0]!.month, monthlyCost);
  const text = warnings.join(" ");
  t.true(text.includes(`${dollarText(month12Cost!)} in month 12`), text);
  t.regex(text, /Pre-warming costs about \$\d.* in sa-east-1, but/);
});

test("the bill of a run has the same charges as a plan [slow]", async (t) => {
  const flags =
    "--table t.json --rate 100/s --writes 1 --keys 1G --items 0 --attributes until=1h --length 2s --pitr on --warm-wcu 5000 --json";
  const files = { "t.json": globalTable() };
  const plan = (await run(t, `plan ${flags}`, files)).json();
  const { bill } = (await run(t, `run my-table --seed 1 --bill ${flags}`, files)).json();
  isNear(t, bill.cases[0].month.onDemand, plan.monthlyCost);
  isNear(
    t,
    findLine(bill.cases[0], "replicated TTL deletions")?.onDemand,
    200 * onDemandWrite,
    0.02,
  );
  t.is(bill.cases[0].prewarming.write, 3_000);
  t.deepEqual(bill.unpricedRegions, ["us-east-2", "us-west-2"]);
});

test("the bill of a throttled run is for the requested traffic in steady state [slow]", async (t) => {
  const line =
    "run my-table --seed 1 --wcu 5..1000 --rcu 1 --start new --rate 70/s --writes 1 --length 3s --bill --json";
  const [bill] = (await run(t, line)).json().bill.cases;
  t.true(bill.throttled > 100);
  isNear(t, bill.month.onDemand, 70 * onDemandWrite);
  // Auto scaling rises from the minimum of a new table, and stops just above the 100 WCU of its target.
  const planned = planCapacity({
    load: { wcu: "5..1000", rcu: "1", start: "new", rate: "70/s", writes: "1" },
  });
  t.is(bill.month.provisioned, planned.monthlyCost);
  t.true(Math.abs(planned.monthlyCost / (100 * provisionedWrite) - 1) < 0.02);
});

test("the bill of a scenario file has the charges of its table [slow]", async (t) => {
  const files = {
    "t.json": inSaoPaulo,
    "s.json": {
      table: { file: "t.json", pitr: "on", tableClass: "standard-ia" },
      workload: { rate: "10/s" },
      duration: "1s",
      systems: ["dynamodb"],
    },
  };
  const { bill } = (await run(t, "run ./s.json --seed 1 --bill --json", files)).json();
  t.like(bill.cases[0], {
    tableClass: "standard-ia",
    untold: [],
  });
  t.true(bill.cases[0].lines.some(({ what }: { what: string }) => /recovery/.test(what)));
  t.deepEqual(bill.unpricedRegions, ["sa-east-1"]);
});

test("existing items are billed with their overhead if their number is known", (t) => {
  const load = { rate: "1/h", writes: "0", stored: "14.6GB" };
  const getBilledSize = (flags: object): number =>
    planCapacity({ load: { ...load, ...flags } }).storedBytes.start / gigabyte;
  t.is(getBilledSize({}).toFixed(1), "14.6");
  t.is(getBilledSize({ itemBytes: "40B" }).toFixed(1), (14.6 * (140 / 40)).toFixed(1));
});

test("the initial size includes the workload's items, as far as they fit", (t) => {
  const load = { rate: "1/s", writes: "0", itemBytes: "100KB", keys: "100k" };
  const getBilledItems = (flags: object, table = {}): number =>
    planCapacity({ table, load: { ...load, ...flags } }).storedBytes.start / (102_400 + 100);
  t.is(getBilledItems({ stored: "3000000KB" }), 30_000);
  t.is(getBilledItems({ stored: "3000000KB", items: "5000" }), 30_000);
  t.is(getBilledItems({ stored: "3000000KB", items: "50000" }), 50_000);
  t.is(
    getBilledItems({ stored: "3000000KB", attributes: "until=1h" }, { expiry: "until" }),
    30_000,
  );
});

for (const [title, flags, expected] of [
  ["the free tier", "--wcu 25 --rate 1/s", /free tier covers \$14\.23/],
  [
    "a job",
    "--rate 17000/s:1min --writes 1 --keys 1M --item-bytes 100B",
    /occurrence costs \$0\.638\./,
  ],
  ["a single run", "--rate 0..2000/s:1h --writes 1 --keys 1M", /occurrence costs \$2\.25\./],
  ["an exceeded limit first", "--rate 100/s --max-cost 1", /^No\. It costs .* The table serves/],
  ["copied capacity", "--rcu 600 --rate 600/s --writes 0", /WCU that it needs \(--wcu 1\)/],
  ["the measured read limit", "--rate 8000/s --writes 0 --keys 1", /measured 4,500 RCU/],
] as const) {
  test(`the answer names ${title}`, async (t) => {
    t.regex((await run(t, `plan ${flags} --json`)).json().answer.sentence, expected);
  });
}

test("queries of a table that fills are priced at their mean size in the month [slow]", async (t) => {
  const flags = "--rate 20/s --requests query=1,put=1 --keys 100k --sort-keys time --limit 25";
  const plan = async (more: string) => (await run(t, `plan ${flags} ${more} --json`)).json();
  const [day, month] = [await plan("--length 1d"), await plan("--length 30d")];
  t.true(Math.abs(day.monthlyCost / month.monthlyCost - 1) < 0.01);
  const { answer } = await plan("--wcu 20 --rcu 25");
  t.regex(answer.sentence, /^Yes\..* lasts 30 days \(--duration 30d\), the answer is no/);
});

test("throttled inserts use no storage, unless the cost is that of serving every request", async (t) => {
  const plan = async (wcu: number, rate: number) =>
    (
      await run(t, `plan --wcu ${wcu} --rcu 1 --rate ${rate}/s --writes 1 --keys latest --json`)
    ).json();
  const [throttled, slow, sufficient] = [
    await plan(21, 210),
    await plan(21, 21),
    await plan(210, 210),
  ];
  isNear(t, throttled.monthlyCost, slow.monthlyCost);
  isNear(t, throttled.month12Cost, slow.month12Cost);
  isNear(t, throttled.unthrottledCost.dollars, sufficient.monthlyCost);
  isNear(t, throttled.unthrottledCost.month12Dollars, sufficient.month12Cost);
  t.deepEqual(throttled.bill.month12.onDemand, sufficient.bill.month12.onDemand);
});

test("the worst moment of a slow workload has its rate", async (t) => {
  const { worstMoment } = (await run(t, "plan --rate 12/min --json")).json();
  t.like(worstMoment.load, { rate: "0.2/s", length: "50s" });
});
