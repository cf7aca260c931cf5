import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { planCapacity } from "../../scenarios/capacity/plan/plan.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { formatParsedTable, readParsedTable } from "./stored-table.ts";
import { mapping, parse, table } from "./stream-templates.test-helper.ts";

const serverless = (event: string) => `service: shop
provider: { name: aws }
functions:
  index:
    events:
      - stream: { type: dynamodb, arn: !GetAtt Orders.StreamArn, ${event} }
resources:
 Resources:${table()}`;

const fields = `BatchSize: 7, MaximumBatchingWindowInSeconds: 2, ParallelizationFactor: 3,
        MaximumRetryAttempts: 4, MaximumRecordAgeInSeconds: 90, BisectBatchOnFunctionError: true,
        FunctionResponseTypes: [ReportBatchItemFailures],
        FilterCriteria: { Filters: [{ Pattern: '{"eventName":["INSERT"]}' }] }`;

const formats = {
  CloudFormation: `Resources:${table()}${mapping("index", fields)}`,
  SAM: `Transform: AWS::Serverless-2016-10-31\nResources:${table()}
  index:
    Type: AWS::Serverless::Function
    Properties:
      Events: { Changes: { Type: DynamoDB, Properties: { Stream: !GetAtt Orders.StreamArn, ${fields} } } }`,
  "CDK output": `Resources:${table()}
  index1A2B3C4D: { Type: AWS::Lambda::Function }${mapping("index", fields).replace("Name: index", "Name: !Ref index1A2B3C4D")}`,
  Serverless: serverless(`batchSize: 7, batchWindow: 2, parallelizationFactor: 3,
          maximumRetryAttempts: 4, maximumRecordAgeInSeconds: 90, bisectBatchOnFunctionError: true,
          functionResponseType: ReportBatchItemFailures, filterPatterns: [{ eventName: [INSERT] }]`),
  Terraform: `resource "aws_dynamodb_table" "orders" {
  name = "orders"
  hash_key = "id"
  billing_mode = "PAY_PER_REQUEST"
  stream_enabled = true
  stream_view_type = "NEW_IMAGE"
}
resource "aws_lambda_event_source_mapping" "index" {
  event_source_arn = aws_dynamodb_table.orders.stream_arn
  starting_position = "LATEST"
  batch_size = 7
  maximum_batching_window_in_seconds = 2
  parallelization_factor = 3
  maximum_retry_attempts = 4
  maximum_record_age_in_seconds = 90
  bisect_batch_on_function_error = true
  function_response_types = ["ReportBatchItemFailures"]
  filter_criteria {
    filter { pattern = jsonencode({ eventName = ["INSERT"] }) }
  }
}
resource "aws_lambda_event_source_mapping" "jobs" {
  event_source_arn = aws_sqs_queue.jobs.arn
}`,
};

for (const [format, text] of Object.entries(formats))
  test(`a mapping in ${format} is a consumer with all of its options [check]`, (t) => {
    const parsed = parse(text);
    const expected = { name: "index", batch: 7, window: 2e6, parallel: 3, only: "insert" };
    const timeout = { SAM: 3e6, "CDK output": 3e6, Serverless: 6e6 }[format];
    t.deepEqual(parsed.consumers, [
      {
        ...expected,
        retries: 4,
        bisect: true,
        partial: true,
        maxAge: 90e6,
        ...(timeout && { timeout }),
      },
    ]);
    t.notRegex(parsed.notes?.join() ?? "", /event source|index/);
    const stored = formatParsedTable({ described: parsed, from: "file" });
    t.deepEqual(readParsedTable(stored, "file")!.consumers, parsed.consumers);
  });

test("the Serverless Framework's batch of 10 decides a plan, unless function overrides it", (t) => {
  const fallsBehind = (flags = {}) =>
    planCapacity({
      table: parse(serverless("")),
      load: { rate: "60/s", writes: "1", keys: "1", ...flags },
      settings: { consumerProcessingTime: "500ms" },
    }).stream!.fallsBehindAt;
  t.is(fallsBehind(), 0);
  t.is(fallsBehind({ function: "batch=100" }), undefined);
});

test("a disabled mapping is no consumer, and what cannot be simulated is named", (t) => {
  const filter = `FilterCriteria: { Filters: [{ Pattern: '{"dynamodb":{"Keys":{}}}' }] }`;
  const { consumers, notes } = parse(
    `Resources:${table()}${mapping("old", "Enabled: false")}${mapping("sums", `TumblingWindowInSeconds: 5, ${filter}`)}`,
  );
  t.deepEqual(consumers, [{ name: "sums" }]);
  t.regex(notes!.join(), /tumbling window of sums.*filters of sums/);
});

test("a consumer with known settings decides a plan", (t) => {
  const filter = (pattern: object) =>
    `FilterCriteria: { Filters: [{ Pattern: '${JSON.stringify(pattern)}' }] }`;
  const unknown = mapping("search", filter({ dynamodb: {} }));
  const writes = mapping("audit", `BatchSize: 10, ${filter({ eventName: ["MODIFY", "INSERT"] })}`);
  const parsed = parse(`Resources:${table()}${unknown}${writes}`);
  t.is(parsed.consumers![1]!.only, "insert+modify");
  const plan = (table: typeof parsed) =>
    planCapacity({
      table,
      load: { rate: "300/s", writes: "1", keys: "1" },
      settings: { consumerProcessingTime: "500ms" },
    });
  t.is(plan(parsed).missingConsumers, undefined);
  t.is(plan(parsed).stream!.consumer, "audit");
  t.deepEqual(plan(parse(`Resources:${table()}${unknown}`)).missingConsumers, [
    "a setting of the event source search (--function only=…)",
  ]);
});

test("a Kinesis destination selects that route", (t) => {
  const destination = table("KinesisStreamSpecification: { StreamArn: !GetAtt Changes.Arn }");
  const parsed = parse(`Resources:${destination}${mapping("copy", "", "Changes.Arn")}`);
  t.like(parsed, {
    kinesis: true,
    stream: undefined,
    consumers: [{ name: "copy", via: "kinesis" }],
  });
});

test("so does that of a global table's only replica", (t) => {
  const replica =
    "{ Region: us-east-1, KinesisStreamSpecification: { StreamArn: !GetAtt Changes.Arn } }";
  const global = table(`Replicas: [${replica}]`).replace("::Table", "::GlobalTable");
  const { consumers } = parse(`Resources:${global}${mapping("copy", "", "Changes.Arn")}`);
  t.deepEqual(consumers, [{ name: "copy", via: "kinesis" }]);
});

test("the terminal lists each consumer if one is stuck", async (t) => {
  const { directory, type } = createTestCli(t);
  const consumers = [{}, { retries: 1 }].map((options, at) => ({
    name: `c${at}`,
    kind: "archive",
    function: { "fails-on": "key-1", ...options },
  }));
  const file = { systems: "dynamodb", table: { stream: true, consumers }, duration: "1s" };
  const workload = { rate: 10, writes: 1, keys: 2 };
  writeFileSync(join(directory, "run.yaml"), JSON.stringify({ ...file, workload }));
  const { out } = await type("run", join(directory, "run.yaml"), "--seed", "1", "--no-report");
  t.regex(out, /^ +c0 .*\n(.*\n)? +c1 /m);
});

test("three mappings are throttled, and a fault can still name the reader [slow]", async (t) => {
  const { directory: folder, type } = createTestCli(t);
  const mappings = ["totals", "search", "mail"].map((name) => mapping(name)).join("");
  writeFileSync(join(folder, "table.yaml"), `Resources:${table()}${mappings}`);
  const file = {
    systems: "dynamodb",
    table: "table.yaml",
    workload: { rate: 10, writes: 1 },
    faults: [{ at: "2s", crash: "reader", for: "1s" }],
    duration: "4s",
    expect: { metrics: { streamReadsThrottled: { max: 0 } } },
  };
  writeFileSync(join(folder, "run.yaml"), JSON.stringify(file));
  const { code, out } = await type("run", join(folder, "run.yaml"), "--seed", "1");
  t.is(code, 1);
  t.regex(out, /every stream consumer crashed/);
  t.regex(out, /^ +mail +\d/m);
});
