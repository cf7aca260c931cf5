import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { runScenario } from "../../scenarios/engine/run.ts";
import { createTestCli } from "../commands.test-helper.ts";
import allWell from "../test/fixtures/all-well.ts";

function createCli(t: ExecutionContext) {
  const cli = createTestCli(t);
  const text = "systems: [mongodb]\nworkload: { rate: 2/s }\nduration: 2s\n";
  writeFileSync(join(cli.directory, "small.yaml"), text);
  return cli;
}

const oversized = ["--rate", "900000/s", "--duration", "1h"];

for (const [command, ...flags] of [
  ["run"],
  ["run", "--seeds", "1..2"],
  ["run", "--vary", "client.timeout=1s,2s"],
  ["run", "--max-events", "9000000000"],
  ["sweep"],
  ["compare"],
  ["compare", "--seeds", "1..2"],
  ["trace"],
  ["trace", "--until", "1h"],
  ["shrink", "--seed", "1"],
  ["film"],
] as const) {
  test(`${[command, ...flags].join(" ")} rejects a run that is too large to finish`, async (t) => {
    const { type, directory } = createCli(t);
    const { code, err } = await type(command, "small.yaml", ...oversized, ...flags);
    t.is(code, 254);
    t.regex(
      err.replace(/\s+/g, " "),
      /3,240,000,000 requests \(900,000 per second for .+\), and the limit is 2,000,000,000/,
    );
    const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
    t.deepEqual(
      entries.filter((each) => each.isFile()).map(({ name }) => name),
      ["small.yaml"],
    );
  });
}

test("a fault matrix with 400 varied values is rejected at its limit [slow]", async (t) => {
  const values = Array.from({ length: 400 }, (_, index) => `${1_000 + index}ms`);
  const flags = ["--faults", "each", "--vary", `client.timeout=${values}`];
  const { code, err } = await createCli(t).type("run", "small.yaml", ...flags);
  t.is(code, 254);
  t.regex(err.replace(/\s+/g, " "), /at least 1,0\d\d cells, and the limit is 1,000/);
});

for (const [expected, command, ...flags] of [
  [2, "run", "--no-report", "--max-events", "100"],
  [0, "run", "--no-report", "--for", "10us"],
  [0, "trace", "--until", "10us"],
] as const) {
  test(`${command} ${flags.join(" ")} bounds a run that is otherwise too large`, async (t) => {
    const { type } = createCli(t);
    const { code, err } = await type(command, "small.yaml", "--seed", "1", ...oversized, ...flags);
    t.is(code, expected, err);
  });
}

const crash = { kind: "crash", machine: "storage-a-1", from: 1, until: 2 } as const;

for (const command of ["run", "sweep", "compare"]) {
  test(`${command} rejects a fault file with too many faults [slow]`, async (t) => {
    const { type, directory } = createCli(t);
    writeFileSync(join(directory, "f.json"), JSON.stringify(Array(125_001).fill(crash)));
    const { code, err } = await type(command, "small.yaml", "--faults", "f.json");
    t.is(code, 254);
    t.regex(err.replace(/\s+/g, " "), /the run has 125,001 faults, and the limit is 125,000/);
    t.deepEqual(readdirSync(directory), ["f.json", "small.yaml"]);
  });
}

test("the limit on faults applies to a scenario in code", (t) => {
  const faults = Array(125_001).fill(crash);
  t.throws(() => runScenario({ ...allWell, faults }, { seed: 1, mode: "fast", record: false }), {
    message: /125,001 faults, and the limit is 125,000/,
  });
});
