/** Asks the test runner which test file is running. */

import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { workerData } from "node:worker_threads";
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

function findAvaFile(): string | undefined {
  const [, script = ""] = process.argv;
  // With `workerThreads: false`, a test file runs in a process.
  const isAvaProcess =
    process.send !== undefined && /[\\/]ava[\\/]lib[\\/]worker[\\/]/.test(script);
  return isAvaProcess ? createRequire(script)("ava").default.meta.file : workerData?.options?.file;
}

/** Outside a test, and before Node.js 26.1, only a process that runs one test file knows it. */
const findNodeTestFile = (): string | undefined =>
  process.getBuiltinModule("node:test").getTestContext?.()?.filePath ??
  (process.env.NODE_TEST_CONTEXT ? process.argv[1] : undefined);
