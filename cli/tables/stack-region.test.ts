import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

/** Plans 20 writes per second. */
async function plan(t: ExecutionContext, template: string, ...flags: string[]) {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), template);
  const line = "plan --table a.yaml --rate 20/s --writes 1 --set consumerProcessingTime=500ms";
  const { out, err } = await type(...line.split(" "), "--quiet", "--no-report", ...flags);
  return (out + err).replaceAll(/\s+/g, " ");
}

const inRegion = (name: string) => ["--parameter", `AWS::Region=${name}`];

const orders = (properties: string) => `Resources:
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      ${properties}`;

const writeUnits = (units: string) =>
  orders(`ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: ${units} }`);

const withReplica = (excluded: string) => `Conditions:
  Elsewhere: !Not [!Equals [${excluded}, !Ref "AWS::Region"]]
${orders("BillingMode: PAY_PER_REQUEST")}
  Ireland:
    Type: Custom::DynamoDBReplica
    Condition: Elsewhere
    Properties: { TableName: !Ref Orders, Region: eu-west-1 }`;

test("CDK's condition on a replica's own Region decides only the cost", async (t) => {
  const template = withReplica("eu-west-1");
  const limit = ["--max-cost", "50"];
  t.regex(await plan(t, template), /^answer: Yes\./);
  t.regex(await plan(t, template, ...limit), /^answer: Unknown\..*--parameter AWS::Region=NAME/);
  t.regex(await plan(t, template, ...limit, ...inRegion("eu-west-1")), /^answer: Yes\..*\$32\.85/);
  t.regex(await plan(t, template, ...limit, ...inRegion("us-east-1")), /^answer: No\..*\$65\.70/);
  t.regex(await plan(t, withReplica("us-west-2")), /^answer: Unknown\./);
});

test("a condition on text that contains the Region is undecided without it", async (t) => {
  const template = `Conditions:
  Main: !Equals [!Sub "prod-\${AWS::Region}", prod-us-east-1]
${orders("BillingMode: PAY_PER_REQUEST")}
      StreamSpecification: { StreamViewType: NEW_IMAGE }
  Audit:
    Type: AWS::Serverless::Function
    Condition: Main
    Properties:
      Events:
        Changes: { Type: DynamoDB, Properties: { Stream: !GetAtt Orders.StreamArn, BatchSize: 1 } }`;
  t.regex(await plan(t, template), /^answer: Unknown\./);
  t.regex(await plan(t, template, ...inRegion("us-east-1")), /^answer: No\./);
  t.regex(await plan(t, template, ...inRegion("eu-west-1")), /^answer: Yes\./);
});

test("a Serverless service supplies its Region only if it states one", async (t) => {
  const service = (provider: string) => `service: shop
provider: { name: aws${provider} }
resources:
  Conditions:
    Main: !Equals [!Ref "AWS::Region", us-east-1]
${writeUnits("!If [Main, 100, 5]").replaceAll(/^/gm, "  ")}`;
  t.regex(await plan(t, service(", region: us-east-1")), /^answer: Yes\./);
  t.regex(await plan(t, service(", region: us-east-1"), ...inRegion("eu-west-1")), /^answer: No\./);
  t.regex(await plan(t, service("")), /^answer: Unknown\./);
  t.regex(await plan(t, service(`, region: "\${ssm:/region, 'us-east-1'}"`)), /^answer: Unknown\./);
});

test("a mapping by Region asks for the parameter that resolves it", async (t) => {
  const template = `Mappings:
  Units: { us-east-1: { write: 100 }, eu-west-1: { write: 5 } }
${writeUnits('!FindInMap [Units, !Ref "AWS::Region", write]')}`;
  t.regex(await plan(t, template), /invalid WriteCapacityUnits .* sets AWS::Region/);
  t.regex(await plan(t, template, ...inRegion("us-east-1")), /^answer: Yes\./);
  t.regex(await plan(t, template, ...inRegion("eu-west-1")), /^answer: No\. 75 %/);
  t.regex(await plan(t, template, "--parameter", "aws::region=a"), /did you mean AWS::Region\?/);
  t.regex(await plan(t, template, ...inRegion("sa-east-1")), /"sa-east-1".*Mappings has no such/);
});

test("a condition on a part of the Region's name is decided by the parameter", async (t) => {
  const template = `Conditions:
  InEurope: !Equals [!Select [0, !Split ["-", !Ref "AWS::Region"]], eu]
${writeUnits("!If [InEurope, 100, 5]")}`;
  t.regex(await plan(t, template), /^answer: Unknown\..*--parameter AWS::Region/);
  t.regex(await plan(t, template, ...inRegion("eu-west-1")), /^answer: Yes\./);
  t.regex(await plan(t, template, ...inRegion("us-east-1")), /^answer: No\. 75 %/);
});

const withResource = (type: string, properties: string) =>
  `${writeUnits("5")}\n  Other:\n    Type: AWS::${type}\n    Properties:\n      ${properties}`;

for (const [type, key, isRead] of [
  ["Serverless::Function", "Handler", false],
  ["S3::Bucket", "BucketName", false],
  ["Serverless::Function", "Timeout", true],
  ["Lambda::EventSourceMapping", "BatchSize", true],
  ["ApplicationAutoScaling::ScalableTarget", "MaxCapacity", true],
  ["DynamoDB::Table", "TableName", true],
] as const)
  test(`a repeated ${key} in ${type} is ${isRead ? "an error" : "accepted"}`, async (t) => {
    const text = await plan(t, withResource(type, `${key}: 1\n      ${key}: 2`));
    t.regex(text, isRead ? new RegExp(`the key "${key}" appears twice`) : /^answer: No\. 75 %/);
  });

test("the error for a lone dash names it", async (t) => {
  const text = await plan(t, withResource("S3::Bucket", "BucketName: !Join [-, [a, b]]"));
  t.regex(text, /line 10 has a lone dash in a list, which needs quotes/);
});
