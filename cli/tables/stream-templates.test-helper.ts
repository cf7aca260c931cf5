/** Parts of templates with a stream, and commands that read them. */

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { ExecutionContext } from "ava";
import { parseTable } from "../../aws/table-files/table-definition.ts";
import { createTestCli } from "../commands.test-helper.ts";

export type Files = Readonly<Record<string, string>>;

export const table = (extra = "StreamSpecification: { StreamViewType: NEW_AND_OLD_IMAGES }") => `
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      ${extra}`;

export const mapping = (name: string, fields = "", source = "Orders.StreamArn") => `
  ${name}Mapping:
    Type: AWS::Lambda::EventSourceMapping
    Properties: { EventSourceArn: !GetAtt ${source}, FunctionName: ${name}, ${fields} }`;

export const resource = (id: string, type: string, properties: string) => `
  ${id}: { Type: "AWS::${type}", Properties: { ${properties} } }`;

export const kinesisTable = (stream: string) =>
  table("KinesisStreamSpecification: { StreamArn: !GetAtt Changes.Arn }") +
  resource("Changes", "Kinesis::Stream", stream);

export const service = (rest: string, provider = "") => `service: shop
provider: { name: aws, ${provider} }
resources:
 Resources:${table()}
${rest}`;

/** Each item is a line of the block. */
export const block = (header: string, ...lines: readonly string[]) =>
  `${header} {\n${lines.join("\n")}\n}\n`;

export const terraformTable = (label = "orders", ...lines: readonly string[]) =>
  block(
    `resource "aws_dynamodb_table" "${label}"`,
    ...(lines.length > 0 ? lines : [`name = "${label}"`]),
    'hash_key = "id"',
    'billing_mode = "PAY_PER_REQUEST"',
    "stream_enabled = true",
    'stream_view_type = "NEW_IMAGE"',
  );

export const terraformMapping = (label: string, arn: string, ...lines: readonly string[]) =>
  block(
    `resource "aws_lambda_event_source_mapping" "${label}"`,
    `event_source_arn = ${arn}`,
    ...lines,
  );

/** @param files the included files, and the text of each module by its directory */
export const parse = (text: string, files: Files = {}, name?: string) =>
  parseTable(text, {
    ...(name && { name }),
    readIncludedFile: (path) => files[path]!,
    readLocalModule: (path) => (path in files ? { "main.tf": files[path]! } : undefined),
  }).described;

/** Returns a function that runs a command line. Its `out` has no line breaks within sentences. */
export function createProject(t: ExecutionContext, files: Files) {
  const { directory, type } = createTestCli(t);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  return async (line: string) => {
    const { code, out, err } = await type(...line.split(" "));
    return { code, out: out.replaceAll(/\s+/g, " "), err };
  };
}

/** Each of the four shards gets 75 records per second, and a call takes 1 s. */
export const busyLoad = "--rate 300/s --writes 1 --keys 1M --set consumerProcessingTime=1s";

export const formatScenario = (tableKey: unknown, metrics: object, rest: object = {}) =>
  JSON.stringify({
    systems: "dynamodb",
    table: tableKey,
    workload: { rate: 20, writes: 1 },
    duration: "2s",
    expect: { metrics },
    ...rest,
  });
