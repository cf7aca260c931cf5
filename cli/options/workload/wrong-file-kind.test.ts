import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

/** Minimal samples of files that users may supply, with the expected error for each. */
const files: readonly (readonly [name: string, text: string, said: RegExp])[] = [
  [
    "insights.json",
    '{"KeyLabels":[],"AggregationStatistic":"Sum","Contributors":[{"Datapoints":[]}]}',
    /a Contributor Insights report.*expected the hottest key's share of requests, passed with --keys/,
  ],
  [
    "model.json",
    '{"ModelName":"Shop","DataModel":[]}',
    /a NoSQL Workbench data model: expected it to be passed with --table/,
  ],
  [
    "table.json",
    '{"Table":{"KeySchema":[]}}',
    /a table description: expected it to be passed with --table/,
  ],
  ["batch.json", '{"orders":[{"PutRequest":{"Item":{"pk":{"S":"a"}}}}]}', /batch-write-item input/],
  [
    "template.yaml",
    "Resources:\n  Orders:\n    Type: AWS::DynamoDB::Table\n",
    /a CloudFormation template: expected it to be passed with --table/,
  ],
  [
    "plan.json",
    '{"format_version":"1.2","terraform_version":"1.9.0"}',
    /a Terraform plan or state: expected it to be passed with --table/,
  ],
  [
    "main.tf",
    'resource "aws_dynamodb_table" "orders" {\n  hash_key = "pk"\n}\n',
    /Terraform source code \(HCL\): expected it to be passed with --table/,
  ],
  ["export.json", '{"Item":{"pk":{"S":"a"}}}\n{"Item":{"pk":{"S":"b"}}}\n', /a table export/],
  ["app.log", "2026-01-02 10:00:00,123 INFO [web] Store - PutItem key=a\n", /an application log/],
  [
    "sdk.log",
    "[AWS dynamodb 200 0.012s 0 retries] putItem({ TableName: 'orders' })\n",
    /an AWS SDK log/,
  ],
  [
    "workloada",
    "# benchmark\nrecordcount=1000\nreadproportion=0.5\n",
    /a YCSB workload file: expected one of preset:ycsb-a/,
  ],
  ["k6.csv", "metric_name,timestamp,metric_value,check\nhttp_reqs,1,1,\n", /k6 output/],
  [
    "locust.csv",
    "Timestamp,User Count,Type,Name\n1777888800,10,,Aggregated\n",
    /a Locust statistics file/,
  ],
  [
    "jmeter.jtl",
    "timeStamp,elapsed,label,responseCode\n1777888800000,12,PutItem,200\n",
    /JMeter output/,
  ],
];

test("the error for a file that is not a request log names its type and what to use instead", async (t) => {
  const { type, directory } = createTestCli(t);
  for (const [name, text, said] of files) {
    writeFileSync(join(directory, name), text);
    const { code, err } = await type("run", "all-well", "--workload", name);
    t.is(code, 254, name);
    t.true(err.startsWith(`quorate: ${name} is `), err);
    t.regex(err, said);
  }
});
