import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import type { DroppedFile, PlanTabReply } from "../../../../reports/browser/plan-tab-request.ts";
import { tourStops } from "../../../../reports/site/tour-stops.ts";
import { createTestCli } from "../../../commands.test-helper.ts";
import { closeSync, openSync, readdirSync, readSync, withFiles } from "./memory-files.ts";
import { planFiles } from "./plan-files.ts";
import { renderPlanTab, renderTerraformParser } from "./plan-tab.ts";

const empty = { tables: [], traffic: [], tableName: "", options: "" };
const file = (name: string) => ({ name, bytes: Uint8Array.of(1, 2, 3) });
const textFile = (name: string, text: string) => ({ name, bytes: new TextEncoder().encode(text) });
const log = textFile("log.csv", "time,operation,key\n0,put,a\n1,Query,a\n2,get,a\n");

/** Outside the browser, the readers use the real file system. */
function planOnDisk(t: ExecutionContext, input: Partial<Parameters<typeof planFiles>[0]>) {
  const { directory } = createTestCli(t);
  const save = (files: readonly DroppedFile[] = []) =>
    files.map(({ name, bytes }) => {
      writeFileSync(join(directory, name), bytes);
      return { name: join(directory, name), bytes };
    });
  return planFiles({
    ...empty,
    ...input,
    tables: save(input.tables),
    traffic: save(input.traffic),
  });
}

const readHeader = ({ content }: PlanTabReply): string => content.split("</header>")[0]!;

const orders = JSON.stringify({
  TableName: "orders",
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
});

test("an answer for assumed or partly rejected traffic says so, and has no check mark", (t) => {
  const tables = [textFile("orders #2.json", orders)];
  const assumed = readHeader(planOnDisk(t, { tables, options: "--length 1min" }));
  t.regex(assumed, /Can orders handle.*No traffic was given.*200 requests per second/s);
  const partial = readHeader(planOnDisk(t, { traffic: [log] }));
  t.regex(partial, /leaves out 1 of 3 lines; line 3/);
  t.notRegex(assumed + partial, /✔|●/);
  t.regex(readHeader(planOnDisk(t, { tables, options: "--rate 5/s:1min" })), /●/);
});

test("auto scaling that was ignored is reported with the answer", (t) => {
  const source = `service: shop
plugins: [serverless-dynamodb-autoscaling]
resources: {Resources: {Orders: {Type: "AWS::DynamoDB::Table", Properties: ${orders}}}}`;
  const tables = [textFile("serverless.yml", source)];
  t.regex(readHeader(planOnDisk(t, { tables, options: "--rate 5/s:1min" })), /Ignored the auto/);
});

test("the chart of a GSI that throttles the table comes first", (t) => {
  const tables = [{ name: "tables.yaml", bytes: readFileSync("docs/example/tables.yaml") }];
  const options = "--rate 60/s:5min --writes 1";
  const { content } = planOnDisk(t, { tables, tableName: "Reports", options });
  t.deepEqual(content.match(/(?<=<h3 class="sub">)(?:GSI|Table)/g), ["GSI", "Table"]);
});

test("a file with several tables gives their list", (t) => {
  const tables = [{ name: "tables.yaml", bytes: readFileSync("docs/example/tables.yaml") }];
  const { content, page } = planOnDisk(t, { tables });
  const names = content.match(/(?<=data-table=")[^"]+/g)!;
  t.deepEqual([new Set(names).size, names[0], page], [7, "orders", undefined]);
});

test("--help lists the options, and the options that the tab suggests need no file", (t) => {
  for (const options of ["--help", "-h", "npx quorate plan --help-all"])
    t.regex(planFiles({ ...empty, options }).content, /--max-throttled.*--wcu/s);
  const [options] = /(?<=such as ).*?(?= or --help)/.exec(renderPlanTab().markup)!;
  t.regex(planFiles({ ...empty, options }).content, /class="outcome/);
});

test("a file in the wrong box is identified", (t) => {
  t.throws(() => planOnDisk(t, { tables: [log] }), { message: /log\.csv is traffic/ });
  t.throws(() => planOnDisk(t, { traffic: [textFile("orders.json", orders)] }), {
    message: /orders\.json is a table definition/,
  });
});

test("the command that a plan shows gives the same plan when it is pasted", (t) => {
  const options = "--wcu 100 \\ --rate 50/s:1min --max-cost 5 --max-throttled 1%";
  const { content } = planFiles({ ...empty, options });
  const [command = ""] = /npx quorate plan[^<]*/.exec(content) ?? [];
  t.regex(content, /above the limit of \$5/);
  t.is(planFiles({ ...empty, options: command }).content, content);
});

test("options are read as on the command line, with quotation marks", (t) => {
  const { content, page } = planFiles({
    ...empty,
    options: `--wcu 100 --rate '120/s' --writes="1" --length 1h`,
  });
  t.regex(content, /table my-table needs 120 WCU and has 100 provisioned/);
  t.true(page!.includes(content));
});

for (const [input, message] of [
  [{ options: "--wcuu 5" }, /unknown option "--wcuu".*--wcu/],
  [{ options: "--json" }, /unknown option "--json"/],
  [{ options: "--rate '5/s" }, /quotation mark is not closed/],
  [{ options: "--wcu 5 --on-demand" }, /cannot be used with/],
  [{ tableName: "orders" }, /needs a table definition/],
  [{ tables: [file("a.json")], options: "--table b.json" }, /--table conflicts/],
  [{ tables: [file("a.json"), file("b.tf")] }, /a\.json is not a Terraform source file/],
  [{ tables: [file("a.tf"), file("prod.tfvars")] }, /rename it to prod\.auto\.tfvars/],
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

test("the tour's plan throttles the third of a hot key's writes that exceed 1,000 WCU", (t) => {
  const options = tourStops.find(({ id }) => id === "hot-partitions")!.plan!.options;
  t.regex(planFiles({ ...empty, options }).content, /33\.3.% of .* a partition serves 1,000/);
});
