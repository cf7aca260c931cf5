import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { root } from "./paths.js";
import { planBatches, type runTestFiles } from "./test-batches.js";
import { sumSeconds } from "./test-tiers.js";

test("long batches start first, and the last ones are short", (t) => {
  const files = [...Array(30).fill(10), 200].map((seconds, index) => ({
    path: `${index}`,
    seconds,
  }));
  const batches = planBatches(files, 100, 2);
  t.deepEqual(batches.map(sumSeconds), [200, 100, 100, 50, 50]);
  t.is(new Set(batches.flat()).size, files.length);
});

/** Runs a passing file in one batch, and then another passing file and this code in a second. */
function runBatches(t: ExecutionContext, code: string, ...flags: string[]) {
  const folder = mkdtempSync(join(tmpdir(), "quorate-"));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const passing = `import test from "${root}scripts/declare-tests.js"; test("ok", (t) => t.pass());`;
  const files = ["other", "neighbor", "subject"].map((name) => {
    const path = join(folder, `${name}.mjs`);
    writeFileSync(path, passing + (name === "subject" ? code : ""));
    return { path, seconds: name === "other" ? 30 : 1 };
  });
  const program = `import { writeFileSync } from "node:fs";
    import { runTestFiles } from "${root}scripts/test-batches.js";
    const report = runTestFiles(...${JSON.stringify([files, "all", ["--concurrency=1", ...flags]])});
    writeFileSync("report.json", JSON.stringify(report));`;
  spawnSync(process.execPath, ["--input-type=module", "-e", program], { cwd: folder });
  const { hasPassed, problems, reliableResults }: ReturnType<typeof runTestFiles> = JSON.parse(
    readFileSync(join(folder, "report.json"), "utf8"),
  );
  const reliable = [...new Set(reliableResults.map(({ path }) => basename(path, ".mjs")))];
  return { hasPassed, problems: problems.join("\n"), reliable: reliable.join(" ") };
}

const inTest = (code: string) => `test("last", async (t) => { ${code}; t.fail(); });`;
const early = /neighbor.mjs to .* ended early, in .*subject.mjs › last/;

for (const [name, code, reliable, problems] of [
  ["a failed test", inTest(""), "other neighbor subject", /^$/],
  ["a file that does not load", "throw 1", "other neighbor", /subject.mjs did not load/],
  ["a failed hook", "test.after((t) => t.fail())", "other neighbor", /hooks failed/],
  ["an unhandled rejection", inTest("Promise.reject(1)"), "other", /error outside its tests/],
  [
    "an uncaught exception",
    inTest("await new Promise(() => setTimeout(() => missing))"),
    "other",
    early,
  ],
  ["an early exit", inTest("process.exit(0)"), "other", early],
  [
    "a killed process",
    inTest("process.kill(process.pid, 9)"),
    "other",
    /› last\nava ended with SIGKILL/,
  ],
] as const) {
  test(`${name} is reported, and the results that it cannot affect are kept [slow]`, (t) => {
    const report = runBatches(t, code);
    t.like(report, { hasPassed: false, reliable });
    t.regex(report.problems, problems);
  });
}

test("a batch without a matching title has not ended early [slow]", (t) => {
  t.like(runBatches(t, "", "--match=*subject*"), { hasPassed: true, problems: "" });
});
