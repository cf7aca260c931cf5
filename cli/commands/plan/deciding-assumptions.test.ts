import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const createTable = (projection: string, indexWcu?: number) => ({
  TableName: "orders",
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  ...(indexWcu === undefined
    ? { BillingMode: "PAY_PER_REQUEST" }
    : { ProvisionedThroughput: { ReadCapacityUnits: 100, WriteCapacityUnits: 200 } }),
  GlobalSecondaryIndexes: [
    {
      IndexName: "by-status",
      KeySchema: [
        { AttributeName: "status", KeyType: "HASH" },
        { AttributeName: "updated", KeyType: "RANGE" },
      ],
      Projection: { ProjectionType: projection },
      ...(indexWcu && {
        ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: indexWcu },
      }),
    },
  ],
});

async function plan(t: ExecutionContext, line: string, file?: readonly [string, string]) {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { type, directory } = createTestCli(t).with({ scenarios });
  if (file) writeFileSync(join(directory, file[0]), file[1]);
  const args = ["plan", "--no-report", ...line.split(" ")];
  const { out, err } = await type(...args);
  t.is(err, "");
  const text = out.replaceAll("\u00a0", " ");
  return {
    text,
    headline: text.split("\n")[0]!,
    json: JSON.parse((await type(...args, "--json")).out),
  };
}

const tableFile = (table: object) => ["table.json", JSON.stringify(table)] as const;

test("the headline says that inserts would overload a KEYS_ONLY index", async (t) => {
  const line = "--table table.json --rate 100/s --writes 1 --length 1h";
  const file = tableFile(createTable("KEYS_ONLY", 5));
  const { headline, json } = await plan(t, line, file);
  const [, flags] =
    /^answer: Yes\..* If every put is an insert \((.*?)\), the answer is no, with 9\d/.exec(
      headline,
    ) ?? [];
  // Each insert costs one index write, and the GSI serves 5 of 100.
  t.like(json.opposites[0], { assumption: "--keys", changesAnswer: true });
  t.is(
    (await plan(t, `${line} ${flags}`, file)).json.throttledShare,
    json.opposites[0].throttledShare,
  );
});

test("the headline says that an invented hot key decides the answer", async (t) => {
  const { headline, text } = await plan(
    t,
    "--rate 12000/s --writes 1 --warm-wcu 40000 --length 1h",
  );
  t.regex(
    headline,
    /^answer: No\..* If keys are evenly spread \(--keys 10000\), the answer is yes\./,
  );
  t.regex(text, /Zipf distribution/);
});

test("two defaults that each cause throttling are named together", async (t) => {
  const { headline } = await plan(t, "--rate 20000/s --writes 1 --length 1h");
  t.regex(
    headline,
    /evenly spread and the table has served this traffic before \(--keys 10000 --warm-wcu 40000\), the answer is yes/,
  );
});

test("throttling by the previous peak is called the worst case", async (t) => {
  const { headline } = await plan(t, "--rate 6000/s --writes 1 --keys 100k --length 2h");
  t.regex(headline, /This is the worst case.*\(--warm-wcu 12000\), the answer is yes/);
});

test("the headline says that a new table with auto scaling is throttled", async (t) => {
  const line = "--wcu 5..1000 --rate 100/s --length 1h";
  t.regex((await plan(t, line)).headline, /^answer: Yes\..*\(--start new\), the answer is no/);
  t.notRegex((await plan(t, `${line} --start in-service`)).headline, /--start/);
});

test("the headline says that a GSI key with few values would be hot", async (t) => {
  const line = "--table table.json --rate 3500/s --writes 1 --keys 100k --items 100k --length 1h";
  const { headline } = await plan(t, line, tableFile(createTable("ALL")));
  t.regex(
    headline,
    /^answer: Yes\..*\(--attributes status=3,updated=sequential:1e9\), the answer is no/,
  );
});

test("a cost that differs by over 20% is in the headline", async (t) => {
  // Inserts add 289 GB in a month, about $30 of storage on top of $57 of capacity.
  const { headline } = await plan(t, "--wcu 100 --rate 100/s --writes 1 --start in-service");
  t.regex(headline, /^answer: Yes\..*\$56\.94 .* If every put is an insert \(.*\), it costs \$8\d/);
});

test("a default that decides nothing is only in the JSON", async (t) => {
  const { headline, text, json } = await plan(t, "--rate 1/s");
  t.notRegex(headline, / If /);
  t.notRegex(text, /Zipf/);
  t.regex(text, /^checked +The answer is the same.* every put is an\s+insert/m);
  t.true(json.assumptions.some(({ flag }: { flag: string }) => flag === "--keys"));
});

test("ignored input and missing traffic are warnings, also in the JSON [slow]", async (t) => {
  const source = `module "more" { source = "example/dynamodb/aws" }
resource "aws_dynamodb_table" "t" {
  name = "notes"
  billing_mode = "PAY_PER_REQUEST"
  hash_key = "id"
}`;
  const { text, json } = await plan(t, "--table main.tf --quiet", ["main.tf", source]);
  t.regex(text, /^answer: .*\nwarning: No traffic was given.*\nwarning: Ignored module\.more/);
  t.is(json.warnings.length, 2);
  t.true(json.tableNotes.includes(json.warnings[1]));
});

test("the peak is labeled as that of a minute", async (t) => {
  const line = "--rate 0/s:1min,10000/s:10s --writes 0 --keys 1 --sort-keys 5 --reads strong";
  t.regex((await plan(t, line)).text, /requested +peak minute [\s\S]*RCU +[\d,]+ +1,667/);
});
