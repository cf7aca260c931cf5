// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the variables of table files

import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import test from "ava";
import * as fc from "fast-check";
import { Redis } from "ioredis";
import { writeFailurePage } from "../../aws/failure-text/write-failure-page.ts";
import { parseTable } from "../../aws/table-files/table-definition.ts";
import { readMetrics } from "../../scenarios/inputs/metrics/metrics-file.ts";
import { propertySeed } from "../../scripts/seed-properties.js";
import { startServer, until } from "../commands/sweep/redis/server.test-helper.ts";
import { expandPage } from "../page-text.test-helper.ts";
import { parseUserTable } from "../tables/used-parameters.ts";
import { createUser } from "../user.test-helper.ts";

const readOutputs = (folder: string, names = /./): string =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((file) => file.isFile() && names.test(file.name))
    .map((file) => expandPage(readFileSync(join(file.parentPath, file.name), "utf8")))
    .join("\n");

function findContext(text: string, word: string): string | undefined {
  const at = text.toLowerCase().indexOf(word.toLowerCase());
  return at < 0 ? undefined : text.slice(Math.max(0, at - 120), at + 80);
}

const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
const table = (Properties: object) => ({
  Type: "AWS::DynamoDB::Table",
  Properties: { KeySchema, ...Properties },
});

/** Only the secret `Suffix` is part of the table. */
const createStack = (Default: string, ref = (Ref: string): unknown => ({ Ref })) => ({
  Parameters: {
    Suffix: { Type: "String", NoEcho: true, Default: `s${Default}` },
    Gate: { Type: "String", NoEcho: "true", Default: `g${Default}` },
    Tag: { Type: "String", Default },
    Other: { Type: "String", Default },
  },
  Conditions: {
    Open: { "Fn::Not": [{ "Fn::Equals": [{ Ref: "Gate" }, { Ref: "AWS::AccountId" }] }] },
  },
  Resources: {
    Api: { Type: "AWS::Serverless::Function", Properties: { Environment: ref("Other") } },
    Logs: table({ TableName: ref("Other") }),
    orders: {
      Condition: "Open",
      ...table({
        TableName: { "Fn::Sub": "orders-${Suffix}" },
        Tags: [{ Key: "token", Value: ref("Tag") }],
        ResourcePolicy: { PolicyDocument: ref("Tag") },
      }),
    },
  },
});

const values = (marker: string) => ({
  name: `orders-${marker}`,
  hash_key: "id",
  billing_mode: "PAY_PER_REQUEST",
  tags: { token: marker },
});
const resource = { type: "aws_dynamodb_table", name: "orders" };

/** The files of each format, the table's first. Formats in JSON have no parameters. */
const formats: Record<string, (marker: string) => Record<string, unknown>> = {
  "stack.yaml": (marker) => ({ "stack.yaml": createStack(marker) }),
  "serverless.yml": (marker) => ({
    "serverless.yml": {
      service: "shop",
      provider: { environment: { KEY: marker } },
      resources: createStack(marker, (name) => `\${env:${name}, '${marker}'}`),
    },
  }),
  "main.tf": (marker) => ({
    "terraform.tfvars": `Other = "${marker}"`,
    "main.tf": `variable "Other" {}
variable "Tag" { default = "${marker}" }
variable "open" { default = { rcu = 40, password = "${marker}" } }
variable "Gate" {
  sensitive = true
  default = { wcu = 50, password = "${marker}" }
}
variable "Suffix" {
  sensitive = true
  default = "s${marker}"
}
resource "aws_dynamodb_table" "orders" {
  name = "orders-\${lower(var.Suffix)}"
  hash_key = "id"
  read_capacity = var.open.rcu
  write_capacity = var.Gate.wcu
  tags = { token = var.Tag }
}`,
  }),
  "plan.json": (marker) => ({
    "plan.json": {
      variables: { Other: { value: marker } },
      planned_values: {
        root_module: {
          resources: [{ ...resource, values: values(marker), sensitive_values: { name: true } }],
        },
      },
    },
  }),
  "state.json": (marker) => ({
    "state.json": {
      terraform_version: "1.9.0",
      resources: [
        {
          ...resource,
          instances: [
            {
              attributes: values(marker),
              sensitive_attributes: [[{ type: "get_attr", value: "name" }]],
            },
          ],
        },
      ],
    },
  }),
};

const mark = "Zq7Mark";
const small = "workload: { rate: 20/s, keys: 3 }\nduration: 1s\n";

for (const [file, create] of Object.entries(formats)) {
  test(`no unused or secret value reaches an output, and the run replays: ${file} [check]`, async (t) => {
    const names = file.endsWith(".json") ? [] : ["Suffix", "Gate", "Tag", "Other"];
    const property = fc.property(
      fc.stringMatching(/^[\w.-]{0,100}$/),
      fc.subarray(names),
      async (tail, given) => {
        const { type, write, path, read } = createUser(t);
        for (const [name, data] of Object.entries(create(mark + tail)))
          write(name, typeof data === "string" ? data : JSON.stringify(data));
        const flags = given.map(
          (name) =>
            `--parameter=${name}=${name === "Gate" ? `{"wcu":60,"password":"${mark}"}` : name + mark + tail}`,
        );
        const { code, out, err } = await type(
          `run my-table --table ${file}#orders --rate 20/s:1s --jobs 1 --out o`,
          ...flags,
        );
        t.is(code, 0, err);
        t.is(findContext(out + err + readOutputs(path("o")), mark), undefined);
        t.is((await type("replay o/report.html")).code, 0);
        const { replay, fingerprint } = JSON.parse(read("o/results.json"));
        const again = await type(`${replay.replaceAll(/^npx quorate |'/g, "")} --no-report --json`);
        t.true(again.out.includes(fingerprint), again.err);
      },
    );
    const examples: [string, string[]][] = [
      ["x".repeat(90), []],
      ["", names],
    ];
    await fc.assert(property, {
      seed: propertySeed,
      numRuns: 3,
      examples,
      endOnFailure: true,
    });
  });
}

const tableFlags = `--table=@stack.yaml#orders --parameter Other=${mark} --parameter Suffix=${mark}`;
for (const line of [
  "run @s.yaml --faults @faults.json --workload @log.csv --jobs 1 --out @o",
  "run @s.yaml --vary workload.keys=2,3 --seeds 1..2 --jobs 1 --out @o",
  "run @cases.yaml --jobs 1 --out @o",
  `run my-table ${tableFlags} --workload=@log.csv --jobs 1 --out @o`,
  `sweep my-table ${tableFlags} --rate 9/s:1s --seeds 1..2 --jobs 1 --json --out @o`,
  "sweep @s.yaml --bug ack-before-quorum --seeds 1..1 --jobs 1 --out @o",
  "compare @s.yaml --systems dynamodb,mongodb --jobs 1 --json --out @o",
  `compare my-table ${tableFlags} --rate 9/s:1s --systems dynamodb,mongodb --seeds 1..2 --jobs 1 --out @o`,
  `plan ${tableFlags} --workload @log.csv --json --out @o/plan.html`,
  "plan @s.yaml --out @o/plan.html",
  `advise ${tableFlags} --rate 9/s:1s --json`,
  `shrink my-table ${tableFlags} --rate 9/s:1s --bug ack-before-quorum --json --out @o/least.json`,
  "film @s.yaml --out @o/film.html",
  `film my-table ${tableFlags} --rate 9/s:1s --out @o/film.html`,
  "trace @s.yaml",
  `trace my-table ${tableFlags} --rate 9/s:1s`,
  "run @s.yaml @cases.yaml --seeds 1..1 --jobs 1 --out @o",
  "run @s.yaml @cases.yaml --jobs 1 --out @o",
]) {
  test(`no output has a secret, and no page an absolute path: ${line.replace(tableFlags, "TABLE")} [check]`, async (t) => {
    const [{ type, cli }, files] = [createUser(t), createUser(t)];
    const folder = "Jo's files & more/";
    const quote = (name: string) => JSON.stringify(files.path(folder + name));
    for (const [name, text] of Object.entries({
      "stack.yaml": JSON.stringify(createStack(mark)),
      "b/stack.yaml": JSON.stringify({ Resources: { orders: table({}) } }),
      "s.yaml": `systems: [dynamodb]\n${small}table: ${quote("stack.yaml#orders")}`,
      "cases.yaml": `systems: [dynamodb]\n${small}cases: [{ name: a, table: ${quote("stack.yaml#orders")} }, { name: b, table: ${quote("b/stack.yaml#orders")} }]`,
      "log.csv": "time,operation,key\n0.1,put,k\n0.2,get,k\n",
      "faults.json": "[]",
      "o/empty": "",
    }))
      files.write(folder + name, text);
    const output = files.path(`${folder}o`);
    const { code, out, err } = await cli.type(
      ...line.split(" ").map((word) => word.replace("@", files.path(folder))),
    );
    t.true(code < 3, err);
    await type("stored", files.path(folder));
    t.is(findContext(out + err + readOutputs(output), mark), undefined);
    t.is(
      findContext(readOutputs(files.path(folder), /\.html$/), basename(files.path("."))),
      undefined,
    );
    if (!existsSync(join(output, "report.html")) || !line.startsWith("run")) return;
    const replay = await type("replay", join(output, "report.html"));
    t.regex(replay.out, /^(?!.*edited).*\nidentical/s, replay.err);
  });
}

test("the page of a failed program has no absolute path", (t) => {
  const { path } = createUser(t, { "app/a.js": "", "lib.js": "" });
  const message = `failed\nat ${pathToFileURL(path("app/a.js"))}:3:1\nat f (${path("lib.js")}:1:1)`;
  const failure = { seed: 1, message, faults: [], calls: [], replay: `node ${path("app/a.js")}` };
  const page = readFileSync(writeFailurePage(failure, "page.html", path("app")), "utf8");
  t.is(findContext(page, path(".")), undefined);
  t.true(page.includes("node a.js") && page.includes("at a.js:3:1"));
});

const withSecret = (properties: object, declaration = {}) =>
  JSON.stringify({
    Parameters: { Key: { Type: "String", NoEcho: true, ...declaration } },
    Mappings: { Names: { [mark]: { Table: "chosen" } } },
    Resources: { Orders: table(properties) },
  });
const key = { Ref: "Key" };

test("an error does not repeat a secret", (t) => {
  for (const Key of [`${mark} "a"\n!`, `${mark}!`.repeat(30)]) {
    for (const text of [
      withSecret({}, { Type: "Number" }),
      withSecret({}, { AllowedValues: [mark] }),
      withSecret({ TableName: key }),
      withSecret({ BillingMode: key }),
      withSecret({ ProvisionedThroughput: { ReadCapacityUnits: key } }),
    ])
      t.is(
        findContext(t.throws(() => parseTable(text, { parameters: { Key } })).message, mark),
        undefined,
      );
  }
});

test("a server and a request log use the real name of a masked table", async (t) => {
  const text = withSecret({ TableName: { "Fn::Sub": "shop-${Key}" } }, { Default: mark });
  t.like(parseTable(text), {
    request: { TableName: `shop-${mark}` },
    described: { name: "shop-masked-1" },
  });
  t.is(parseUserTable(text, { from: "t", name: `shop-${mark}` }).from, "t#shop-masked-1");
  const log = `time,operation,key,table\n0.1,put,a,other\n0.2,put,b,shop-${mark}\n`;
  const { type, read, path } = createUser(t, { "t.json": text, "log.csv": log });
  const { code, out, err } = await type("run my-table --table t.json --workload log.csv --out o");
  t.true(code < 3, err);
  t.deepEqual(JSON.parse(read("o/config.json")).inputs.log.keyNames, ["b"]);
  t.is(findContext(out + err + readOutputs(path("o")), mark), undefined);
});

test("a printed command has a stand-in for a secret, or else asks for its value", async (t) => {
  const store = (properties: object, Key = mark) =>
    parseUserTable(withSecret(properties), { parameters: { Key } }).parameters;
  t.is(store({}), undefined);
  t.deepEqual(store({ TableName: key }), { Key: "secret-1" });
  t.deepEqual(store({ OnDemandThroughput: { MaxReadRequestUnits: key } }, "50"), { Key: "50" });
  t.deepEqual(store({ TableName: { "Fn::FindInMap": ["Names", key, "Table"] } }), { Key: "****" });
  const { code, err } = await createUser(t).type("plan --table t.json --parameter Key=****");
  t.is(code, 254);
  t.regex(err, /Key is a secret: replace/);
});

test("metrics are matched to a masked name, and no remark repeats its secret", (t) => {
  const MetricDataResults = [
    `${mark}-users ConsumedWriteCapacityUnits`,
    `${mark} ConsumedWriteCapacityUnits`,
    `${mark} SuccessfulRequestLatency`,
  ].map((Label, index) => ({
    Id: `m${index}`,
    Label,
    Timestamps: ["2026-01-01T00:00:00Z", "2026-01-01T00:01:00Z"],
    Values: [60 + index, 60],
  }));
  const { described } = parseTable(withSecret({ TableName: key }, { Default: mark }));
  const metrics = readMetrics(JSON.stringify({ MetricDataResults }), described);
  t.is(metrics.write[0]!.units, 61);
  t.regex(metrics.remarks!.join(), /masked-1-users/);
  t.is(findContext(JSON.stringify(metrics), mark), undefined);
});

test("a log's secret table and sort key are found in a run, in its replay and in advice", async (t) => {
  const text = withSecret(
    {
      TableName: key,
      KeySchema: [...KeySchema, { AttributeName: { "Fn::Sub": "${Key}Day" }, KeyType: "RANGE" }],
    },
    { Default: "overridden" },
  );
  const log = `time,operation,id,${mark}Day,table\n0.1,put,a,1,${mark}\n0.2,put,a,2,${mark}\n0.3,put,a,3,${mark}2\n`;
  const { type, read, path } = createUser(t, { "t.json": text, "log.csv": log });
  const run = await type(
    `run my-table --table t.json --parameter Key=${mark} --workload log.csv --out o`,
  );
  t.deepEqual(JSON.parse(read("o/config.json")).inputs.log.sorts, ["1", "2"]);
  t.true(run.out.includes("Key=****"));
  const replay = await type("replay o/report.html --workload log.csv --quiet");
  t.regex(replay.out, /^identical/, replay.err);
  const advice = await type("advise o");
  t.true(advice.code < 3, advice.err);
  t.is(
    findContext(JSON.stringify([run, replay, advice]) + readOutputs(path("o")), mark),
    undefined,
  );
});

test("the unused elements of a list are not stored", (t) => {
  const list = { Type: "CommaDelimitedList", NoEcho: false, Default: `shop,${mark}` };
  const text = withSecret({ TableName: { "Fn::Select": [0, key] } }, list);
  t.is(findContext(JSON.stringify(parseUserTable(text, {})), mark), undefined);
  t.deepEqual(parseUserTable(text, { parameters: { Key: `cart,${mark}` } }).parameters, {
    Key: "cart,",
  });
});

test("the page of a failed test command masks a table's secret [slow]", async (t) => {
  const { cli, path } = createUser(t, {
    "t.json": withSecret(
      {
        TableName: key,
        BillingMode: "PAY_PER_REQUEST",
        AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
      },
      { Default: mark },
    ),
    "app.mjs": `await fetch(process.env.AWS_ENDPOINT_URL_DYNAMODB, {
      method: "POST",
      headers: { "Content-Type": "application/x-amz-json-1.0", "X-Amz-Target": "DynamoDB_20120810.Scan" },
      body: '{"TableName":"${mark}"}',
    });
    const fs = await import("node:fs");
    if (fs.existsSync("ran-without-faults")) throw new Error("${mark} is empty");
    fs.writeFileSync("ran-without-faults", "");`,
  });
  const { code, out, err } = await cli.type(
    ..."test --table t.json --seed 1 --page o/p.html --".split(" "),
    process.execPath,
    "app.mjs",
  );
  t.is(code, 1, out + err);
  t.regex(readOutputs(path("o")), /masked-1 is empty/);
  t.is(findContext(readOutputs(path("o")), mark), undefined);
});

test("a name is masked even if it looks like a Region, and a Region is not", (t) => {
  const name = { "Fn::Sub": "db-${Key}-1" };
  const index = {
    IndexName: name,
    KeySchema,
    Projection: { ProjectionType: "INCLUDE", NonKeyAttributes: [name] },
  };
  const text = withSecret(
    {
      TableName: name,
      BillingMode: "PAY_PER_REQUEST",
      GlobalSecondaryIndexes: [index],
      StreamSpecification: { StreamViewType: "NEW_AND_OLD_IMAGES" },
      Replicas: [{ Region: "us-east-1" }, { Region: "eu-west-1" }],
    },
    { Default: "west" },
  ).replace("::Table", "::GlobalTable");
  t.like(parseTable(text).described, {
    name: "db-masked-1-1",
    indexes: [{ name: "db-masked-1-1", projection: ["db-masked-1-1"] }],
    regions: ["us-east-1", "eu-west-1"],
  });
});

/** Runs a command into the folder `o`, and interrupts it once its journal has a run. */
async function interrupt({ cli, path, read }: ReturnType<typeof createUser>, line: string) {
  const end = new AbortController();
  const { out, err } = await cli
    .with({
      askedToEnd: async () => void (await once(end.signal, "abort")),
      now() {
        if (existsSync(path(journal)) && read(journal).split("\n").length > 2) end.abort();
        return new Date(0);
      },
    })
    .type(...`${line} --jobs 1 --out o`.split(" "));
  return out + err;
}

const journal = "o/journal.jsonl";
const tableFiles = {
  "serverless.yml": JSON.stringify({
    service: "shop",
    custom: "${file(values.yml)}",
    resources: {
      Resources: {
        orders: table({
          ProvisionedThroughput: {
            ReadCapacityUnits: "${self:custom.rcu}",
            WriteCapacityUnits: 50,
          },
        }),
      },
    },
  }),
  "values.yml": `rcu: 40\npassword: ${mark}`,
  "include-study.yaml": `systems: [dynamodb]\n${small}table: serverless.yml`,
  "stack.yaml": JSON.stringify(createStack(mark)),
  ...(formats["main.tf"]!(mark) as Record<string, string>),
  "stack-study.yaml": `systems: [dynamodb]\n${small}table: stack.yaml#orders`,
  "tf-study.yaml": `systems: [dynamodb]\n${small}table: main.tf`,
};

for (const line of [
  "run tf-study.yaml --seeds 1..50",
  "sweep stack-study.yaml --seeds 1..50",
  "sweep include-study.yaml --seeds 1..50",
  "run tf-study.yaml --faults each --rate 1/s",
  "sweep tf-study.yaml --vary workload.keys=2,3 --baseline --weather 50 --seeds 1..50",
  `run my-table --table stack.yaml#orders --parameter Suffix=${mark} --rate 1/s --faults each --max-events 500`,
  `sweep my-table --table stack.yaml#orders --parameter Suffix=${mark} --rate 9/s:1s`,
]) {
  test(`an interrupted command stores no secret: ${line} [slow]`, async (t) => {
    const user = createUser(t, tableFiles);
    const output = await interrupt(user, line);
    t.regex(user.read(journal), /"seed":1\b/);
    t.is(findContext(output + readOutputs(user.path("o")), mark), undefined);
  });
}

test("a study resumes unless its table has changed [slow]", async (t) => {
  const user = createUser(t, tableFiles);
  const line = "sweep tf-study.yaml --seeds 1..50";
  const resumed = /resumed +\d+ run/;
  await interrupt(user, line);
  user.write("terraform.tfvars", 'Other = "rotated"');
  t.regex(await interrupt(user, line), resumed);
  user.write("main.tf", user.read("main.tf").replace("rcu = 40", "rcu = 41"));
  t.notRegex(await interrupt(user, line), resumed);
});

test("a study resumes unless an include has changed its table [slow]", async (t) => {
  const user = createUser(t, tableFiles);
  const line = "sweep include-study.yaml --seeds 1..50";
  const resumed = /resumed +\d+ run/;
  await interrupt(user, line);
  user.write("values.yml", "rcu: 40\npassword: rotated");
  t.regex(await interrupt(user, line), resumed);
  user.write("values.yml", "rcu: 41");
  t.notRegex(await interrupt(user, line), resumed);
});

test("a stored run has no unused value of an include, and replays without reading it [slow]", async (t) => {
  for (const source of ["include-study.yaml", "my-table --table serverless.yml --rate 9/s:1s"]) {
    const { type, write, path } = createUser(t, tableFiles);
    const { code, out, err } = await type(`run ${source} --jobs 1 --out o`);
    t.is(code, 0, err);
    t.regex(out, /40 RCU/);
    t.is(findContext(out + err + readOutputs(path("o")), mark), undefined);
    write("values.yml", "rcu: 0");
    for (const stored of ["o", "o/report.html"])
      t.regex((await type(`replay ${stored} --quiet`)).out, /^identical/);
  }
});

test("the journal of a comparison has no secret [slow]", async (t) => {
  const { cli, path, read } = createUser(t, tableFiles);
  // A comparison cannot be interrupted in this process, so its folder is read while it runs.
  let files = "";
  const now = () => {
    if (existsSync(path(journal)) && read(journal).split("\n").length > 2)
      files += readOutputs(path("o"));
    return new Date(0);
  };
  const line = "compare tf-study.yaml --systems dynamodb --seeds 1..2 --jobs 1 --out o";
  await cli.with({ now, terminal: true }).type(...line.split(" "));
  t.regex(files, /"is":"journal"/);
  t.is(findContext(files, mark), undefined);
});

test("the jobs and results of a sweep on Redis have no secret [needs redis-server]", async (t) => {
  const { url } = await startServer(t);
  const { cli, type, path } = createUser(t, tableFiles);
  const redis = new Redis(url);
  t.teardown(() => redis.disconnect());
  const monitor = await redis.monitor();
  t.teardown(() => monitor.disconnect());
  const commands: string[] = [];
  monitor.on("monitor", (_, words: string[]) => commands.push(words.join(" ")));
  const line = `sweep my-table --table stack.yaml#orders --parameter Suffix=${mark} --rate 9/s:1s --seeds 1..2 --redis ${url}`;
  // There is no worker yet, so this sweep is interrupted once it has queued a job.
  const askedToEnd = () => until(() => commands.some((each) => each.includes("sharedOptions")));
  const interrupted = await cli.with({ askedToEnd }).type(...`${line} --out o/a`.split(" "));
  const worker = createUser(t);
  const finished = type(`${line} --out o/b`);
  const worked = await worker.cli
    .with({ askedToEnd: async () => void (await finished) })
    .type("work", "--jobs", "1", "--redis", url);
  t.is((await finished).code, 0);
  const outputs = JSON.stringify([interrupted, await finished, worked]);
  t.is(
    findContext(outputs + readOutputs(path("o")) + readOutputs(worker.path(".")), mark),
    undefined,
  );
  // The monitor has seen every write to a key once it has seen this command.
  await redis.echo("end of test");
  await until(() => commands.includes("echo end of test"));
  t.true(commands.some((each) => each.includes("fingerprint")));
  t.regex((await type(`sweep tf-study.yaml --redis ${url}`)).err, /refers to a table file/);
  t.true(commands.join().includes("orders-masked-1"));
  t.is(findContext(commands.join(), mark), undefined);
});
