import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import test from "ava";
import { root } from "./paths.js";
import { isAvailable } from "./requirements.js";

const runWithoutPrograms = (...args: readonly string[]) =>
  spawnSync(process.execPath, args, { cwd: root, env: { PATH: "" }, encoding: "utf8" });

test("a misspelled requirement is an error, not a skip", (t) => {
  t.throws(() => isAvailable("redis"), { message: /unknown tag \[needs redis\].*redis-server/ });
});

test("tests are reported as skipped when their servers are missing [slow]", (t) => {
  const file = "sim/systems/relational/schedules/real-servers.test.ts";
  const { status, stdout } = runWithoutPrograms(
    "node_modules/ava/entrypoints/cli.js",
    "--tap",
    file,
  );
  t.is(status, 0);
  t.regex(stdout, /# pass 0\n# skip 2\n/);
});

test("a worker can load SWC after another worker that loaded it has ended", (t) => {
  const script = `import "./ava.config.js";
    import { once } from "node:events";
    import { Worker } from "node:worker_threads";
    const start = () => new Worker('import("@swc/core")', { eval: true });
    await once(start(), "exit");
    await once(start(), "exit");`;
  const { status, signal } = runWithoutPrograms("--input-type=module", "--eval", script);
  t.deepEqual({ status, signal }, { status: 0, signal: null });
});

test("CI's check of installed programs fails and names the missing ones", (t) => {
  const { status, stderr } = runWithoutPrograms("scripts/check-programs.js");
  t.is(status, 1);
  for (const name of ["aws", "boto3", "chromium", "mongod", "mysqld", "postgres", "redis-server"])
    t.true(stderr.includes(name), name);
});

for (const [script, setup, message] of [
  ["conformance", "unset CONFORMANCE_SUITE", /set CONFORMANCE_SUITE/],
  ["engines", "unset CI_PROGRAMS", /set CI_PROGRAMS/],
] as const) {
  test(`.ci/${script} fails without its input [needs bash]`, (t) => {
    const { status, stderr } = spawnSync("bash", ["-c", `${setup}; bash .ci/${script}`], {
      cwd: root,
      encoding: "utf8",
    });
    t.is(status, 1);
    t.regex(stderr, message);
  });
}

/** Runs .ci/run with its programs replaced by functions that fail if their arguments match. */
function runCi(failing: string, flag = "") {
  const stubs = ["npm", "node", "bash", "env"].map(
    (name) => `${name}() { ! [[ $* =~ ${failing} ]]; }`,
  );
  const script = `${stubs.join("; ")}; export -f npm node bash env; command bash .ci/run ${flag}`;
  const { status, stdout } = spawnSync("bash", ["-c", script], { cwd: root, encoding: "utf8" });
  return { status, failed: [...(stdout.match(/(?<=^FAILED .*)\S+(?= \()/gm) ?? [])].sort() };
}

test("the check stops at a failed static check, but reports every failed tier [needs bash] [check]", (t) => {
  t.deepEqual(runCi("types|dead|test"), { status: 1, failed: ["check:types"] });
  t.deepEqual(runCi("test"), { status: 1, failed: ["cli/coding-rules.test.ts"] });
  t.deepEqual(runCi("(test|check)$"), { status: 1, failed: ["check", "test"] });
  const checks = ["check:style", "check:imports", "check:dead"];
  for (const step of [".ci/install-programs", ".ci/install-package", ...checks])
    t.deepEqual(runCi(`${step}|check$`), { status: 1, failed: [step] });
  t.deepEqual(runCi("nothing"), { status: 0, failed: [] });
  t.deepEqual(runCi("full.sim", "--full sim"), { status: 1, failed: ["sim"] });
  t.deepEqual(runCi("types", "--full"), { status: 0, failed: [] });
  t.is(runCi("nothing", "--ful").status, 254);
});

test("the build removes compiled files only if their source is gone", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-"));
  t.teardown(() => rmSync(folder, { recursive: true }));
  for (const path of ["package.json", "scripts/paths.js", "scripts/remove-stale-output.js"])
    cpSync(new URL(path, root), join(folder, path));
  const outputs = ["data.json", "gone.d.ts", "gone.js", "kept.d.ts", "kept.js"];
  for (const path of ["sim/parts/kept.ts", ...outputs.map((name) => `dist/sim/parts/${name}`)]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), "");
  }
  t.is(runWithoutPrograms(join(folder, "scripts/remove-stale-output.js")).status, 0);
  const remaining = readdirSync(join(folder, "dist/sim/parts")).sort();
  t.deepEqual(remaining, ["data.json", "kept.d.ts", "kept.js"]);
});
