import { readdirSync, readFileSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { version } from "../../../scenarios/engine/runner/version.ts";
import { createUser } from "../../user.test-helper.ts";

const corpus = new URL("../../../scenarios/test/regressions/", import.meta.url);
const readFailure = (name: string) => JSON.parse(readFileSync(new URL(name, corpus), "utf8"));
const failure = { ...readFailure("no-duplicate-filter.json"), version };

const withFiles = (t: ExecutionContext) =>
  createUser(t, {
    "bad.json": JSON.stringify(failure),
    "fixed.json": JSON.stringify({ ...failure, changes: {} }),
    "other.json": JSON.stringify({ ...failure, breaks: { property: "linearizible", reason: "" } }),
    "s.yaml": "systems: [dynamodb-partition]\nworkload: { rate: 20/s, keys: 3 }\nduration: 1s\n",
  });

test("run fails while a shrunk failure recurs, and replay succeeds [check]", async (t) => {
  const { type } = withFiles(t);
  const listCodes = async (name: string) => [
    (await type(`run ${name} --no-report`)).code,
    (await type(`replay ${name}`)).code,
  ];
  t.deepEqual(await listCodes("bad.json"), [1, 0]);
  t.deepEqual(await listCodes("fixed.json"), [0, 1]);
  t.deepEqual(await listCodes("other.json"), [254, 254]);
});

test("every shrunk failure of the corpus fails with its bug, and not without it [slow]", async (t) => {
  const { type, write } = createUser(t);
  for (const name of readdirSync(corpus).filter((each) => each.endsWith(".json"))) {
    for (const isFixed of [false, true]) {
      write(name, JSON.stringify({ ...readFailure(name), ...(isFixed && { changes: {} }) }));
      const { code, out } = await type(`run ${name} --no-report --quiet`);
      // Without its bug, the only write is not acknowledged, so the expected check examines nothing.
      const fixedCode = name === "read-uncommitted.json" ? 2 : 0;
      t.is(code, isFixed ? fixedCode : 1, `${name}: ${out}`);
    }
  }
});

test("a flag that cannot apply to a shrunk file is an error", async (t) => {
  const { type, write } = withFiles(t);
  const flags =
    "--seed 2,--seeds 3,--set leaderLease=1s,--bug x,--system mongodb,--faults each,--for 1s,--rate 5/s,--baseline,--bill,--main-only";
  for (const flag of flags.split(",")) {
    const { code, err } = await type(`run s.yaml bad.json ${flag}`);
    t.is(code, 254, flag);
    t.true(err.includes(`${flag.split(" ")[0]} cannot be combined with bad.json`), err);
  }
  t.regex((await type("run s.yaml --scenario s.yaml")).err, /applies only to a shrunk file/);
  write("study.yaml", "systems: [dynamodb]\nvary: { duration: [1s, 2s] }");
  t.regex((await type("run study.yaml bad.json")).err, /run it separately from shrunk files/);
  write("matrix.yaml", "systems: [dynamodb]\nexpect: { survives: [crash] }");
  t.is((await type("run bad.json matrix.yaml")).code, 254);
});

test("shrunk files run beside scenarios on any number of threads, and are stored [slow]", async (t) => {
  const { type, read } = withFiles(t);
  const both = await type("run fixed.json bad.json --jobs 2 --check --out o");
  t.is(both.code, 1, both.err);
  t.regex(both.out, /\nreplay: npx quorate run fixed\.json bad\.json --check\n$/);
  t.notRegex(read("o/2-bad/report.html"), /quorate shrink/);
  t.regex((await type("replay o/2-bad/report.html --quiet")).out, /^identical/);
  t.regex((await type("trace o/2-bad")).out, /^# bad\.json, seed/);
  for (const command of ["shrink", "advise"])
    t.regex((await type(`${command} o/2-bad`)).err, /is the run of a shrunk file/);
  const mixed = await type("run s.yaml bad.json --jobs 2 --no-report");
  t.is(mixed.code, 1);
  t.regex(mixed.out, /replay: npx quorate run s\.yaml --seed \d+; npx quorate run bad\.json\n$/);
});

test("--scenario tests a fix in the scenario's file [slow]", async (t) => {
  const { type, read, write } = withFiles(t);
  write("bug.yaml", `${read("s.yaml")}settings: { bug: ack-before-quorum }`);
  t.is((await type("shrink bug.yaml --seed 1 --out least.json")).code, 1);
  write("bug.yaml", read("s.yaml"));
  const stored = await type("run least.json --no-report");
  t.is(stored.code, 1);
  t.regex(stored.err, /least\.json used the stored copy of the scenario; --scenario FILE/);
  const { code, out } = await type("run least.json --scenario bug.yaml --out o");
  t.is(code, 0, out);
  t.regex(out, /\nreplay: npx quorate run least\.json --scenario bug\.yaml\n$/);
  t.regex((await type("replay o --quiet")).out, /^identical/);
});

test("run loads the code of a shrunk file only through --scenario [slow]", async (t) => {
  const fixture = new URL("../../test/fixtures/goes-wrong.ts", import.meta.url);
  const { type } = createUser(t, { "mine.mjs": `export { default } from "${fixture}";` });
  await type("shrink mine.mjs --seed 1 --out least.json");
  t.regex((await type("run least.json")).err, /needs the code in mine\.mjs/);
  t.is((await type("run least.json --scenario mine.mjs --out o --report-only")).code, 1);
  const [command = ""] = /(?<=npx quorate )[^`]+/.exec((await type("check o")).err) ?? [];
  t.regex((await type(command)).out, /\nidentical/, command);
  t.is((await type("check o")).err, "");
});

for (const [system, fixed] of [
  ["dynamodb", "dynamodb:strong"],
  ["cassandra", "cassandra:QUORUM"],
] as const)
  test(`a shrunk stale read on ${system} passes with the file edited to ${fixed} [slow]`, async (t) => {
    const toFile = (name: string) => `systems: [${name}]
workload: { rate: 40/s, writes: 100%, readBack: { after: 0ms } }
duration: 3s
expect: { holds: [no-stale-reads] }`;
    const { type } = createUser(t, { "s.yaml": toFile(system), "fixed.yaml": toFile(fixed) });
    await type("run s.yaml --seed 1 --no-shrink --out o");
    await type("shrink o --out stale.json");
    t.is((await type("run stale.json --no-report")).code, 1);
    const { code, out, err } = await type("run stale.json --scenario fixed.yaml --no-report");
    t.is(code, 0, out + err);
  });
