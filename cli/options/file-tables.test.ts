import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";

const secret = "Zq7Mark";

/** Without its parameters, the file is invalid. */
const createSource = (units = "units") => `
variable "${units}" { type = number }
variable "unused" { default = "" }
variable "suffix" { sensitive = true }
resource "aws_dynamodb_table" "t" {
  name           = "orders-\${var.suffix}"
  hash_key       = "id"
  read_capacity  = 20
  write_capacity = var.${units}
}`;

const createScenario = (table: string) =>
  `systems: [dynamodb]\ntable: ${table}\nworkload: {rate: 9/s, items: 0}\nduration: 1s\n`;

const parameters = `--parameter units=37 --parameter suffix=${secret} --parameter unused=${secret}`;

function setUp(t: ExecutionContext) {
  const cli = createTestCli(t).with({
    scenarios: new URL("../../scenarios/catalog/", import.meta.url),
  });
  const write = (name: string, text: string) => writeFileSync(join(cli.directory, name), text);
  // A file that does not end in .tf is a module of its own.
  write("a.hcl", createSource());
  write("b.hcl", createSource("other"));
  write("a.yaml", createScenario("a.hcl"));
  write("b.yaml", createScenario("b.hcl"));
  const run = (line: string) => cli.type(...line.split(" "));
  const listFiles = () =>
    readdirSync(cli.directory, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name));
  return { directory: cli.directory, write, run, listFiles };
}

for (const line of [
  "run a.yaml --seed 1 --baseline --faults random",
  "run a.yaml --seeds 1..2 --jobs 2",
  "run a.yaml b.yaml --seed 1 --jobs 2 --parameter other=38",
  "run a.yaml --seed 1 --vary table=a.hcl,b.hcl --parameter other=38",
  "sweep a.yaml --seeds 1..2 --jobs 2 --vary workload.rate=5/s,6/s",
  "compare a.yaml --seed 1 --systems dynamodb,mongodb --jobs 2",
  "plan a.yaml",
  "advise a.yaml",
  "trace a.yaml --seed 1 --until 10ms",
  "film a.yaml --seed 1",
  "shrink a.yaml --seed 1",
]) {
  test(`--parameter sets a scenario file's table and stores no secret: ${line} [slow]`, async (t) => {
    const { run, listFiles } = setUp(t);
    const { out, err, code } = await run(`${line} ${parameters}`);
    t.true(code <= 2, err);
    t.notRegex(out + err, /crash|var\.units/);
    t.notRegex(out + err, new RegExp(secret));
    for (const file of listFiles()) t.false(readFileSync(file, "utf8").includes(secret), file);
    for (const [command] of out.matchAll(/npx quorate \w+ (?:\w+\.yaml )*a\.yaml.*/g))
      t.regex(command, /--parameter units=37 --parameter suffix=secret-1/);
  });
}

test("a run repeats with its printed command, a copy of its file, or no files [slow]", async (t) => {
  const { run, write, directory } = setUp(t);
  const result = JSON.parse((await run(`run a.yaml --seed 1 --out out --json ${parameters}`)).out);
  t.is(
    result.replay,
    "npx quorate run a.yaml --seed 1 --parameter units=37 --parameter suffix=secret-1",
  );
  const repeated = await run(`${result.replay.replace("npx quorate ", "")} --json --no-report`);
  t.is(JSON.parse(repeated.out).fingerprint, result.fingerprint);
  write("copy.yaml", createScenario("a.hcl"));
  t.regex((await run("replay out --scenario copy.yaml --quiet")).out, /^identical/);
  for (const name of ["a.yaml", "a.hcl"]) rmSync(join(directory, name));
  t.regex((await run("replay out --quiet")).out, /^identical/);
  t.regex((await run("advise out --json")).out, /37/);
});

test("the cells of a fault matrix keep the parameters of a scenario file's table [slow]", async (t) => {
  const { run, listFiles } = setUp(t);
  const { err, code } = await run(
    `run a.yaml --faults each --max-events 500 --out out ${parameters}`,
  );
  t.true(code <= 2, err);
  for (const file of listFiles()) t.false(readFileSync(file, "utf8").includes(secret), file);
  const cell = listFiles().find((file) => /cells.*\.yaml$/.test(file));
  t.regex((await run(`plan ${cell} --no-report`)).out, /orders-masked-1.*37 WCU/);
});

test("a parameter that no table file declares is an error", async (t) => {
  const { run, write } = setUp(t);
  write("inline.yaml", createScenario("{wcu: 5}"));
  for (const [line, message] of [
    [`plan a.yaml ${parameters} --parameter unit=1`, /a\.hcl has no parameter "unit".*units/],
    ["plan a.yaml --parameter unit=1", /var\.units.*; a\.hcl has no parameter "unit"/],
    ["plan a.yaml --parameter units=many", /invalid parameter units: expected a number/],
    ["plan inline.yaml --parameter units=1", /requires --table, or a scenario file that names/],
    ["run leader-election --parameter units=1", /requires --table/],
  ] as const) {
    const { err, code } = await run(line);
    t.regex(err, message);
    t.is(code, 254);
  }
});
