/** Asks the test runner which test file is running. */

import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { getTestRealm } from "../clock/realm.ts";

/** Jest has this object even if it does not provide the global `expect`. */
const jestMatchers = Symbol.for("$$jest-matchers-object");

interface RunnerGlobals {
  readonly __vitest_worker__?: { readonly filepath?: string };
  readonly [jestMatchers]?: { readonly state?: { readonly testPath?: string } };
}

/** Returns the absolute path, or undefined unless the runner is Vitest, Jest, AVA or node:test. */
export function findTestFile(): string | undefined {
  const globals = getTestRealm() as RunnerGlobals;
  const file =
    globals.__vitest_worker__?.filepath ??
    globals[jestMatchers]?.state?.testPath ??
    findAvaFile() ??
    findNodeTestFile();
  return file?.startsWith("file:") ? fileURLToPath(file) : file;
}

/** Returns the path of AVA's worker script, if that is what runs this code. */
export function findAvaWorker(): string | undefined {
  const [, script = ""] = process.argv;
  return /[\\/]ava[\\/]lib[\\/]worker[\\/]/.test(script) ? script : undefined;
}

/** Loads AVA only in one of its own workers, where it is already running. */
function findAvaFile(): string | undefined {
  const worker = findAvaWorker();
  return worker && createRequire(worker)("ava").default.meta.file;
}

/** Outside a test, and before Node.js 26.1, only a process that runs one test file knows it. */
const findNodeTestFile = (): string | undefined =>
  process.getBuiltinModule("node:test").getTestContext?.()?.filePath ??
  (process.env.NODE_TEST_CONTEXT ? process.argv[1] : undefined);
