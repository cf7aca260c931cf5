import { readFileSync, writeFileSync } from "node:fs";
import type { DynamoDB } from "@aws-sdk/client-dynamodb";
import test from "ava";
import { fillPageTemplate } from "../../scripts/page-template.test-helper.ts";
import { startTime } from "../clock/date.ts";
import { planProgramFaults } from "../live/draw-program-faults.ts";
import { type ApiBehavior, apiBehaviors, findSource, producesBehavior } from "./api-behaviors.ts";
import {
  byKey,
  create,
  fill,
  inserts,
  Key,
  Keys,
  run,
  type Step,
  TableName,
  Tags,
  transact,
} from "./api-faults.test-helper.ts";
import { describeCallFault, isCallFault } from "./call-fault.ts";
import type { CallRecord } from "./call-record.ts";
import { addBackgroundFaults } from "./draw-background-faults.ts";
import { planSuiteFaults } from "./draw-suite-faults.ts";

const { "Streams and background work": backgroundBehaviors = [], ...others } = apiBehaviors;
const callBehaviors = Object.values(others).flat();

test("seeds draw each background behavior in its mode, and not in a weaker one", (t) => {
  const input = { TransactItems: [{}, {}], Records: [{}, {}] };
  const calls = [
    "PutItem",
    "TransactWriteItems",
    "DescribeStream",
    "GetRecords",
    "Invoke",
    "Invoke",
  ].map(
    (operation, index): CallRecord => ({
      process: "program",
      call: index + 1,
      operation,
      input,
      sentAt: 0,
      notes: [],
      background: ["stream", "ttl"],
    }),
  );
  for (const mode of ["random", "strict"]) {
    const draw = addBackgroundFaults(() => [], calls, { mode });
    const faults = Array.from({ length: 100 }, (_, seed) => draw(seed)).flat();
    t.deepEqual(
      backgroundBehaviors.filter((each) => faults.some((fault) => producesBehavior(fault, each))),
      backgroundBehaviors.filter((each) => mode === "strict" || each.mode === "random"),
    );
    t.deepEqual(
      faults.filter((fault) => findSource(fault) === undefined),
      [],
    );
  }
});

const afterUpdate = (step: Step): Step[] => [
  (db) => db.updateTable({ TableName: "loans", DeletionProtectionEnabled: false }),
  step,
];
const loansArn = async (db: DynamoDB) =>
  (await db.describeTable({ TableName: "loans" })).Table!.TableArn;
let arn: string | undefined;
const everyOperation: readonly Step[] = [
  async (db) => {
    arn = await loansArn(db);
  },
  create,
  (db) => db.describeTable({ TableName: "new" }),
  fill,
  (db) => db.batchGetItem({ RequestItems: { books: { Keys } } }),
  (db) => db.scan({ TableName }),
  (db) => db.query({ ...byKey("genre", "poetry"), IndexName: "by-genre" }),
  (db) => db.executeStatement({ Statement: "SELECT * FROM books" }),
  (db) => db.transactGetItems({ TransactItems: [{ Get: { TableName, Key } }] }),
  transact,
  (db) => db.executeTransaction({ TransactStatements: inserts("loans") }),
  (db) => db.batchExecuteStatement({ Statements: inserts("books") }),
  (db) => db.executeStatement(inserts("books")[0]!),
  (db) => db.putItem({ TableName, Item: Key }),
  (db) => db.updateItem({ TableName, Key }),
  (db) => db.deleteItem({ TableName, Key }),
  (db) => db.listTables({}),
  ...afterUpdate((db) => db.tagResource({ ResourceArn: arn, Tags })),
  (db) => db.listTagsOfResource({ ResourceArn: arn }),
  ...afterUpdate((db) => db.untagResource({ ResourceArn: arn, TagKeys: ["one"] })),
  ...afterUpdate((db) =>
    db.updateTimeToLive({
      TableName: "loans",
      TimeToLiveSpecification: { Enabled: true, AttributeName: "due" },
    }),
  ),
  ...afterUpdate((db) => db.updateTable({ TableName: "loans", DeletionProtectionEnabled: false })),
  ...afterUpdate((db) => db.deleteTable({ TableName: "loans" })),
];

test.serial(
  "seeds draw each listed behavior in its mode, and not in a weaker one [slow]",
  async (t) => {
    const faultFreeRun = await run(everyOperation);
    const { calls } = faultFreeRun;
    for (const mode of ["random", "strict"] as const) {
      const program = planProgramFaults(faultFreeRun, {
        mode,
        program: "program",
        startTime,
      });
      for (const draw of [program, planSuiteFaults(calls, { mode })]) {
        const faults = Array.from({ length: 3_000 }, (_, seed) =>
          draw(seed).map((fault, _, all) => {
            if (!isCallFault(fault)) return { fault, operation: undefined };
            // A second fault on a call is numbered as its retry.
            const isRetry = all.some(
              (other) => isCallFault(other) && other.call === fault.call - 1,
            );
            return {
              fault,
              isRetry,
              operation: calls[fault.call - 1]?.operation,
              previous: calls[fault.call - 2]?.operation,
            };
          }),
        ).flat();
        for (const behavior of callBehaviors) {
          if (behavior.mode === "always") continue;
          const drawn = faults.filter(({ fault }) => producesBehavior(fault, behavior));
          for (const name of behavior.operations) {
            const title = `${mode} ${name}: ${behavior.text}`;
            if (mode === "strict" || behavior.mode === "random")
              t.true(
                drawn.some(
                  ({ operation = name, isRetry, previous }) =>
                    operation === name || (isRetry && previous === name),
                ),
                title,
              );
            else
              t.false(
                drawn.some(({ operation, isRetry }) => operation === name && !isRetry),
                title,
              );
          }
        }
      }
    }
  },
);

test.serial("no fault is drawn that the program's calls rule out", async (t) => {
  const { calls } = await run([
    fill,
    (db) => db.putItem({ TableName, Item: Key }),
    (db) => db.scan({ TableName }),
    (db) => db.scan({ TableName, ExclusiveStartKey: Key }),
  ]);
  const draw = planSuiteFaults(calls, { mode: "strict" });
  const faults = Array.from({ length: 300 }, (_, seed) => draw(seed)).flat();
  t.false(
    faults.some(({ kind }) => kind === "reject"),
    "nothing conflicts without a transaction",
  );
  const orders = new Set(faults.flatMap((fault) => (fault.kind === "reorder" ? [fault.of] : [])));
  t.deepEqual(
    [...orders].sort(),
    ["attributes", "sets"],
    "a program that pages keeps its scan order",
  );
});

test("the description of a fault names the page that allows it", (t) => {
  t.regex(
    describeCallFault({ kind: "reorder", of: "batch-items" }),
    /\(API Reference, BatchGetItem\)$/,
  );
});

function formatRow({ operations, text, mode, fault, source }: ApiBehavior): string {
  const modes = { always: "always", random: "default", strict: "strict" };
  const fields = Object.values(fault ?? {}).map((value) => `\`${value}\``);
  return `| ${operations.join(", ")} | ${text} | ${modes[mode]} | ${fields.join(" ")} | ${source} |`;
}

test("the manual lists every behavior [golden]", (t) => {
  const file = new URL("../../docs/generated/api-behaviors.md", import.meta.url);
  const tables = Object.entries(apiBehaviors).flatMap(([title, behaviors]) => [
    `## ${title}\n`,
    "| Operations | Behavior | Mode | Fault | Source |\n| --- | --- | --- | --- | --- |",
    `${behaviors.map(formatRow).join("\n")}\n`,
  ]);
  const expected = fillPageTemplate("api-behaviors", { tables: tables.join("\n") });
  if (process.env.UPDATE_GOLDEN) writeFileSync(file, expected);
  t.is(readFileSync(file, "utf8"), expected);
});
