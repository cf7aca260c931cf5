/** The manual's page on asynchronous code works as documented. */

import { spawnSync } from "node:child_process";
import { copyFileSync, cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { readDoc } from "../../../scenarios/engine/testing/protocol-guide.test-helper.ts";
import { cliArguments } from "../../../scripts/node-arguments.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { runExamples } from "../../examples.test-helper.ts";
import { hashCode } from "../../formats/stored-inputs.ts";

const docs = new URL("../../../docs/", import.meta.url);
const [page = "", convergence = ""] =
  readDoc("async-protocols.md").split("## Checking convergence");
const node = readFileSync(new URL("example/register-node.mjs", docs), "utf8");
const register = readFileSync(new URL("example/register.mjs", docs), "utf8");

function createProject(t: ExecutionContext, files: Readonly<Record<string, string>> = {}) {
  const { directory } = consumer(t);
  const all = { "register-node.mjs": node, "register.mjs": register, ...files };
  for (const [name, code] of Object.entries(all)) writeFileSync(join(directory, name), code);
  return { directory, cli: createTestCli(t).with({ directory }) };
}

test("the page's commands find the bugs of the register and of liferaft [slow]", async (t) => {
  const { directory, cli } = createProject(t);
  for (const name of ["liferaft.mjs", "liferaft-node.cjs"])
    copyFileSync(new URL(`example/${name}`, docs), join(directory, name));
  t.is(await runExamples(t, cli, page, 0), 4);
});

const readGossipFiles = () =>
  Object.fromEntries(
    ["gossip.mjs", "gossip-node.mjs"].map((name) => [
      name,
      readFileSync(new URL(`example/${name}`, docs), "utf8"),
    ]),
  );

test("the example's convergence check fails only for nodes that never communicate [slow]", async (t) => {
  const { cli } = createProject(t, readGossipFiles());
  t.is(await runExamples(t, cli, convergence, 0), 2);
});

test("replicasConverge tells the author of a protocol that it is DynamoDB's [slow]", async (t) => {
  const files = readGossipFiles();
  files["gossip.mjs"] = `import { replicasConverge } from "quorate";
    ${files["gossip.mjs"]!.replace("property: nodesConverge", "property: replicasConverge")}`;
  const { cli } = createProject(t, files);
  const { out } = await cli.type("fuzz", "./gossip.mjs", "--seeds", "2", "--jobs", "1");
  t.regex(out.replace(/\s+/g, " "), /only DynamoDB's replicas.*docs\/example\/gossip\.mjs/);
});

test("every claim about liferaft discloses the crash that its adapter suppresses", (t) => {
  for (const name of ["../README.md", "validation.md"]) {
    const parts = readFileSync(new URL(name, docs), "utf8").split(/\n(?=[-|\n])/);
    const claims = parts.filter((part) => /(liferaft|Raft library).*within \d+ runs/s.test(part));
    t.true(claims.length > 0 || name !== "validation.md");
    for (const claim of claims) t.regex(claim, /suppresses a crash/);
  }
});

test("a program's run has a report that replays as identical [slow]", async (t) => {
  const { cli } = createProject(t);
  const run = await cli.type("run", "./register.mjs", "--seed", "2", "--check", "--out", "out");
  t.is(run.code, 0, run.err);
  const replay = await cli.type("replay", "out/report.html", "--scenario", "./register.mjs");
  t.regex(replay.out, /identical/);
});

test("the trace of a shrunk file ends with the console output of the failing step [slow]", async (t) => {
  const failing = `export default () => ({
    onRequest({ kind }) { console.log("got", kind); return kind === "put" ? null.x : { value: undefined }; },
  });`;
  const { cli } = createProject(t, { "register-node.mjs": failing });
  await cli.type("shrink", "./register.mjs", "--seed", "1", "--out", "least.json");
  const { code, out, err } = await cli.type("trace", "least.json", "--scenario", "register.mjs");
  t.is(code, 0, err);
  t.regex(out, /fails on put r\d+ .*\n# +console: got put\n# +uncaught exception: .*node\.mjs:2/);
  t.is((await cli.type("trace", "least.json", "--seed", "2")).code, 254);
});

test("the hash of a scenario's code covers its program", (t) => {
  const { directory } = createProject(t, { "register-node.mjs": 'import "./log";', "log.ts": "" });
  const before = hashCode(join(directory, "register.mjs"));
  writeFileSync(join(directory, "log.ts"), "// changed");
  t.not(hashCode(join(directory, "register.mjs")), before);
});

const toRole = (handle: string): string => `import { place, protocol } from "quorate";
const role = { name: "store", start: () => ({}), ${handle} };
export default protocol({ name: "plain", deploy: ({ zones }) => ({
  machines: [{ name: "node", zone: "a" }],
  placements: [place({ address: "node", machine: "node", role, setup: {} })],
  entry: Object.fromEntries(zones.map(({ name }) => [name, "node"])),
}) });`;

for (const [title, files, message] of [
  [
    "a program that opens a socket",
    { "register-node.mjs": 'import net from "net";\nexport default () => net.createServer();' },
    /node\.mjs:2: .*cannot use net\.createServer: sockets are not simulated/,
  ],
  [
    "a role that returns a promise",
    { "register.mjs": toRole("async handle() {}") },
    /handle\(\) of the role "store" returned a promise/,
  ],
  [
    "a program in place of its protocol",
    { "register.mjs": node },
    /give the file that calls program\("\.\/register\.mjs"\)/,
  ],
  [
    "a program without a protocol",
    {
      "register.mjs":
        'import { program } from "quorate"; export default program("./register-node.mjs");',
    },
    /exports a role: expected a protocol/,
  ],
] as const) {
  test(`${title} is an error in the user's file`, async (t) => {
    const { cli } = createProject(t, files);
    for (const args of [
      ["run", "--seed", "1"],
      ["fuzz", "--seeds", "1..2", "--jobs", "1"],
    ]) {
      const { code, out, err } = await cli.type(args[0]!, "./register.mjs", ...args.slice(1));
      t.is(code, 254, out + err);
      t.regex(out + err, message);
    }
  });
}

for (const [source, schedule] of [
  ["a real timer", "setTimeout(late, 300)"],
  ["a promise", "Promise.resolve().then(late)"],
]) {
  test(`a role that uses its effects from ${source} gets 254 and no verdict [slow]`, (t) => {
    const handle = `handle(state, event, effects) { const late = () => effects.mark("late"); ${schedule}; }`;
    const { directory } = createProject(t, { "late.mjs": toRole(handle) });
    for (const line of ["run ./late.mjs --no-report", "sweep ./late.mjs --seeds 1..2 --jobs 2"]) {
      const args = [...cliArguments, ...line.split(" ")];
      const { status, stdout, stderr } = spawnSync(process.execPath, args, {
        cwd: directory,
        encoding: "utf8",
      });
      t.regex(stderr, /^quorate: .*a role used `effects` after its handler returned/);
      t.notRegex(stdout, /verdict|outcome/);
      t.is(status, 254);
    }
  });
}

for (const name of ["follower", "silent"])
  test(`a program's run of 0.4.0 replays with the current model: ${name} [slow]`, async (t) => {
    const { directory } = consumer(t);
    cpSync(new URL("../../test/released/0.4.0/programs", import.meta.url), directory, {
      recursive: true,
    });
    const cli = createTestCli(t).with({ directory });
    const { code, out, err } = await cli.type(
      "replay",
      `${name}.json`,
      "--scenario",
      `./${name}.mjs`,
      "--json",
    );
    t.is(code, 1, out + err);
    t.like(JSON.parse(out), { identical: false, versions: { recorded: "0.4.0" } });
  });
