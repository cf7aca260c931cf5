/** The work gate. Unlike times, these counts are the same on a slow or busy machine. */

import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import { installedPackage, root } from "../scripts/paths.js";
import { findPinnedNode } from "../scripts/requirements.js";

type Counts = Record<string, number>;

const file = new URL("work-counts.json", import.meta.url);
const committed: { commands: Record<string, Counts> } = JSON.parse(readFileSync(file, "utf8"));
const tags = "[check] [needs pinned-node]";

function countWork(t: ExecutionContext, command: string, preload = ""): Counts {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-work-"));
  t.teardown(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, "preload.cjs"), preload);
  const args = [
    // The default size depends on the machine's memory.
    ...["--min-semi-space-size=64", "--max-semi-space-size=64"],
    ...["--require=./preload.cjs", `--require=${join(import.meta.dirname, "count-work.cjs")}`],
    join(installedPackage ?? fileURLToPath(root), "dist/cli/main.js"),
    ...`${command} --jobs 1`.split(" "),
  ];
  const { status, stderr } = spawnSync(findPinnedNode()!, args, { cwd, env: {}, encoding: "utf8" });
  t.is(status, 0, stderr);
  return JSON.parse(stderr.trimEnd().split("\n").at(-1)!);
}

/** A lower count fails too, because a gain that is not committed would hide the next regression. */
const listChanges = (before: Counts, after: Counts) =>
  Object.keys({ ...before, ...after }).flatMap((name) => {
    const percent = (100 * (after[name]! - before[name]!)) / before[name]!;
    return Math.abs(percent) < 2 ? [] : `${name} ${percent > 0 ? "+" : ""}${percent.toFixed(1)}%`;
  });

for (const command of Object.keys(committed.commands)) {
  test.serial(`${command} does the committed amount of work ${tags}`, (t) => {
    const counts = countWork(t, command);
    t.log(JSON.stringify(counts));
    if (process.env.UPDATE_WORK === "1") {
      committed.commands[command] = counts;
      writeFileSync(file, `${JSON.stringify(committed, undefined, 2)}\n`);
    }
    const advice =
      "if this is intended, run `UPDATE_WORK=1 npm run bench:work` and commit the counts alone";
    t.deepEqual(listChanges(committed.commands[command]!, counts), [], advice);
  });
}

for (const recorder of ["startHistory(assembled)", "recordFingerprint()"]) {
  test.serial(`the gate fails with a second ${recorder} ${tags}`, (t) => {
    const addRecorder = `
      const { prototype } = require("node:module");
      const compile = prototype._compile;
      prototype._compile = function (text, ...rest) {
        return compile.call(this, text.replace(/\\[history,\\s*unsent,/, "$&${recorder},"), ...rest);
      };`;
    const [command, counts] = Object.entries(committed.commands)[0]!;
    // Only calls are compared, because editing the bundle allocates a copy of it.
    t.regex(listChanges(counts, countWork(t, command, addRecorder)).join(), /calls \+/i);
  });
}

test("a change of 2% fails, and so does a missing count", (t) => {
  t.deepEqual(listChanges({ calls: 1000, bytes: 1000 }, { calls: 1019, bytes: 981 }), []);
  t.deepEqual(listChanges({ calls: 1000, bytes: 1000 }, { calls: 1020, bytes: 0 }), [
    "calls +2.0%",
    "bytes -100.0%",
  ]);
  t.is(listChanges({ calls: 1000 }, { bytes: 1000 }).length, 2);
});
