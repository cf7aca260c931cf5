/**
 * Creates a test folder in which `import "quorate"` resolves to these sources through the package's
 * exports.
 */

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { ExecutionContext } from "ava";
import { cacheArguments } from "../../../scripts/node-arguments.ts";
import { listScenarioSources, toScenarioName } from "../../../scripts/paths.js";

const root = fileURLToPath(new URL("../../../", import.meta.url));

export interface Consumer {
  readonly directory: string;
  /** Runs a module in the folder and returns its exit status and output. */
  run(file: string): { readonly status: number | null; readonly printed: string };
}

/** The folder is deleted when the test ends. */
export function consumer(t: ExecutionContext): Consumer {
  const directory = mkdtempSync(join(tmpdir(), "quorate-consumer-"));
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  const installed = join(directory, "node_modules", "quorate");
  mkdirSync(installed, { recursive: true });
  for (const other of ["fast-check", "@aws-sdk", "@markwylde", "memdown"]) {
    symlinkSync(
      join(root, "node_modules", other),
      join(directory, "node_modules", other),
      "junction",
    );
  }
  symlinkSync(root, join(installed, "source"), "junction");
  writeFileSync(join(directory, "package.json"), '{ "type": "module" }\n');
  writeFileSync(join(installed, "package.json"), JSON.stringify(packageOfSources()));
  return {
    directory,
    run(file) {
      // The default reporter depends on the Node version.
      const args = [...cacheArguments, "--test-reporter=tap", file];
      const { status, stdout, stderr } = spawnSync(process.execPath, args, {
        cwd: directory,
        encoding: "utf8",
        // Otherwise the nested test runner would report to its parent.
        env: { ...process.env, NODE_TEST_CONTEXT: undefined },
      });
      return { status, printed: stdout + stderr };
    },
  };
}

/** Returns the package's exports, pointing to source files instead of compiled files. */
function packageOfSources() {
  const { name, type, exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const toSource = (path: string): string =>
    path.replace("./dist/", "./source/").replace(/\.js$/, ".ts");
  const entries = Object.entries(exports as Record<string, string | { import: string }>);
  return {
    name,
    type,
    exports: Object.fromEntries([
      ...entries.map(([key, to]) => [
        key,
        toSource(typeof to === "string" ? to : to.import.replace("/entries/", "/api/")),
      ]),
      ...listScenarioSources().map((path) => [
        `./scenarios/${toScenarioName(path)}`,
        `./source/${path}`,
      ]),
    ]),
  };
}
