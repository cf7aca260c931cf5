/**
 * Tests import this module in place of "ava". It skips a test whose requirements are
 * missing, and it lets many test files share one worker.
 */

import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { flushCompileCache } from "node:module";
import ava, { registerCompletionHandler } from "ava";
import { root } from "./paths.js";
import { isAvailable } from "./requirements.js";
import { isGolden } from "./select-golden.js";
import { findTier, hasCheckTag, isSelected, listRequirements } from "./test-tiers.js";

/** @typedef {import("ava").ImplementationFn<unknown[]>} Implementation */
/** @typedef {(title: string, body: Implementation, ...args: unknown[]) => void} Declare */
/** @typedef {import("./test-tiers.js").TestResult} TestResult */
/** @typedef {{ path: string, tests: { result: TestResult, declare: () => void }[], hooks: (() => void)[] }} BatchFile */

/** @type {BatchFile | undefined} the file that a batch is currently importing */
let loading;
/** @type {(entry: import("./batch-log.js").LogEntry) => void} */
let log;

// Some tests replace the global clocks.
const readMilliseconds = performance.now.bind(performance);

const schedulerFile = "/proc/thread-self/schedstat";

/** On Linux, this clock stops while the thread waits for a core, so other tests hardly affect it. */
const readSeconds = () =>
  readMilliseconds() / 1e3 -
  (existsSync(schedulerFile) ? Number(readFileSync(schedulerFile, "utf8").split(" ")[1]) / 1e9 : 0);

/**
 * @param {Declare} alone declares the test when its file has a worker to itself
 * @param {Declare} inBatch
 * @returns {Declare}
 */
const wrapTest =
  (alone, inBatch, shouldPass = true) =>
  (title, body, ...rest) => {
    const canRun = () => listRequirements(title).every(isAvailable);
    if (loading === undefined) return (canRun() ? alone : ava.skip)(title, body, ...rest);
    /** @type {TestResult} */
    const result = { path: loading.path, title, seconds: 0, outcome: "not run" };
    /** @type {Implementation} */
    const timed = (t, ...args) => {
      log({ started: t.title });
      const started = readSeconds();
      t.teardown(() => {
        result.seconds = readSeconds() - started;
        result.outcome = t.passed === shouldPass ? "passed" : "failed";
      });
      const running = Promise.resolve().then(() => body(t, ...args));
      // A second reaction ends V8's async stack trace, which would have a frame for each later test.
      running.catch(() => undefined);
      return running;
    };
    const declare = () => {
      if (!canRun()) result.outcome = "skipped";
      (result.outcome === "skipped" ? ava.skip : inBatch)(
        `${result.path} › ${title}`,
        timed,
        ...rest,
      );
    };
    loading.tests.push({ result, declare });
  };

/**
 * These modifiers would keep tests from running in any tier, so they work only outside a batch.
 *
 * @param {"only" | "skip"} name
 * @returns {Declare}
 */
const wrapModifier =
  (name) =>
  (...args) => {
    if (loading !== undefined) throw new Error(`remove test.${name} from "${args[0]}"`);
    ava[name](...args);
  };

/**
 * @param {Declare} declare
 * @returns {Declare}
 */
const wrapHook =
  (declare) =>
  (...args) => {
    if (loading === undefined) return declare(...args);
    const { path } = loading;
    const body = /** @type {Implementation} */ (args.at(-1));
    loading.hooks.push(() =>
      declare(path, async (t) => {
        try {
          await body(t);
        } catch (error) {
          log({ brokenFile: path });
          throw error;
        }
      }),
    );
  };

// beforeEach and afterEach are left out: in a batch they would apply to other files' tests.
export default Object.assign(wrapTest(ava, ava.serial), {
  serial: wrapTest(ava.serial, ava.serial),
  skip: wrapModifier("skip"),
  failing: wrapTest(ava.failing, ava.serial.failing, false),
  only: wrapModifier("only"),
  before: wrapHook(ava.before),
  after: Object.assign(wrapHook(ava.after), { always: wrapHook(ava.after.always) }),
});

/**
 * Declares the tests of several files, to run one at a time. ava accepts declarations only within
 * a single tick, so they are held back until all files are imported.
 *
 * @param {readonly string[]} paths relative to the repository root
 * @param {string} selection a tier, "long", "all", or one of select-golden.js
 * @param {string} logFile see batch-log.js
 */
export async function declareBatch(paths, selection, logFile) {
  log = (entry) => appendFileSync(logFile, `${JSON.stringify(entry)}\n`);
  /** @type {BatchFile[]} */
  const files = [];
  /** @type {Map<string, unknown>} */
  const errors = new Map();
  for (const path of paths) {
    loading = { path, tests: [], hooks: [] };
    log({ started: path });
    try {
      await import(new URL(path, root).href);
      if (loading.tests.length === 0) throw new Error("the file declares no test");
      const isChecked = loading.tests.some(({ result }) => findTier(result.title) === "check");
      if (isChecked && !hasCheckTag(path))
        throw new Error("write [check] in the test file itself, or the check does not load it");
      files.push(loading);
    } catch (error) {
      errors.set(path, error);
      log({ brokenFile: path });
    }
  }
  loading = undefined;
  // Otherwise the cache is written when this worker ends, which is too late for the next ones.
  flushCompileCache();
  const tests = files.flatMap((file) => file.tests);
  ava.serial("every file in the batch loads", (t) => {
    for (const error of errors.values()) t.log(error instanceof Error ? error.stack : error);
    t.deepEqual([...errors.keys()], []);
  });
  for (const declare of files.flatMap(({ hooks }) => hooks)) declare();
  for (const { result, declare } of tests) {
    const isWanted = selection.startsWith("golden")
      ? isGolden(result.title, selection)
      : isSelected(findTier(result.title), selection);
    if (isWanted) declare();
  }
  ava.after.always(() => log({ results: tests.map(({ result }) => result) }));
  // ava skips this after an uncaught exception or an unhandled rejection, and exits with 1.
  registerCompletionHandler(() => {
    process.once("exit", (code) => log({ hasEndedNormally: code === 0 }));
  });
}
