import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { listTableWarnings } from "../../../scenarios/capacity/input-warnings.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { migrateRunFile } from "../../migrations/run-files.ts";
import { readTableFrom } from "../../tables/read-table.ts";
import type { UserTable } from "../../tables/stored-table.ts";

const defineTable = (body: string) => `resource "aws_dynamodb_table" "orders" {\n${body}\n}\n`;
const settings = 'name = "orders"\nhash_key = "id"\nread_capacity = 100\nwrite_capacity = 100';
const invalid = { "scaling.tf": "locals {" };
const warning = "Ignored scaling.tf: it is not valid Terraform source code.";

function createModule(t: ExecutionContext, files: Readonly<Record<string, string>>) {
  const { directory, type } = createTestCli(t);
  for (const [name, text] of Object.entries({ "main.tf": defineTable(settings), ...files }))
    writeFileSync(join(directory, name), text);
  const run = async (command: string) =>
    (await type(...`${command} --table main.tf --rate 50/s:1min --writes 1`.split(" "))).out;
  return { directory, run };
}

test("plan warns that it ignored an invalid file [slow]", async (t) => {
  const { run } = createModule(t, invalid);
  t.like(JSON.parse(await run("plan --json --no-report")), {
    warnings: [warning],
    tableNotes: [warning],
  });
});

test("plan and advise do not repeat a warning as a note [slow]", async (t) => {
  const { run } = createModule(t, invalid);
  for (const command of ["plan --no-report", "advise"])
    t.is((await run(command)).match(/scaling\.tf/g)?.length, 1, command);
});

test("the name of an unknown field does not make its note a warning", (t) => {
  const { directory } = createModule(t, { "main.tf": defineTable(`${settings}\nmy_module = 1`) });
  t.like(readTableFrom(directory, "main.tf").noteDetails, [
    { kind: "ignored", subject: "my_module", affectsAnswer: false },
  ]);
});

test("a table that was stored with only the sentences keeps its warnings", (t) => {
  const { directory } = createModule(t, invalid);
  const { noteDetails: _, ...described } = readTableFrom(directory, "main.tf");
  const table: UserTable = { from: "main.tf", described };
  const run = migrateRunFile({ version: "0.3.0", scenario: "my-table", table, cases: [] });
  t.deepEqual(listTableWarnings(run.table.described), [warning]);
});
