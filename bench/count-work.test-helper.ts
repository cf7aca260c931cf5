import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { ExecutionContext } from "ava";
import { installedPackage, root } from "../scripts/paths.js";
import { findPinnedNode } from "../scripts/requirements.js";

export type Counts = Record<string, number>;

interface WorkOptions {
  /** The contents of `scenario.json`. */
  readonly scenario?: object;
  /** A replacement in the program's code, which injects a regression. */
  readonly edit?: readonly [RegExp, string] | undefined;
  readonly countsSteps?: boolean;
}

const toPreload = ([pattern, replacement]: readonly [RegExp, string]) => `
  const vm = require("node:vm");
  vm.Script = class extends vm.Script {
    constructor(text, options) {
      super(text.replace(${pattern}, ${JSON.stringify(replacement)}), options);
    }
  };`;

export function countWork(
  t: ExecutionContext,
  command: string,
  { scenario, edit, countsSteps }: WorkOptions = {},
) {
  const cwd = mkdtempSync(join(tmpdir(), "quorate-work-"));
  t.teardown(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, "preload.cjs"), edit ? toPreload(edit) : "");
  if (scenario) writeFileSync(join(cwd, "scenario.json"), JSON.stringify(scenario));
  const args = [
    // The default size depends on the machine's memory.
    ...["--min-semi-space-size=64", "--max-semi-space-size=64"],
    ...["--require=./preload.cjs", `--require=${join(import.meta.dirname, "count-work.cjs")}`],
    join(installedPackage ?? fileURLToPath(root), "dist/cli/main.js"),
    ...`${command} --jobs 1`.split(" "),
  ];
  const env = countsSteps ? { COUNT_STEPS: "1" } : {};
  const { status, stderr } = spawnSync(findPinnedNode()!, args, {
    cwd,
    env,
    encoding: "utf8",
  });
  t.is(status, 0, stderr);
  return JSON.parse(stderr.trimEnd().split("\n").at(-1)!) as Counts;
}
