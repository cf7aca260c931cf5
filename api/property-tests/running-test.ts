/** Asks the test runner which test is running, and whether a filter leaves other tests out. */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import { getTestRealm } from "../../aws/clock/realm.ts";
import { findAvaWorker } from "../../aws/failure-text/test-file.ts";
import { listCallers } from "../../scenarios/engine/testing/error-stack.ts";

export interface RunningTest {
  /** With the names of its groups. AVA and unknown runners do not reveal it. */
  readonly name: string | undefined;
  /** Describes the filter. Undefined if the whole file runs. */
  readonly filter: string | undefined;
}

interface NamedTest {
  readonly name: string;
  readonly parent?: NamedTest;
  readonly suite?: NamedTest;
}

const listNames = (test: NamedTest | null | undefined): string[] =>
  test ? [...listNames(test.parent ?? test.suite), test.name] : [];

const toRunningTest = (test: NamedTest | null | undefined, filter: unknown): RunningTest => ({
  name: listNames(test).join(" > ") || undefined,
  filter: filter ? String(filter) : undefined,
});

export const findRunningTest = (): RunningTest => askVitest() ?? askJest() ?? askAva() ?? askNode();

function askVitest(): RunningTest | undefined {
  const { __vitest_worker__: worker } = getTestRealm() as {
    __vitest_worker__?: { current?: NamedTest; config?: { testNamePattern?: RegExp } };
  };
  return worker && toRunningTest(worker.current, worker.config?.testNamePattern);
}

interface JestState {
  readonly currentlyRunningTest: NamedTest | null;
  readonly testNamePattern: RegExp | null;
  readonly hasFocusedTests: boolean;
}

function askJest(): RunningTest | undefined {
  const globals = getTestRealm() as Record<symbol, JestState>;
  const key = Object.getOwnPropertySymbols(globals).find(
    (it) => it.description === "JEST_STATE_SYMBOL",
  );
  const state = key && globals[key];
  return (
    state &&
    toRunningTest(state.currentlyRunningTest, state.testNamePattern ?? state.hasFocusedTests)
  );
}

function askAva(): RunningTest | undefined {
  const worker = findAvaWorker();
  if (worker === undefined) return undefined;
  const { match = [], lineNumbers = [] } = createRequire(worker)("./options.js").get();
  return toRunningTest(undefined, [...match, ...lineNumbers].join());
}

/** `--grep` and `--fgrep` are Mocha's. */
const filterFlag = /^(--(test-(name|skip)-pattern|test-only|f?grep)(=|$)|-[gf]$)/;

function askNode(): RunningTest {
  const words = [
    ...process.execArgv,
    ...(process.env.NODE_OPTIONS ?? "").split(" "),
    ...process.argv,
  ];
  const filter = words.flatMap((word, at) => (filterFlag.test(word) ? [word, words[at + 1]] : []));
  const name = process.getBuiltinModule("node:test").getTestContext?.()?.fullName;
  return { name, filter: filter.join(" ") || undefined };
}

/** The outermost caller is the test, unless a shared module defines that. */
export function findOutermostCaller(): { readonly file: string; readonly line: number } {
  const caller = listCallers().findLast((frame) => /:\d+:\d+\)?$/.test(frame));
  const [, location = "test", line = 0] =
    /^ {4}at (?:async )?(?:.*? \()?(.*):(\d+):\d+\)?$/.exec(caller ?? "") ?? [];
  return {
    file: location.startsWith("file:") ? fileURLToPath(location) : location,
    line: Number(line),
  };
}

/** Returns the line of code that declares the running test. Unlike a line number, it survives other edits. */
export function readTestDeclaration(): string | undefined {
  const { file, line } = findOutermostCaller();
  try {
    const lines = readFileSync(file, "utf8").split("\n", line);
    const at = lines.findLastIndex((text) => /^\s*(test|it)(\.\w+)*\(/.test(text));
    // A formatter moves a long name to the next line.
    return at < 0 ? undefined : /\(\s*(.*)/.exec(lines.slice(at, at + 2).join("\n"))![1]!.trim();
  } catch {
    return undefined;
  }
}
