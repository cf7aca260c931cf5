import test from "ava";
import { closeSync, openSync, readdirSync, readSync, withFiles } from "./memory-files.ts";
import { planFiles } from "./plan-files.ts";
import { renderPlanTab, renderTerraformParser } from "./plan-tab.ts";

const empty = { tables: [], traffic: [], tableName: "", options: "" };
const file = (name: string) => ({ name, bytes: Uint8Array.of(1, 2, 3) });

test("options are read as on the command line, with quotation marks", (t) => {
  const { content, page } = planFiles({
    ...empty,
    options: `--wcu 100 --rate '120/s' --writes="1" --length 1h`,
  });
  t.regex(content, /table my-table needs 120 WCU and has 100 provisioned/);
  t.true(page.includes(content));
});

for (const [input, message] of [
  [{ options: "--wcuu 5" }, /unknown option "--wcuu".*--wcu/],
  [{ options: "--json" }, /unknown option "--json"/],
  [{ options: "--rate '5/s" }, /quotation mark is not closed/],
  [{ options: "--wcu 5 --on-demand" }, /cannot be used with/],
  [{ tableName: "orders" }, /needs a table definition/],
  [{ tables: [file("a.json")], options: "--table b.json" }, /--table conflicts/],
  [{ tables: [file("a.json"), file("b.tf")] }, /a\.json is not a Terraform source file/],
  [{ traffic: [file("a.csv"), file("b.csv")] }, /one traffic file, not 2/],
  [{ tables: [file("a")], traffic: [file("a")] }, /two files are named a/],
] as const) {
  test(`invalid input is rejected: ${message.source}`, (t) => {
    t.throws(() => planFiles({ ...empty, ...input }), { name: "UsageError", message });
  });
}

test("a dropped file is read in chunks, and only during the call", (t) => {
  withFiles([file("a.csv")], () => {
    const descriptor = openSync("/a.csv");
    const chunk = new Uint8Array(2);
    t.deepEqual([readSync(descriptor, chunk), readSync(descriptor, chunk), chunk[0]], [2, 1, 3]);
    t.is(readSync(descriptor, chunk), 0);
    closeSync(descriptor);
    t.is(readdirSync()[0]?.name, "a.csv");
  });
  t.throws(() => openSync("/a.csv"), { message: /only the files that you drop/ });
});

test("the tab states its size limit, and the page embeds the parser as gzip data", (t) => {
  t.regex(renderPlanTab().markup, /up to 50 MB/);
  t.regex(renderTerraformParser().markup, /id="terraform-parser">H4sI/);
});
