import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import type { CallRecord } from "../../../aws/calls/call-record.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { describeDiagnosis, groupStaleReads } from "./own-writes.ts";
import { Coverage } from "./untested.ts";

/** A suite in the usual style for DynamoDB Local, with the SDK's default of three attempts. */
const createSuite = (tests: number, ending = ""): string => `
import assert from "node:assert";
import { DynamoDB } from "${import.meta.resolve("@aws-sdk/client-dynamodb")}";
const db = new DynamoDB({ endpoint: process.env.AWS_ENDPOINT_URL });
const TableName = "orders";
await db.createTable({
  TableName,
  BillingMode: "PAY_PER_REQUEST",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
});
for (let n = 0; n < ${tests}; n += 1) {
  const Key = { id: { S: "o" + n } };
  await db.putItem({ TableName, Item: Key });
  assert.ok((await db.getItem({ TableName, Key })).Item);
}
await db.deleteTable({ TableName });
${ending}`;

function runSuite(t: ExecutionContext, code: string, flags: string) {
  t.timeout(180_000);
  const cli = createTestCli(t);
  writeFileSync(join(cli.directory, "suite.mjs"), code);
  return cli.type("test", ...flags.split(" "), "--", process.execPath, "suite.mjs");
}

test("a suite that reads its own writes is told to use --calm [slow]", async (t) => {
  const { code, out } = await runSuite(t, createSuite(20), "--seeds 1..3");
  t.is(code, 1);
  const advice =
    /1 eventually consistent read missed .*\n {2}GetItem orders: #\d+\nThe same seed passed with --calm.*\n.*\n {2}npx quorate test --seeds 1\.\.3 --calm -- /;
  t.regex(out, advice);
  t.regex(out, /on seed 0, without any faults\. It had stale reads, and passed with --calm\.\n$/);
  t.regex(readFileSync(/^page +(.*)$/m.exec(out)![1]!, "utf8"), advice);
});

test("stale reads are not blamed if the suite also fails with --calm [slow]", async (t) => {
  const { out } = await runSuite(t, createSuite(20, "process.exit(1);"), "--no-page --json");
  const { sentence, diagnosis } = JSON.parse(out);
  t.is(sentence, "The command exited with code 1 on seed 0, without any faults.");
  t.like(diagnosis, { passesCalm: false, staleReads: [{ operation: "GetItem", table: "orders" }] });
});

test("with --calm, the suite gets many faults, passes, and learns what was not tested [slow]", async (t) => {
  const { code, out } = await runSuite(t, createSuite(150), "--seeds 1..2 --calm --json");
  t.is(code, 0);
  const { summary, untested } = JSON.parse(out);
  t.true(Object.values<number>(summary.faults).reduce((sum, count) => sum + count) > 15);
  t.regex(untested[0].text, /^faults on 2\d\d of 300 requests/);
  t.deepEqual(
    untested.map(({ kind }: { readonly kind: string }) => kind),
    ["requests", "table-states", "stale-reads", "overlap", "strict", "process"],
  );
});

test("a failure among many faults names the call that its fault hit [slow]", async (t) => {
  const addTwice = `
    const Key = { id: { S: "total" } };
    for (let n = 1; n <= 50; n += 1) {
      const add = { UpdateExpression: "ADD n :one", ExpressionAttributeValues: { ":one": { N: "1" } } };
      const { Attributes } = await db.updateItem({ TableName, Key, ...add, ReturnValues: "ALL_NEW" });
      assert.equal(Attributes.n.N, String(n));
    }`;
  const code = createSuite(50).replace("await db.deleteTable", `${addTwice}; $&`);
  const { run } = JSON.parse((await runSuite(t, code, "--calm --no-page --json")).out);
  const hit = run.calls.find(({ notes }: CallRecord) => notes.length > 0);
  t.is(hit.operation, "UpdateItem");
  t.is(run.faults.length, 1);
  t.is(run.faults[0].call, hit.call);
  t.false("request" in run.faults[0]);
});

test("the page of a long run links to its notes, and names the differences from AWS [slow]", async (t) => {
  const otherRegion = `await new DynamoDB({ endpoint: process.env.AWS_ENDPOINT_URL, region: "us-east-2" }).describeTable({ TableName }); process.exit(1);`;
  const readPage = async (code: string, flags: string): Promise<string> =>
    readFileSync(JSON.parse((await runSuite(t, code, flags)).out).run.page, "utf8");
  const calm = await readPage(
    createSuite(15).replace("await db.deleteTable", `${otherRegion} $&`),
    "--calm --json",
  );
  t.regex(
    calm,
    /Call #32 \(DescribeTable\) to us-east-2 reached table orders, which was created in us-east-1.*wording of an error.*href="#output"/s,
  );
  const stale = await readPage(
    createSuite(30, "process.exit(1);").replace("assert.ok", ""),
    "--json",
  );
  t.regex(stale, /<a href="#(row-\d+)">(program #\d+)<.*id="\1">\n<div class="sender"><b>\2</s);
  t.notRegex(stale, /wording of an error/);
});

test("a write to a new table holds with a caveat, and fails under strict [slow]", async (t) => {
  const code = createSuite(1).replace("assert.ok", "");
  const { out } = await runSuite(t, code, "--seed 1");
  t.regex(out, /CREATING: call #2 \(PutItem\) did not wait for CreateTable of orders/);
  t.regex(out, /verdict: holds .* relied on immediate table changes/);
  const { run, diagnosis } = JSON.parse(
    (await runSuite(t, code, "--faults strict --no-page --json")).out,
  );
  t.like(run, {
    seed: 0,
    calls: [{ call: 1 }, { notes: ["the call did not wait for CreateTable of orders to finish"] }],
  });
  t.is(diagnosis, undefined);
});

test("strict separates Regions, and a fast poll outlasts every table change [slow]", async (t) => {
  const createIn = (clients: string) =>
    createSuite(0).replace(
      /await db.createTable\((.*?)\);.*/s,
      `const west = new DynamoDB({ endpoint: process.env.AWS_ENDPOINT_URL, region: "eu-west-1" });
      const wait = async (client) => { while ((await client.describeTable({ TableName })).Table.TableStatus !== "ACTIVE"); };
      for (const client of ${clients}) { await client.createTable($1); await wait(client); }
      for (let n = 0; n < 8; n += 1) { await db.updateTable({ TableName, DeletionProtectionEnabled: n % 2 > 0 }); await wait(db); }
      await west.putItem({ TableName, Item: { id: { S: "a" } } });`,
    );
  const strict = "--seed 0 --faults strict --no-page --timeout 1min";
  const shared = await runSuite(t, createIn("[db]"), "--seed 0 --faults none");
  t.regex(shared.out, /verdict: holds .* relied on tables that all Regions share/);
  t.regex(
    (await runSuite(t, createIn("[db]"), strict)).out,
    /created in us-east-1.*verdict: broken/s,
  );
  t.regex((await runSuite(t, createIn("[db, west]"), strict)).out, /verdict: holds (?!.*relied)/);
});

const record = (call: number, operation: string, input: object): CallRecord => ({
  process: "program",
  call,
  operation,
  input,
  sentAt: 0,
  notes: [],
});

test("stale reads are grouped, and long groups are shortened", (t) => {
  const missedWrite = "program #1";
  const staleReads = groupStaleReads([
    record(2, "GetItem", { TableName: "orders" }),
    { ...record(3, "BatchGetItem", {}), missedWrite },
    ...[4, 5, 6, 7, 8, 9, 10].map((call) => ({
      ...record(call, "Query", { TableName: "orders", IndexName: "by-buyer" }),
      missedWrite,
    })),
  ]);
  t.deepEqual(describeDiagnosis({ staleReads, passesCalm: true, command: "" }).slice(0, 3), [
    "8 eventually consistent reads missed the command's own writes, which DynamoDB allows:",
    "  Query orders, index by-buyer: #4, #5, #6, #7, #8 and 2 more",
    "  BatchGetItem: #3",
  ]);
  t.deepEqual(describeDiagnosis({ staleReads, passesCalm: undefined, command: "calm" }).slice(-2), [
    "To test without stale reads, run:",
    "  calm",
  ]);
  t.deepEqual(describeDiagnosis({ staleReads: [], passesCalm: false, command: "" }), []);
});

test("only the limits that applied to the runs are listed", (t) => {
  const coverage = new Coverage();
  const listKinds = (mode: "none" | "strict") =>
    coverage.listUntested({ mode, calm: false }).map(({ kind }) => kind);
  const calls = [record(1, "PutItem", {})];
  coverage.add({ calls, appliedFaults: [], hasOverlap: false });
  t.deepEqual(listKinds("none"), ["faults", "overlap", "process"]);
  t.deepEqual(listKinds("strict"), ["requests", "overlap", "process"]);
  const request = { operation: "PutItem", position: 1, attempt: 1 };
  const fault = { kind: "throttle", process: "program", call: 1, request } as const;
  coverage.add({ calls, appliedFaults: [fault], hasOverlap: true });
  t.deepEqual(listKinds("strict"), ["process"]);
});

test("a strict pass says that the table operations of a long run got no faults", (t) => {
  const sparesTables = (length: number) => {
    const coverage = new Coverage();
    const puts = Array.from({ length }, (_, index) => record(index + 2, "PutItem", { index }));
    const calls = [record(1, "CreateTable", {}), ...puts];
    coverage.add({ calls, appliedFaults: [], hasOverlap: false });
    const untested = coverage.listUntested({ mode: "strict", calm: false });
    return untested.some(({ kind }) => kind === "table-operations");
  };
  t.deepEqual([49, 50].map(sparesTables), [false, true]);
});
