import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";
import { commands } from "../commands.ts";
import { memoryIo } from "../memory-io.test-helper.ts";

const secret = "Zq7Mark";

/** Without a value for `Units`, the file is invalid. */
const template = `
Parameters:
  Units: { Type: Number }
  Team: { Type: String, Default: a }
  Suffix: { Type: String, NoEcho: true, Default: x }
  Unused: { Type: String, NoEcho: true, Default: x }
Resources:
  T:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: !Sub orders-\${Suffix}
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
      ProvisionedThroughput: { ReadCapacityUnits: 50, WriteCapacityUnits: !Ref Units }
      Tags: [{ Key: team, Value: !Ref Team }]`;

/** Prints the table, and then fails. */
const client = `
import { request } from "node:http";
const headers = { "content-type": "application/x-amz-json-1.0", "x-amz-target": "DynamoDB_20120810.DescribeTable" };
request(process.env.AWS_ENDPOINT_URL, { method: "POST", headers }, async (response) => {
  const { Table } = JSON.parse((await response.toArray()).join(""));
  console.log("units", Table.ProvisionedThroughput.WriteCapacityUnits);
  process.exit(1);
}).end(JSON.stringify({ TableName: "orders-${secret}" }));`;

function setUp(t: ExecutionContext) {
  const { directory, type } = createTestCli(t).with({
    scenarios: new URL("../../scenarios/catalog/", import.meta.url),
  });
  const files = {
    "t.yaml": template,
    "a.yaml": "systems: dynamodb\ntable: t.yaml\nworkload: { rate: 20/s }\nduration: 1s\n",
    "group.yaml": "systems: dynamodb-partition\ntable: t.yaml\nduration: 1s\n",
    "app.mjs": client,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const run = (line: string) => type(...line.replace("npx quorate ", "").split(" "));
  const readOutput = () =>
    readdirSync(join(directory, "out"), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => readFileSync(join(entry.parentPath, entry.name), "utf8"))
      .join("\n");
  return { directory, run, readOutput };
}

test("every command whose error recommends --parameter has that option [slow]", async (t) => {
  const { directory, run } = setUp(t);
  const recommending = new Set<string>();
  for (const { name, load } of commands) {
    const command = (await load())(memoryIo({ directory }), () => {});
    const has = (flag: string) => command.options.some(({ long }) => long === flag);
    const lines = [`${name} a.yaml`, ...(has("--table") ? [`${name} --table t.yaml`] : [])];
    for (const line of name === "test" ? ["test --table t.yaml -- true"] : lines) {
      const { err } = await run(line);
      if (!err.includes("--parameter")) continue;
      recommending.add(name);
      t.true(has("--parameter"), `${line}: ${err}`);
    }
  }
  t.is(
    [...recommending].sort().join(" "),
    "advise compare explore film fuzz plan run serve shrink sweep test trace",
  );
});

const secrets = `--parameter Suffix=${secret} --parameter Unused=${secret}`;

test("explore repeats its search with the printed parameters", async (t) => {
  const { run } = setUp(t);
  const { code, out } = await run(
    `explore group.yaml --firings 0 --json --parameter Units=37 ${secrets}`,
  );
  t.is(code, 0);
  const { replay } = JSON.parse(out);
  t.regex(replay, / --parameter Units=37$/);
  t.is((await run(`${replay} --json`)).out, out);
});

test("a failure of fuzz repeats with its printed command and its shrunk file [slow]", async (t) => {
  const { run, readOutput } = setUp(t);
  const { code, out, err } = await run(
    `fuzz a.yaml --seeds 1..2 --jobs 1 --bug ack-before-quorum --out out --parameter Units=37 ${secrets}`,
  );
  t.is(code, 1, err);
  t.false((out + err + readOutput()).includes(secret));
  const [printed = ""] = /npx quorate replay .*/.exec(out) ?? [];
  t.regex((await run(`${printed} --quiet`)).out, /^reproduced/, out);
  for (const [line] of readOutput().matchAll(/npx quorate (?:run|sweep) \S+ --seeds? \d[^"<\n]*/g))
    t.regex(line, /--parameter Units=37/);
});

test("test serves the table of its parameters, and prints them without secrets", async (t) => {
  const { run, readOutput } = setUp(t);
  const { code, out, err } = await run(
    `test --table t.yaml --page out/a.html --json --parameter Units=37 --parameter Team=b ${secrets} -- ${process.execPath} app.mjs`,
  );
  t.is(code, 1, err);
  const { output, replay } = JSON.parse(out).run;
  t.regex(output, /units 37/);
  t.regex(
    replay,
    /t\.yaml --parameter Units=37 --parameter Team=b --parameter 'Suffix=\*{4}' --start/,
  );
  t.false(readOutput().includes(secret));
});

test("a parameter without a table is an error that names only the command's own options", async (t) => {
  const { run } = setUp(t);
  for (const [line, message] of [
    ["fuzz dynamodb --parameter Units=1", /requires a scenario file that names a table file/],
    ["explore leader-crash --parameter Units=1", /requires a scenario file that names/],
    ["test --parameter Units=1 -- true a.yaml", /--parameter requires --table\n/],
    ["test --table t.yaml --parameter Unit=1 -- true", /no parameter "Unit": did you mean Units/],
  ] as const) {
    const { code, err } = await run(line);
    t.regex(err, message);
    t.is(code, 254);
  }
});
