import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../commands.test-helper.ts";

/** Minimal samples of files that users may supply, with the expected error for each. */
const files: readonly (readonly [name: string, text: string, said: RegExp])[] = [
  [
    "insights.json",
    '{"KeyLabels":[],"AggregationStatistic":"Sum","Contributors":[{"Datapoints":[]}]}',
    /a report of Contributor Insights.*expected the share of the hottest key behind --keys/,
  ],
  [
    "model.json",
    '{"ModelName":"Shop","DataModel":[]}',
    /a data model of NoSQL Workbench: expected it behind --table/,
  ],
  [
    "table.json",
    '{"Table":{"KeySchema":[]}}',
    /the description of a table: expected it behind --table/,
  ],
  [
    "batch.json",
    '{"orders":[{"PutRequest":{"Item":{"pk":{"S":"a"}}}}]}',
    /the input of batch-write-item/,
  ],
  [
    "template.yaml",
    "Resources:\n  Orders:\n    Type: AWS::DynamoDB::Table\n",
    /a CloudFormation template: expected it behind --table/,
  ],
  [
    "plan.json",
    '{"format_version":"1.2","terraform_version":"1.9.0"}',
    /a plan or state of Terraform: expected it behind --table/,
  ],
  [
    "main.tf",
    'resource "aws_dynamodb_table" "orders" {\n  hash_key = "pk"\n}\n',
    /in Terraform's own language: expected its plan behind --table/,
  ],
  [
    "export.json",
    '{"Item":{"pk":{"S":"a"}}}\n{"Item":{"pk":{"S":"b"}}}\n',
    /an export of a table's items/,
  ],
  [
    "app.log",
    "2026-01-02 10:00:00,123 INFO [web] Store - PutItem key=a\n",
    /the log of an application/,
  ],
  [
    "sdk.log",
    "[AWS dynamodb 200 0.012s 0 retries] putItem({ TableName: 'orders' })\n",
    /the log of an AWS SDK/,
  ],
  [
    "workloada",
    "# benchmark\nrecordcount=1000\nreadproportion=0.5\n",
    /a workload of YCSB: expected preset:ycsb-a/,
  ],
  ["k6.csv", "metric_name,timestamp,metric_value,check\nhttp_reqs,1,1,\n", /the results of k6/],
  [
    "locust.csv",
    "Timestamp,User Count,Type,Name\n1777888800,10,,Aggregated\n",
    /the statistics of Locust/,
  ],
  [
    "jmeter.jtl",
    "timeStamp,elapsed,label,responseCode\n1777888800000,12,PutItem,200\n",
    /the results of JMeter/,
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
