import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import type { CaseBill } from "../../../properties/results/bills.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
const tables = fileURLToPath(new URL("../../../docs/example/tables.yaml", import.meta.url));
const gigabyte = 1_073_741_824;

/** Runs `my-table` with a bill. `table` is a DescribeTable result, or a name in the example file. */
async function run(t: ExecutionContext, flags: string, table?: object | string) {
  const { type, directory } = createTestCli(t).with({ scenarios });
  const file = typeof table === "string" ? `${tables}#${table}` : join(directory, "table.json");
  if (typeof table === "object") {
    const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
    const BillingModeSummary = { BillingMode: "PAY_PER_REQUEST" };
    writeFileSync(
      file,
      JSON.stringify({ Table: { TableName: "things", KeySchema, BillingModeSummary, ...table } }),
    );
  }
  const words = [
    "run",
    "my-table",
    "--seed",
    "1",
    "--no-report",
    ...(flags.includes("--sort-keys time") ? [] : ["--items", "10"]),
    ...flags.split(" "),
  ];
  const { out, err } = await type(...words, ...(table === undefined ? [] : ["--table", file]));
  t.is(err, "");
  return out;
}

const bill = async (
  t: ExecutionContext,
  flags: string,
  table?: object | string,
): Promise<CaseBill> => JSON.parse(await run(t, `${flags} --bill --json`, table)).bill.cases[0];

const line = ({ lines }: CaseBill, what: string) => lines.find((each) => each.what === what)!;

const cents = (dollars: number): number => Math.round(dollars * 100) / 100;

test("a Lambda function's stream reads are free", async (t) => {
  const result = await bill(t, "--function batch=100 --rate 10/s --length 3s");
  t.true(line(result, "stream reads").month > 2_500_000);
  t.is(line(result, "stream reads").onDemand, 0);
  // Three writes and seven eventually consistent reads per second.
  t.is(cents(result.month.onDemand), 6.08);
});

test("each Region of a global table has 25 GB of free storage", async (t) => {
  const result = await bill(t, "--stored 27GB --rate 10/s --length 1s --keys 10", "Carts");
  t.is(cents(line(result, "storage").onDemand), 1);
});

test("the month follows the configured rate, whichever requests were drawn [slow]", async (t) => {
  for (const flags of ["--seed 1", "--seed 2", "--seed 3", "--length 1ms"]) {
    t.is(cents((await bill(t, `--rate 1/s ${flags}`)).month.onDemand), 0.61, flags);
  }
});

test("the month weights each phase by its duration", async (t) => {
  const result = await bill(t, "--rate 30/s:1s,0/s:2s --writes 1");
  t.is(Math.round(line(result, "writes").month), 10 * 730 * 3_600);
});

test("provisioned capacity is billed even if the run has no request", async (t) => {
  const result = await bill(t, "--rate 50/day --wcu 80");
  t.is(cents(result.month.provisioned), 45.55);
  t.is(line(result, "writes").run, 0);
});

test("storage growth is billed", async (t) => {
  const flags = "--rate 100/s --writes 1 --sort-keys time --item-bytes 4KB --length 1s";
  const result = await bill(t, flags);
  const added = (100 * (4_096 + 100) * 730 * 3_600) / gigabyte;
  t.true(Math.abs(result.growth!.to / added - 1) < 0.01);
  t.true(Math.abs(line(result, "storage").onDemand - (added / 2 - 25) * 0.25) < 1.5);
});

test("a run that a plan cannot model is billed without storage growth [slow]", async (t) => {
  const result = await bill(t, "--rate 20/s --length 1s --set admission=static");
  t.deepEqual(result.untold, ["the growth of storage"]);
});

test("the initial size includes the preloaded items, with or without a plan [slow]", async (t) => {
  for (const model of ["", " --set admission=static"]) {
    const flags = `--stored 30GB --item-bytes 400KB --rate 1/s --writes 0 --length 1s${model}`;
    const [few, many] = [await bill(t, flags), await bill(t, `${flags} --items 1000`)];
    t.is(cents(line(many, "storage").onDemand), cents(line(few, "storage").onDemand), model);
  }
});

test("existing data that scans do not read is reported, also with --quiet [slow]", async (t) => {
  const flags = "--stored 100GB --requests scan --rate 1/s --length 2s --quiet";
  t.regex(await run(t, flags), /not scanned +Scans read only the simulated items/);
  // A scan of 100 GB takes 13 million read units, which cost $1.64.
  t.true(line(await bill(t, flags), "reads").onDemand! > 1.6 * 2_628_000);
  t.notRegex(await run(t, "--stored 100GB --rate 1/s --length 2s --quiet"), /not scanned/);
});

test("the free provisioned capacity is named with its value [slow]", async (t) => {
  const out = await run(t, "--wcu 80 --rate 5/s --length 2s --bill --quiet");
  t.regex(out.replaceAll(/\s+/g, " "), /25 WCU and 25 RCU per Region are not deducted.*\$14\.24/);
});

test("Standard-IA storage has its own price and no free tier", async (t) => {
  const result = await bill(t, "--rate 10/s --writes 1 --keys 10 --length 1s", {
    TableSizeBytes: 200 * gigabyte,
    TableClassSummary: { TableClass: "STANDARD_INFREQUENT_ACCESS" },
  });
  t.is(cents(line(result, "storage").onDemand), 20);
  t.is(cents(line(result, "writes").onDemand), cents(26.28 * 0.78));
});

test("the size of an index is billed", async (t) => {
  const result = await bill(t, "--rate 10/s --keys 10 --length 1s", {
    TableSizeBytes: 100 * gigabyte,
    GlobalSecondaryIndexes: [
      {
        IndexName: "by-owner",
        KeySchema: [{ AttributeName: "owner", KeyType: "HASH" }],
        Projection: { ProjectionType: "ALL" },
        IndexSizeBytes: 100 * gigabyte,
      },
    ],
  });
  t.is(cents(line(result, "storage").onDemand), 43.75);
  t.deepEqual(result.untold, []);
});

test("a large table's bill does not depend on --no-report, and its outage is a lower bound [slow]", async (t) => {
  const cli = createTestCli(t).with({ scenarios });
  writeFileSync(join(cli.directory, "f.yaml"), "[{ at: 1s, crash: leader }]");
  const flags =
    "run my-table --seed 4 --stored 2TB --rate 300/s --length 5s --faults f.yaml --bill --quiet";
  const { out } = await cli.type(...flags.split(" "));
  t.is((await cli.type(...flags.split(" "), "--no-report")).out, out);
  t.notRegex(out, /Storage grows/);
  t.regex(out, /writes to at least \d+ of \d+\s+written\s+partitions/i);
});
