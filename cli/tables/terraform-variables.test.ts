import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { parseTable } from "../../aws/table-files/table-definition.ts";
import { listTableWarnings } from "../../scenarios/capacity/input-warnings.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { declarations } from "./terraform-expressions.test-helper.ts";

const defineTable = (capacity: string) => `${declarations}
variable "write_units" { default = 100 }
variable "token" {
  default   = "none"
  sensitive = true
}
locals { open = { (data.a.b) = 5 } }
resource "aws_dynamodb_table" "orders" {
  name           = "orders-\${var.env}"
  hash_key       = "id"
  read_capacity  = 10
  write_capacity = ${capacity}
}`;

function setUp(t: ExecutionContext, files: Record<string, string>) {
  const cli = createTestCli(t).with({
    scenarios: new URL("../../scenarios/catalog/", import.meta.url),
  });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cli.directory, name)), { recursive: true });
    writeFileSync(join(cli.directory, name), text);
  }
  return (line: string) => cli.type(...line.split(" "));
}

const workload = "--table shop/main.tf --rate 50/s --writes 1";

test("a plan uses declared types and computed keys [slow]", async (t) => {
  const plan = (capacity: string) =>
    setUp(t, { "shop/main.tf": defineTable(capacity) })(`plan ${workload} --no-report`);
  for (const capacity of ["try(var.obj.wcu, 5)", 'lookup(local.wcu, "dev", 500)'])
    t.regex((await plan(capacity)).out, /^answer: No.*and 5 WCU/s);
  for (const capacity of [
    'lookup(local.open, "dev", 500)',
    "merge({ dev = 500 }, local.open).dev",
  ]) {
    const { out, err } = await plan(capacity);
    t.notRegex(out, /answer: (?:Yes|No)/);
    t.regex(out + err, /local\.open/);
  }
});

test("plan, run and advise name an unread .tfvars file, and keep their exit code [slow]", async (t) => {
  const run = setUp(t, {
    "shop/main.tf": defineTable("var.write_units"),
    "shop/environments/live.tfvars": "write_units = 10",
    "shop/unrelated/main.tf": "locals {}",
    "shop/unrelated/live.tfvars": "write_units = 1",
    "shop/.terraform/unrelated.tfvars": "write_units = 1",
    "shop/unrelated.tfvars": "",
    "a.yaml":
      "systems: [dynamodb]\ntable: shop/main.tf\nworkload: { rate: 50/s, writes: 100% }\nduration: 1s",
  });
  const plan = `plan ${workload} --max-throttled 1% --no-report`;
  for (const command of [
    plan,
    `advise ${workload} --duration 10min`,
    `run my-table ${workload} --duration 1s --seed 1 --no-report`,
    "plan a.yaml --no-report",
    "advise a.yaml",
    "run a.yaml --seed 1 --no-report",
  ]) {
    const { out, code } = await run(command);
    t.regex(
      out.replaceAll(/\s+/g, " "),
      /Ignored environments\/live\.tfvars, .* pass --parameter write_units=10\./,
      command,
    );
    t.notRegex(out, /unrelated/);
    t.is(code, 0, command);
  }
  const { out, code } = await run(`${plan} --parameter write_units=10`);
  t.notRegex(out, /tfvars/);
  t.is(code, 1);
});

test("an unread .tfvars file is named only with the variables that change a setting", (t) => {
  const warn = (text: string, capacity = "var.write_units") =>
    listTableWarnings(
      parseTable(defineTable(capacity), {
        from: "main.tf",
        readVariableFiles: () => ({ "live.tfvars": text }),
      }).described,
    ).join();
  t.is(warn('write_units = "100"\nenv = "live"\ntoken = "x"\nother = 1'), "");
  t.regex(warn('{ "env": "live", "write_units": 7 }'), /pass --parameter write_units=7\.$/);
  t.regex(
    warn('env = "live"\nwrite_units = 7', 'var.env == "live" ? var.write_units : 5'),
    /pass --parameter env=live --parameter write_units=7\.$/,
  );
  t.regex(warn('token = "hunter2"', "length(var.token)"), /token=VALUE\.$/);
  t.regex(warn("units = { dev = 1 }", "var.units.dev"), /units=VALUE\.$/);
  t.regex(warn("write_units = = 7"), /live\.tfvars.*cannot be parsed/);
});

test("an error about a variable names the unread files that set it", async (t) => {
  for (const source of [
    `variable "size" {}\n${defineTable("var.size")}`,
    `variable "size" { default = 0 }\n${defineTable("5\ncount = var.size")}`,
  ]) {
    const files = { "shop/env/prod.tfvars": "size = 1", "shop/env/other.tfvars": "unused = 1" };
    const { code, err } = await setUp(t, { "shop/main.tf": source, ...files })(`plan ${workload}`);
    t.is(code, 254);
    t.regex(err, /the values in env\/prod\.tfvars were not read/);
  }
});
