import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import test, { type ExecutionContext } from "ava";
import { findPythonWithPytest } from "../../../scripts/requirements.js";
import { createTestCli } from "../../commands.test-helper.ts";
import { formatReplayCommand } from "./options.ts";
import { createTestEnvironment } from "./run-seeds.ts";

/** A minimal client that retries like an SDK, and starts much faster. */
const client = `
import assert from "node:assert";
import { request } from "node:http";
const send = (operation, input) => new Promise((resolve) => {
  const headers = { "content-type": "application/x-amz-json-1.0", "x-amz-target": "DynamoDB_20120810." + operation };
  const retry = () => resolve(send(operation, input));
  request(process.env.AWS_ENDPOINT_URL, { method: "POST", headers }, async (response) => {
    const body = JSON.parse((await response.toArray()).join(""));
    if (/Throttling|Internal/.test(body.__type)) retry(); else resolve(body);
  }).on("error", retry).end(JSON.stringify({ TableName: "orders", ...input }));
});
const Key = { id: { S: "a" } };
`;
const keys = [{ AttributeName: "id", KeyType: "HASH" }];
const table = {
  TableName: "orders",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: keys,
  BillingMode: "PAY_PER_REQUEST",
  GlobalSecondaryIndexes: [
    { IndexName: "copy", KeySchema: keys, Projection: { ProjectionType: "ALL" } },
  ],
};

function createProject(t: ExecutionContext, code: string, cli = createTestCli(t)) {
  writeFileSync(join(cli.directory, "app.mjs"), client + code);
  writeFileSync(join(cli.directory, "table.json"), JSON.stringify({ Table: table }));
  return (...flags: readonly string[]) =>
    cli.type("test", "--table", "table.json", ...flags, "--", process.execPath, "app.mjs");
}

const findLine = (out: string, name: string): string =>
  new RegExp(`^${name} +(.*)$`, "m").exec(out)?.[1] ?? "";

test("a command that fails without faults shows its output, its calls and a page", async (t) => {
  const run = createProject(
    t,
    `await send("PutItem", { Item: Key }); console.log("\\x1b[31mred \\x08"); process.exit(3);`,
  );
  const { code, out } = await run();
  t.is(code, 1);
  t.regex(out, /\| red \\u0008\n\nThe program made 1 call:\n {2}program #1 {2}PutItem orders/);
  t.regex(
    findLine(out, "replay"),
    /^npx quorate test --seed 0 --table table.json --start 2026-01-01T00:00:00Z -- \S+ app.mjs$/,
  );
  t.is(
    findLine(out, "verdict:"),
    "broken — The command exited with code 3 on seed 0, without any faults.",
  );
  t.regex(readFileSync(findLine(out, "page"), "utf8"), /PutItem.*Output of the command/s);
});

test("a command that makes no call is unknown", async (t) => {
  const { code, out } = await createProject(t, "")("--json");
  t.is(code, 2);
  t.regex(JSON.parse(out).sentence, /made no DynamoDB call/);
});

test("a client that ignores the endpoint is stopped at the proxy", async (t) => {
  const connect = `request(process.env.HTTPS_PROXY, { method: "CONNECT", path: "dynamodb.localhost:443" }).on("error", () => {}).end(); setInterval(() => {}, 1000);`;
  const { code, out } = await createProject(t, connect)();
  t.is(code, 2);
  t.regex(out, /tried to connect to dynamodb.localhost, which was blocked/);
});

for (const [words, message] of [
  ["", /test requires a command/],
  ["-- no-such-program", /cannot run "no-such-program": command not found/],
  ["-- STAGE=test true", /to set a variable, use env STAGE=test COMMAND/],
  ["--faults strikt -- true", /expected random, strict or none.*strict/],
  ["--seeds five -- true", /invalid --seeds/],
  ["--timeout 5 -- true", /invalid --timeout/],
  ["--sleep 2s -- true", /invalid --sleep/],
  ["--seed 1 --seeds 1..2 -- true", /cannot be used with/],
] as const) {
  test(`quorate test ${words} is a usage error`, async (t) => {
    const { code, err } = await createTestCli(t).type("test", ...words.split(" ").filter(Boolean));
    t.is(code, 254);
    t.regex(err, message);
  });
}

test("the environment has no inherited credentials, endpoints or proxies", (t) => {
  const unsafe =
    `AWS_PROFILE AWS_DEFAULT_PROFILE AWS_SESSION_TOKEN AWS_SECURITY_TOKEN AWS_ACCESS_KEY_ID
    AWS_SECRET_KEY AWS_ROLE_ARN AWS_WEB_IDENTITY_TOKEN_FILE AWS_CONTAINER_CREDENTIALS_FULL_URI AWS_CONFIG_FILE
    AWS_IGNORE_CONFIGURED_ENDPOINT_URLS AWS_USE_FIPS_ENDPOINT AWS_ENDPOINT_URL_STS AWS_ENDPOINT_URL_DYNAMODB
    AWS_SHARED_CREDENTIALS_FILE http_proxy HTTPS_PROXY ALL_PROXY no_proxy`.split(/\s+/);
  const kept = {
    PATH: "/bin",
    AWS_MAX_ATTEMPTS: "5",
    AWS_ENDPOINT_URL_S3: "http://localhost:9000",
  };
  const inherited = { ...Object.fromEntries(unsafe.map((name) => [name, "inherited"])), ...kept };
  const environment = createTestEnvironment(inherited, "http://127.0.0.1:1");
  t.false(Object.values(environment).includes("inherited"));
  t.like(environment, {
    ...kept,
    AWS_ENDPOINT_URL: "http://127.0.0.1:1",
    AWS_EC2_METADATA_DISABLED: "true",
  });
});

test("a shell reads the replay command back as the same words [needs bash]", (t) => {
  const command = ["a b", "it's", "$HOME", "", "one\n\t'two'\\n\u001b\u202e"];
  const line = formatReplayCommand(
    { command },
    { calm: true },
    { seed: 4, sleeps: new Map([[3, 1_500]]) },
  );
  t.regex(line, /^[ -~]+$/);
  const words = execFileSync("bash", ["-c", `printf '%s|' ${line}`], { encoding: "utf8" });
  t.is(words, `npx|quorate|test|--seed|4|--calm|--sleep|3=1.5s|--|${command.join("|")}|`);
});

test("a test that sleeps until the index has caught up passes, and one that does not fails [slow]", async (t) => {
  const readIndex = (wait: string, lag: string) =>
    createProject(
      t,
      `await send("PutItem", { Item: Key }); ${wait}; assert.equal((await send("Scan", { IndexName: "copy" })).Count, 1);`,
    )(..."--seeds 1..2 --faults none --lag".split(" "), lag);
  const patient = await readIndex(
    "await new Promise((resolve) => setTimeout(resolve, 600))",
    "100ms",
  );
  t.is(patient.code, 0);
  t.regex(patient.out, /sleep of \S+ before request 2 was simulated/);
  const hasty = await readIndex("", "30s");
  t.is(hasty.code, 1);
  t.regex(hasty.out, /!! the index was behind: it missed the write of program #1/);
});

test("a failure that does not repeat names the first call that differs [slow]", async (t) => {
  const run = createProject(
    t,
    `const fs = await import("node:fs"); const isFirst = !fs.existsSync("ran"); fs.writeFileSync("ran", "");
    await send("PutItem", { Item: { id: { S: String(isFirst) } } }); assert(!isFirst);`,
  );
  const { code, out } = await run("--no-page");
  t.is(code, 1);
  t.regex(out, /did not repeat.*differs is program #1: the request is different in Item/s);
  t.is(findLine(out, "page"), "");
});

for (const reason of ["timeout", "interrupt"]) {
  test(`no process of the command outlives the ${reason} [needs sh]`, async (t) => {
    const cli = createTestCli(t);
    const beats = join(cli.directory, "beats");
    const askedToEnd = async (): Promise<void> => {
      if (reason === "timeout") await new Promise(() => {});
      while (!existsSync(beats)) await sleep(10, undefined, { ref: false });
    };
    const script = "trap '' TERM; (while echo >>beats; do sleep 0.05; done) & wait";
    const { code, out } = await cli
      .with({ askedToEnd, environment: { PATH: process.env.PATH } })
      .type("test", "--timeout", reason === "timeout" ? "1s" : "1min", "--", "sh", "-c", script);
    t.is(code, 2);
    t.regex(out, reason === "timeout" ? /did not finish within 1s/ : /was interrupted/);
    const before = readFileSync(beats, "utf8");
    await sleep(300);
    t.is(readFileSync(beats, "utf8"), before);
  });
}

test("a boto3 project finds a retried ADD, replays it, and passes once it is fixed [needs boto3] [needs pytest]", async (t) => {
  t.timeout(300_000);
  const cli = createTestCli(t);
  cpSync(new URL("../../../docs/pytest-example", import.meta.url), cli.directory, {
    recursive: true,
  });
  const pytest = ["--", findPythonWithPytest()!, "-m", "pytest", "-q", "-k"];
  const find = async (...words: readonly string[]) => {
    const { code, out } = await cli.type("test", "--json", ...words);
    t.is(code, 1);
    return JSON.parse(out).run;
  };
  const found = await find("--seeds", "1..50", ...pytest, "buggy");
  t.regex(found.output, /assert Decimal\('20'\) == 10/);
  t.is(found.faults.length, 1);
  t.regex(found.calls[1].notes[0], /^applied, but/);
  t.like(found.calls[2], { operation: "UpdateItem", attempt: 2 });
  const replayed = await find(...found.replay.split(" ").slice(3));
  t.deepEqual([replayed.calls, replayed.faults], [found.calls, found.faults]);
  const fixed = await cli.type("test", "--seeds", `1..${found.seed + 4}`, ...pytest, "fixed");
  t.regex(fixed.out, /^verdict: holds — \d+ seeds? passed with \d+ calls and \d+ faults?/m);
  t.is(fixed.code, 0);
});

test("a failure is reported even if its replay is interrupted", async (t) => {
  const cli = createTestCli(t);
  const askedToEnd = async (): Promise<void> => {
    while (!existsSync(join(cli.directory, "replay"))) await sleep(10, undefined, { ref: false });
  };
  const script = `if (!fs.existsSync("ran")) { fs.mkdirSync("ran"); process.exit(3); }
    fs.mkdirSync("replay"); setInterval(() => {}, 1000);`;
  const { code, out } = await cli
    .with({ askedToEnd })
    .type("test", "--", process.execPath, "-e", script);
  t.is(code, 1);
  t.regex(
    out,
    /not fully replayed.*interrupted.*verdict: broken — The command exited with code 3 on seed 0/s,
  );
});
