/**
 * An unwritable output path is rejected before anything runs. These scenarios would fail if they
 * ran.
 */

import { execFile } from "node:child_process";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { cliArguments } from "../../scripts/node-arguments.ts";
import { createTestCli } from "../commands.test-helper.ts";

const notAFolder = "a component of the path is not a directory";

for (const [line, sentence] of [
  ["run crashes --out file/below", `cannot write to file/below: ${notAFolder}`],
  ["run --claims T1 --out file", `cannot write to file/crashes: ${notAFolder}`],
  ["sweep crashes --seeds 1..2 --out file/below", `cannot write to file/below: ${notAFolder}`],
  ["compare crashes --out file/below", `cannot write to file/below: ${notAFolder}`],
  ["shrink crashes --seed 1 --out file/below", `cannot write file/below: ${notAFolder}`],
  ["shrink crashes --seed 1 --out folder", "cannot write folder: it is a directory"],
] as const) {
  test(`nothing runs if the output path is not writable: ${line}`, async (t) => {
    const { directory, type } = createTestCli(t);
    writeFileSync(join(directory, "file"), "mine");
    mkdirSync(join(directory, "folder"));
    const { code, out, err } = await type(...line.split(" "));
    t.deepEqual({ code, out, err }, { code: 254, out: "", err: `quorate: ${sentence}\n` });
    t.deepEqual(readdirSync(directory), ["file", "folder"]);
  });
}

test("nothing runs where there is no room for a file [needs linux] [needs sh]", async (t) => {
  const { directory } = createTestCli(t);
  const quorate = [process.execPath, ...cliArguments];
  const words = ["run", "leader-crash", "--seed", "1", "--out", "kept"];
  // Limit files to a few KB to simulate a full disk.
  const shell = ["-c", 'ulimit -f 8 && exec "$@"', "sh", ...quorate, ...words];
  const said = await new Promise((resolve) => {
    execFile("sh", shell, { cwd: directory }, (error, out, err) =>
      resolve({ code: error?.code, out, err }),
    );
  });
  const why = "the file is too large";
  t.deepEqual(said, { code: 254, out: "", err: `quorate: cannot write to kept: ${why}\n` });
  t.deepEqual(readdirSync(directory), []);
});
