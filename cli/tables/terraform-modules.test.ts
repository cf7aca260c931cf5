import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { parseTable } from "../../aws/table-files/table-definition.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { defineScaling } from "./terraform-scaling.test-helper.ts";

const tableModule = `
variable "name" {}
variable "billing_mode" { default = "PAY_PER_REQUEST" }
variable "capacity" { default = null }
resource "aws_dynamodb_table" "this" {
  name           = var.name
  billing_mode   = var.billing_mode
  read_capacity  = var.capacity
  write_capacity = var.capacity
  hash_key       = "pk"
}
output "name" { value = aws_dynamodb_table.this.name }
output "arn" { value = aws_dynamodb_table.this.arn }
`;

const call = (name: string, source: string, ...lines: readonly string[]) =>
  `module "${name}" {\nsource = "${source}"\n${lines.join("\n")}\n}\n`;

const callTable = (label: string, name: string, capacity: string | number, ...lines: string[]) =>
  call(
    label,
    "./table",
    `name = ${name}`,
    'billing_mode = "PROVISIONED"',
    `capacity = ${capacity}`,
    ...lines,
  );

const target = (name: string, max: string | number, ...lines: readonly string[]) =>
  defineScaling("writes", `table/\${${name}}`, [2, max], ...lines);

const scalingModule = `variable "table" {}\nvariable "max" {}\n${target("var.table", "var.max")}`;

/** @param modules the source code of each directory */
function read(main: string, name?: string, modules: Record<string, string> = {}, parameters = {}) {
  const all: Record<string, string> = { table: tableModule, scaling: scalingModule, ...modules };
  const readLocalModule = (path: string) => (path in all ? { "main.tf": all[path]! } : undefined);
  return parseTable(main, { from: "main.tf", name, readLocalModule, parameters }).described;
}

const listMissing = (table: ReturnType<typeof read>) =>
  (table.noteDetails ?? []).flatMap(({ missing }) => missing ?? []);

const getMax = (table: ReturnType<typeof read>) => table.capacity.scaling?.write?.most;

function setUp(t: ExecutionContext, files: Record<string, string>) {
  const cli = createTestCli(t).with({
    scenarios: new URL("../../scenarios/catalog/", import.meta.url),
  });
  const write = (name: string, text: string) => {
    mkdirSync(dirname(join(cli.directory, name)), { recursive: true });
    writeFileSync(join(cli.directory, name), text);
  };
  for (const [name, text] of Object.entries(files)) write(name, text);
  const run = (line: string) => cli.type(...line.split(" "));
  const plan = (file: string) =>
    run(`plan --rate 50/s --writes 1 --max-throttled 1% --no-report --table ${file}`);
  return { run, plan, write, directory: cli.directory };
}

test("a plan uses the capacity that the caller gives to a local module", async (t) => {
  const { plan } = setUp(t, {
    "shop/main.tf": callTable("orders", '"orders"', 5),
    "shop/provider.tf": 'provider "aws" {}',
    "shop/table/main.tf": tableModule,
  });
  const { out, code } = await plan("shop/main.tf");
  t.regex(out, /^answer: No[\s\S]*; 5 RCU and 5 WCU/);
  t.is(code, 1);
  const other = await plan("shop/provider.tf");
  t.regex(other.err, /expected shop\/main\.tf, which does, or the output/);
  t.is(other.code, 254);
});

test("the defaults of a module's own file give no Yes if a caller above it replaces them", async (t) => {
  const { plan, write } = setUp(t, {
    "shop/main.tf": callTable("orders", '"orders"', 5).replace("./table", "./modules/table"),
    "shop/modules/table/main.tf": tableModule,
  });
  const file = "shop/modules/table/main.tf";
  const { out, code } = await plan(file);
  t.regex(out.replaceAll(/\s+/g, " "), /^answer: Unknown.*name \.\.\/\.\.\/main\.tf instead/);
  t.is(code, 2);
  t.is((await plan(`${file} --parameter billing_mode=PROVISIONED --parameter capacity=5`)).code, 1);
  write("shop/main.tf", call("orders", "./modules/table", 'name = "orders"'));
  t.is((await plan(file)).code, 0);
});

test("arguments use the caller's variables, locals and parameters through nested modules [slow]", async (t) => {
  const { plan } = setUp(t, {
    "live/main.tf": `variable "units" { default = 1 }\nlocals { twice = var.units * 2 }
${call("shop", "../modules/shop/", "units = local.twice")}`,
    "live/terraform.tfvars": "units = 3",
    "modules/shop/main.tf": `variable "units" {}\nvariable "extra" { default = 1 }
${callTable("orders", '"orders"', "var.units + var.extra").replace("./", "../")}`,
    "modules/shop/terraform.tfvars": "extra = 900",
    "modules/table/main.tf": tableModule,
    "modules/table/override.tf": 'resource "aws_dynamodb_table" "this" { hash_key = "id" }',
  });
  t.regex((await plan("live/main.tf")).out, /key id; 7 RCU/);
  t.regex((await plan("live/main.tf --parameter units=50")).out, /^answer: Yes.*101 RCU/s);
  t.regex((await plan("live/main.tf --parameter extra=50")).err, /has no parameter "extra"/);
});

test("a module's default applies without an argument, and to null only if it is not nullable", (t) => {
  const onDemand = read(call("m", "./table", 'name = "orders"'));
  t.is(onDemand.capacity.mode, "on-demand");
  t.is(read(call("m", "./table", 'name = "orders"'), "this").name, "orders");
  t.is(onDemand.notes, undefined);
  const main = callTable("m", '"orders"', "null");
  const withDefault = (text: string) => ({ table: tableModule.replace("default = null", text) });
  t.is(read(main, undefined, withDefault("\ndefault = 9\nnullable = false\n")).capacity.write, 9);
  t.throws(() => read(main, undefined, withDefault("default = 9")), {
    message:
      /depends on capacity of module\.m, which has no value: give it a value in the module block, or/,
  });
});

test("an argument is converted to the type of its variable", (t) => {
  const table = `variable "big" { type = string }\n${tableModule.replaceAll("var.capacity", 'var.big == "true" ? 9 : 1')}`;
  t.is(read(callTable("m", '"orders"', 0, "big = true"), undefined, { table }).capacity.write, 9);
});

test("each call and each instance of a module has its own table", (t) => {
  const main =
    callTable("a", '"first"', 3) +
    callTable("b", '"second"', 4) +
    callTable("c", "each.key", "each.value", "for_each = { red = 5, blue = 6 }") +
    callTable("d", `"part-\${count.index}"`, "7 + count.index", "count = 2") +
    callTable("e", '"none"', 1, "count = 0");
  const names = ["first", "b.this", "red", "c.blue.this", "part-0", "part-1"];
  t.deepEqual(
    names.map((name) => read(main, name).capacity.write),
    [3, 4, 5, 6, 7, 8],
  );
  t.throws(() => read(main), { message: /defines 6 tables/ });
  const disabled = `variable "on" { default = false }\n${callTable("m", '"orders"', 1, "count = var.on ? 1 : 0")}`;
  t.throws(() => read(disabled), {
    message: /module\.m has no instances with the current var\.on/,
  });
});

test("a file's own table is used unless the table of a module is selected", (t) => {
  const main = `variable "x" {}\n${tableModule.replace("var.name", '"locks"')}${callTable("m", '"orders"', 3)}`;
  t.is(read(main).name, "locks");
  t.regex(String(read(main).notes), /only if selected: #m\.this/);
  t.is(read(main, "orders").capacity.write, 3);
});

test("auto scaling finds a module's table through its outputs [slow]", (t) => {
  // The second name cannot be evaluated, and has the same text in both instances.
  for (const name of ["each.key", "sha1(each.key)"]) {
    const tables = callTable("m", name, 5, 'for_each = toset(["red", "blue"])');
    for (const scaling of [
      target('module.m["blue"].name', 70),
      target("module.m[each.key].name", "each.value", "for_each = { blue = 70 }"),
      target("each.value.name", 70, "for_each = { one = module.m.blue }"),
      call("s", "./scaling", "table = module.m.blue.name", "max = 70"),
    ]) {
      const both = ["m.red.this", "m.blue.this"].map((id) => read(tables + scaling, id));
      t.deepEqual(both.map(getMax), [undefined, 70], scaling);
      t.deepEqual(both.flatMap(listMissing), [], scaling);
    }
  }
});

test("tables with the same name keep the Region and auto scaling of their call", (t) => {
  const providers = `provider "aws" { region = "us-east-1" }
provider "aws" {\nalias = "eu"\nregion = "eu-west-1"\n}\n`;
  const inEurope = "providers = { aws = aws.eu }";
  const table = `${tableModule}variable "max" {}\n${target("var.name", "var.max")}`;
  const own =
    callTable("us", '"orders"', 5, "max = 10") +
    callTable("eu", '"orders"', 5, "max = 20", inEurope);
  const siblings =
    call("a", "./scaling", "table = module.us.name", "max = 10") +
    call("b", "./scaling", "table = module.eu.name", "max = 20", inEurope);
  for (const [main, modules] of [
    [own, { table }],
    [own + siblings, {}],
  ] as const) {
    const both = ["us.this", "eu.this"].map((id) => read(providers + main, id, modules));
    t.deepEqual(both.map(getMax), [10, 20]);
    t.deepEqual(
      both.map(({ region }) => region),
      ["us-east-1", "eu-west-1"],
    );
  }
  const replica = `resource "aws_dynamodb_table_replica" "r" {\nprovider = aws.eu\nglobal_table_arn = module.m.arn\n}`;
  t.deepEqual(read(providers + call("m", "./table", 'name = "orders"') + replica).regions, [
    "us-east-1",
    "eu-west-1",
  ]);
});

test("two modules can use each other's outputs", (t) => {
  const units = `variable "table" {}\noutput "units" { value = 8 }\noutput "name" { value = var.table }`;
  const main =
    callTable("m", '"orders"', "module.u.units") + call("u", "./units", "table = module.m.name");
  t.is(read(main, undefined, { units }).capacity.write, 8);
});

test("whatever a module does not evaluate is a missing value", (t) => {
  const orders = callTable("m", '"orders"', 5);
  const wrapper = `variable "t" {}\n${call("w", "acme/autoscaler/aws", "table = trimspace(var.t)")}`;
  for (const main of [
    call("m", "./table", 'name = "orders"', "billing_mode = module.remote.mode", "capacity = 5"),
    orders + call("s", "./scaling", "table = module.m.name", "max = data.a.b.c"),
    orders + call("s", "./scaling", "table = data.a.b.c", "max = 9"),
    orders + call("s", "./scaling", "table = module.m.name", "max = 9", "count = data.a.b.c"),
    orders + call("s", "./scaling", "table = each.key", "max = 9", "for_each = data.a.b.c"),
    orders + call("s", "acme/autoscaler/aws", "table = trimspace(module.m.name)"),
    orders + call("s", "./lost-scaling", "table = module.m.name"),
    orders + call("s", "./wrapper", "t = module.m.name"),
    orders + call("s", "./broken", "table = module.m.name"),
  ])
    t.is(
      listMissing(read(main, undefined, { wrapper, broken: `${scalingModule}{` })).length,
      1,
      main,
    );
  t.throws(() => read(`variable "units" {}\n${callTable("m", '"orders"', "var.units")}`), {
    message: /var\.units.*--parameter/,
  });
  t.throws(() => read(call("m", "acme/dynamodb/aws")), {
    message: /: expected the output of `terraform show -json PLAN`/,
  });
});

test("cycles and oversized module trees are rejected [slow]", (t) => {
  const orders = callTable("m", '"orders"', 5);
  const chain = (length: number, calls: readonly string[]) =>
    Object.fromEntries(
      Array.from({ length }, (_, at) => [
        `m${at}`,
        calls.map((name) => call(name, `../m${at + 1}`)).join(""),
      ]),
    );
  for (const [main, modules, message] of [
    [
      call("a", "./a"),
      { a: call("b", "../b"), b: call("a", "../a") },
      /the module in a calls itself/,
    ],
    [callTable("m", "module.m.name", 5), {}, /the definition of module\.m\..* is circular/],
    [call("a", "./m0"), chain(30, ["a"]), /nested more than 20 levels/],
    [call("a", "./m0"), chain(19, ["a", "b"]), /more than 1,000,000 steps/],
    [callTable("m", '"orders"', 5, "count = 2001"), {}, /more than 2,000 DynamoDB/],
  ] as const)
    t.throws(() => read(main, undefined, modules), { name: "InputError", message });
  const unrelated = `# ${"x".repeat(3e6)}`;
  t.is(read(orders + call("u", "./unrelated"), undefined, { unrelated }).name, "orders");
});

test("a secret stays masked, whichever module declares it", (t) => {
  const secret = 'output "value" {\nvalue = "Zq7Mark"\nsensitive = true\n}';
  const table = tableModule.replace('"name" {}', '"name" { sensitive = true }');
  for (const [main, modules] of [
    [`variable "s" {\nsensitive = true\ndefault = "Zq7Mark"\n}\n${callTable("m", "var.s", 5)}`, {}],
    [callTable("m", '"Zq7Mark"', 5), { table }],
    [call("s", "./secret") + callTable("m", "module.s.value", 5), { secret }],
  ] as const) {
    const described = read(main, undefined, modules);
    t.is(described.name, "masked-1");
    t.notRegex(JSON.stringify(described), /Zq7Mark/i);
  }
});

test("the workspace is a parameter only if some module uses it", (t) => {
  const main = call("m", "./table", 'name = "orders"');
  const table = tableModule.replace("var.name", "terraform.workspace");
  t.is(read(main, undefined, { table }, { workspace: "live" }).name, "live");
  t.throws(() => read(main, undefined, {}, { workspace: "live" }), { message: /no parameter/ });
});

test("an edit of a module changes a sweep, but not the replay of a stored run [slow]", async (t) => {
  const { run, write, directory } = setUp(t, {
    "a.yaml": "systems: dynamodb\ntable: main.tf\nworkload: {rate: 9/s, items: 0}\nduration: 1s",
    "main.tf": callTable("m", '"orders"', 50),
    "table/main.tf": tableModule,
  });
  const sweep = async () => (await run("sweep a.yaml --seeds 1..1 --jobs 1 --out sweep")).code;
  const hash = async (out: string) =>
    JSON.parse((await run(`run a.yaml --seed 1 --json --out ${out}`)).out).descriptionHash;
  const before = await hash("before");
  t.is(await sweep(), 0);
  const line = () =>
    JSON.parse(readFileSync(join(directory, "sweep/results.jsonl"), "utf8").split("\n")[1]!);
  const first = line();
  write(
    "table/main.tf",
    tableModule.replace("write_capacity = var.capacity", "write_capacity = 1"),
  );
  t.not(await hash("after"), before);
  t.is(await sweep(), 0);
  t.not(line().fingerprint, first.fingerprint);
  t.regex((await run("replay before --quiet")).out, /^identical/);
});

test("try skips an expression that contains a missing attribute or key", (t) => {
  for (const [expression, expected] of [
    ["try([local.m.absent], [4])[0]", 4],
    ["try(max(local.m.absent, 9), 4)", 4],
    ['try(local.m[lower("A")].absent, 4)', 4],
    ['try(local.m[lower("B")].units, 4)', 4],
    ['try(local.m[lower("A")].units, 4)', 7],
  ] as const) {
    const main = `locals { m = { a = { units = 7 } } }\n${callTable("m", '"orders"', expression)}`;
    t.is(read(main).capacity.write, expected, expression);
  }
});

test("a module's instances and outputs can use for and splat expressions", (t) => {
  const table = tableModule
    .replace("hash_key", "count = 1\nhash_key")
    .replace(
      "aws_dynamodb_table.this.name",
      'element(concat(aws_dynamodb_table.this.*.id, [""]), 0)',
    );
  const main = `locals { all = [{ id = "red", units = 3 }, { id = "old", units = 0 }, { id = "blue", units = 4 }] }
${callTable("m", 'format("%s-%d", each.key, 1)', "each.value", "for_each = { for it in local.all : it.id => it.units if it.units > 0 }")}
${target("each.value", 70, 'for_each = { for key, it in module.m : key => it.name if key != "red" }')}`;
  const both = ["red-1", "blue-1"].map((name) => read(main, name, { table }));
  t.deepEqual(
    both.map(({ capacity }) => capacity.write),
    [3, 4],
  );
  t.deepEqual(both.flatMap(listMissing), []);
  t.deepEqual(both.map(getMax), [undefined, 70]);
  t.throws(() => read(main, "old-1", { table }), { message: /has no table/ });
});

test("a collection function gives its value, or none if an element could change it", (t) => {
  const evaluate = (expression: string) =>
    read(
      `variable "set" {\ntype = set(string)\ndefault = ["9", "8", "9"]\n}\n${callTable("m", '"orders"', expression)}`,
    ).capacity.write;
  for (const [expression, expected] of [
    ["[for key, it in var.set : key][0]", 8],
    ["length(var.set)", 2],
    ["values({ b = 2, a = 3 })[0]", 3],
    ["length(flatten([[1, [2]], [3]]))", 3],
    ["one([{ a = 6 }][*].a)", 6],
    ['contains(keys({ a = 1 }), "a") ? 4 : 5', 4],
  ] as const)
    t.is(evaluate(expression), expected, expression);
  for (const expression of [
    "length(flatten([data.a.b.c, [1]]))",
    "contains([data.a.b.c], 1) ? 4 : 5",
    "length([for it in [1, 2] : it if data.a.b.c])",
    "length({ for it in [1, 2] : sha1(it) => it })",
    'format("%02d", 3)',
  ])
    t.throws(() => evaluate(expression), { message: /expected a number/ }, expression);
});
