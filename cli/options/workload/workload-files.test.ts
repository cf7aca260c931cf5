import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

/** Runs `my-table` on a workload file, and joins the wrapped lines of its output. */
async function run(t: ExecutionContext, workload: string, flags: string, table?: object) {
  const { type, directory } = createTestCli(t).with({ scenarios });
  writeFileSync(join(directory, "workload"), workload);
  writeFileSync(join(directory, "table.json"), JSON.stringify({ Table: table }));
  const command = `run my-table --seed 1 --workload workload ${table ? "--table table.json " : ""}${flags}`;
  const { code, out, err } = await type(...command.split(" "));
  return { code, text: (out + err).replace(/\s+/g, " "), type };
}

const metrics = (period: number, ...rows: readonly (readonly [minute: number, units: number])[]) =>
  [
    `Label,ConsumedWriteCapacityUnits\nStatistic,Sum\nPeriod,${period}`,
    ...rows.map(([minute, units]) => `2026/05/04 10:0${minute}:00,${units}`),
  ].join("\n");

const cloudTrail = (...events: readonly (readonly [name: string, parameters: object])[]): string =>
  JSON.stringify({
    Records: events.map(([eventName, requestParameters], second) => ({
      eventTime: `2026-05-04T10:00:0${second}Z`,
      eventSource: "dynamodb.amazonaws.com",
      eventName,
      requestParameters,
      resources: [{ type: "AWS::DynamoDB::Table" }],
    })),
  });

test("the bill covers the whole length of the metrics, at their stated period [slow]", async (t) => {
  const bill = async (text: string) => (await run(t, text, "--bill --no-report")).text;
  // 120 writes in 10 minutes are 525,600 per month, at $0.625 per million.
  t.regex(await bill(metrics(60, [0, 0], [4, 120], [9, 0])), /total per month \$0\.32[89]/);
  t.regex(await bill(metrics(300, [0, 300])), /total per month \$1\.64/);
  // 4 writes per second need 6 WCU at 70 % utilization.
  t.regex(await bill(metrics(60, [0, 240], [5, 240])), /Provisioned: 6 WCU/);
});

test("a log is read against the table's name and key schema, also on replay [slow]", async (t) => {
  const log = cloudTrail(
    ["PutItem", { tableName: "audit", key: { id: "x" } }],
    ...["p0", "p1", "p2", "p3"].map(
      (id) => ["PutItem", { tableName: "posts", key: { author: "a", id } }] as const,
    ),
  );
  const { code, text, type } = await run(
    t,
    log,
    "--item-bytes 4KB --metrics partitionsWritten --bill --out here",
    {
      TableName: "posts",
      KeySchema: [
        { AttributeName: "author", KeyType: "HASH" },
        { AttributeName: "id", KeyType: "RANGE" },
      ],
      BillingModeSummary: { BillingMode: "PAY_PER_REQUEST" },
    },
  );
  t.is(code, 0, text);
  t.regex(text, /4 requests, 0 lines rejected ignored 1 request to audit/);
  t.regex(text, /partitionsWritten 1 /);
  t.regex(text, /writes 16 /);
  t.regex((await type("replay", "here")).out, /\nidentical — /);
});

test("a file that cannot be replayed is rejected with the true cause", async (t) => {
  const cases = [
    [cloudTrail(["TransactWriteItems", {}]), "", /"TransactWriteItems" cannot be replayed/],
    [metrics(60, [0, 30_000_000]), "", /30,000,000 requests; .* use `quorate plan`/],
    [metrics(60, [0, 0]), "", /its metrics imply no requests/],
    ["time,op,key,bytes\n1,put,a,100", " --item-bytes 4KB", /defines its own item sizes/],
  ] as const;
  for (const [workload, flags, message] of cases) {
    const { code, text } = await run(t, workload, `--no-report${flags}`);
    t.is(code, 254);
    t.regex(text, message);
  }
});
