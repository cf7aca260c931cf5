import { cpSync, existsSync, readdirSync, rmSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { createUser } from "../../user.test-helper.ts";

const small = `# Größe </pre><a id="run-file" href="data:;base64,e30=">
systems: [dynamodb-partition]
workload: { rate: 20/s, keys: 3 }
duration: 1s
`;

async function record(t: ExecutionContext, flags = "", files: Record<string, string> = {}) {
  const author = createUser(t, { "s.yaml": small, ...files });
  const { code, err } = await author.type(`run s.yaml --seed 3 --out one --jobs 1${flags}`);
  t.true(code < 3, err);
  const [page, config] = [
    author.read("one/report.html"),
    JSON.parse(author.read("one/config.json")),
  ];
  return { author, page, config, recipient: createUser(t, { "report.html": page }) };
}

const toPage = (config: object) =>
  `<a href="data:;base64,${Buffer.from(JSON.stringify(config)).toString("base64")}" id="run-file">`;

test("a folder or a report alone is replayed, traced and animated elsewhere [slow]", async (t) => {
  const { author, recipient, page } = await record(t);
  cpSync(author.path("one"), recipient.path("one"), { recursive: true });
  recipient.write("attachment", `\ufeff<!-- saved -->\n${page}`.replaceAll("\n", "\r\n"));
  recipient.write("s.yaml", "an unrelated file");
  const { out } = await author.type("trace s.yaml --seed 3 --request r2");
  for (const name of ["one", "one/config.json", "report.html", "attachment"]) {
    t.regex((await recipient.type(`replay ${name} --quiet`)).out, /^identical/);
    t.like(await recipient.type(`trace ${name} --request r2`), { code: 0, out });
  }
  await author.type("film s.yaml --seed 3 --out film.html");
  await recipient.type("film report.html");
  t.true(recipient.read("s-film.html") === author.read("film.html"));
  for (const command of ["trace", "film", "shrink"])
    t.regex((await recipient.type(`${command} one --seed 4`)).err, /--seed cannot be combined/);
  author.write("s.yaml", small.replace("20/s", "30/s"));
  t.regex((await author.type("replay one")).out, /stored copy of the scenario.*\nidentical/s);
  t.regex((await author.type("replay one --scenario s.yaml --quiet")).out, /^different/);
});

test("a report is shrunk, and the shrunk file replays alone [slow]", async (t) => {
  const { recipient, page } = await record(t, " --set bug=ack-before-quorum --no-shrink");
  t.true(page.includes("npx quorate shrink report.html"));
  t.is((await recipient.type("shrink report.html --out least.json")).code, 1);
  t.regex((await recipient.type("replay least.json --quiet")).out, /^reproduced.*same events/);
});

const template = `Parameters: { Password: { Type: String, Default: hunter2 } }
Resources:
  Api: { Type: AWS::Lambda::Function, Properties: { Environment: { Variables: { KEY: hunter2 } } } }
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: orders
      Tags: [{ Key: token, Value: hunter2 }]
      AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      ProvisionedThroughput: { ReadCapacityUnits: 50, WriteCapacityUnits: 50 }
`;

test("a run has the parsed table and log, and nothing else of their files [slow]", async (t) => {
  const { author, recipient, page } = await record(t, " --workload log.csv", {
    "s.yaml": `${small.replace("-partition", "")}table: stack.yaml\n`,
    "stack.yaml": template,
    "log.csv": "time,operation,key,bytes,token\n0.1,put,k,100,hunter2\n0.2,get,k,100,hunter2\n",
  });
  for (const name of readdirSync(author.path("one")))
    t.false(author.read(`one/${name}`).includes("hunter2"), name);
  const downloads = [...page.matchAll(/href="data:application\/octet-stream;base64,([^"]*)/g)];
  t.deepEqual(
    downloads.map(([, data]) => Buffer.from(data!, "base64").toString()),
    [`${author.read("s.yaml")}seed: 3\n`, author.read("one/config.json")],
  );
  const { code, out } = await recipient.type("replay report.html");
  t.is(code, 0);
  t.notRegex(out, /edited/);
});

test("no command opens a path that a report names [slow]", async (t) => {
  const { recipient, config } = await record(t);
  const code = `import fs from "node:fs"; fs.writeFileSync(${JSON.stringify(recipient.path("ran"))}, "");`;
  recipient.write("got/x.mjs", code);
  recipient.write("local.yaml", small);
  recipient.write("stack.yaml", template);
  const names = ["got/x.mjs", "fuzz:got/x.mjs", "got/x.mjs@dynamo@dynamo", "fuzz:got/x.mjs@dynamo"];
  const edits: [object, RegExp][] = [
    ...names.map((scenario): [object, RegExp] => [{ scenario }, /needs the code/]),
    [{ scenario: "local.yaml", inputs: undefined, version: "0.3.0" }, /not contain local/],
    [{ inputs: { text: `${small}table: stack.yaml`, tables: [] } }, /not contain the table/],
    [{ changes: { table: "stack.yaml" } }, /not contain the table/],
    [{ workload: { from: "local.yaml", scale: 1 } }, /--workload/],
  ];
  for (const [edit, error] of edits) {
    recipient.write("report.html", toPage({ ...config, ...edit }));
    for (const command of ["replay", "trace", "film", "shrink"])
      t.regex((await recipient.type(`${command} report.html`)).err, error);
  }
  for (const scenario of names) {
    recipient.write("got/config.json", JSON.stringify({ ...config, scenario }));
    t.regex((await recipient.type("replay got")).err, /needs the code/);
  }
  t.false(existsSync(recipient.path("ran")));
  recipient.write("report.html", toPage({ ...config, scenario: "got/\u001b[2J/../s.yaml" }));
  t.regex((await recipient.type("film report.html")).out, /\nfilm: s-film\.html\n/);
  t.regex((await recipient.type("trace report.html --until 1ms")).out, /^# got\/\[2J/);
});

test("the user names the code of a report [slow]", async (t) => {
  const code = `export { default } from "${new URL("../../test/fixtures/all-well.ts", import.meta.url)}";\n`;
  const { type, read } = createUser(t, { "a.mjs": code, "copy.mjs": code });
  t.like(await type("run a.mjs --seed 1 --out one"), { code: 0, err: "" });
  t.true(read("one/report.html").includes("replay report.html --scenario FILE"));
  t.is((await type("replay one/report.html")).code, 254);
  t.is((await type("replay one/report.html --scenario copy.mjs")).code, 0);
});

test("trace shows the stored events of a run that cannot be repeated [slow]", async (t) => {
  const { author, config } = await record(t);
  author.write("one/config.json", JSON.stringify({ ...config, seed: 4 }));
  const { out, err } = await author.type("trace one");
  t.regex(err, /cannot be repeated/);
  t.regex(out, /^# .* stored in trace\.bin/);
  t.is(out.match(/\(event \d+/g)?.length, config.cases[0].events);
  rmSync(author.path("one/trace.bin"));
  t.is((await author.type("trace one")).out, out.replace("trace.bin", "trace.jsonl"));
  t.regex((await author.type("trace one --request r1")).err, /no request IDs/);
  t.regex((await author.type("trace one --role client-a")).out, /^[\d.]+ ms +client-a-1 /m);
});

test("trace follows a write into its GSI, and the report has the workload [slow]", async (t) => {
  const { recipient, page } = await record(t, "", {
    "s.yaml": `systems: [dynamodb]
table: { indexes: [{ name: by-state, partitionKey: state }] }
workload: { rate: 10/s, requests: put, keys: 100, attributes: { state: 3 }, items: 0 }
settings: { gsiDelay: 7ms }
duration: 1s`,
  });
  const { out } = await recipient.type("trace report.html");
  t.notRegex(out, /[0-9a-f]{16}/);
  const [, request, key] = /put (r\d+) my-table\/(key-\d+)=/.exec(out)!;
  t.regex(
    (await recipient.type(`trace report.html --request ${request}`)).out,
    new RegExp(`index-write ${request}\\.1 my-table/by-state state-key-\\d \\(item ${key}\\)=`),
  );
  t.true(/<td>10 per second<\/td><td>100\s% put<\/td><td>100\skeys</.test(page));
  t.is(/(\d+)\ssettings? changed/.exec(page)?.[1], "1");
});

test("trace follows a write into another Region", async (t) => {
  const { type } = createUser(t, {
    "s.yaml": `systems: [dynamodb]
table: { regions: [us-east-1, eu-west-1] }
workload: { rate: 10/s, requests: put, keys: 100 }
duration: 2s`,
  });
  const { out } = await type("trace s.yaml --seed 1 --until 2s");
  const writes = [...out.matchAll(/: replicate (\S+) .*=(\d+)/g)];
  t.not(writes.length, 0);
  // A put writes its own request number.
  for (const [, name, value] of writes) t.is(name!.split(".")[0], `r${value}`);
});

test("a report that was saved as MHTML is recognized", async (t) => {
  const archive =
    "From: <Saved by Blink>\r\nMIME-Version: 1.0\r\nContent-Type: multipart/related;\r\n";
  const { type } = createUser(t, { "report.mhtml": archive });
  for (const command of ["replay", "trace", "film", "shrink"]) {
    const { code, err } = await type(`${command} report.mhtml`);
    t.is(code, 254);
    t.regex(err, /MHTML.*expected the original report\.html/);
  }
});
