/**
 * Usage: node --require ./bench/count-work.cjs dist/cli/main.js COMMAND... --jobs 1
 *
 * Prints a command's function calls and allocated bytes as the last line of its standard error.
 * With COUNT_STEPS=1, it adds the events and the steps: how often the busiest block of each function ran.
 */

const { Session } = require("node:inspector");
const { GCProfiler, getHeapStatistics, setFlagsFromString } = require("node:v8");

// A code cache would change the counts. With a tag that never repeats, the CLI neither finds nor saves one.
let tag = 0;
require("node:v8").cachedDataVersionTag = () => tag++;
// Optimized code allocates less, and the moment at which it is ready depends on the machine.
setFlagsFromString("--no-maglev --no-turbofan");

const countsSteps = process.env.COUNT_STEPS === "1";
const inspector = new Session();
inspector.connect();
inspector.post("Profiler.enable");
inspector.post("Profiler.startPreciseCoverage", { callCount: true, detailed: countsSteps });
const profiler = new GCProfiler();
const initialBytes = getHeapStatistics().used_heap_size;
profiler.start();

process.on("exit", () => {
  const growth = getHeapStatistics().used_heap_size - initialBytes;
  const freed = profiler
    .stop()
    .statistics.map(
      (each) =>
        each.beforeGC.heapStatistics.usedHeapSize - each.afterGC.heapStatistics.usedHeapSize,
    );
  inspector.post("Profiler.takePreciseCoverage", (_error, { result }) => {
    const called = result.flatMap(({ url, functions }) =>
      url.startsWith("node:") ? [] : functions,
    );
    const countCalls = (/** @type {RegExp} */ name) =>
      sum(called.map((each) => (name.test(each.functionName) && each.ranges[0]?.count) || 0));
    const counts = {
      calls: countCalls(/^/),
      // A single recorder is too small a part of all calls to show in their total.
      observerCalls: countCalls(/^on(Step|Note|Mark|Message)\d*$/),
      bytes: growth + sum(freed),
      ...(countsSteps && {
        // The result lists only the events of the main run, without those of its reruns.
        events: countCalls(/^interpret$/),
        steps: sum(called.map(({ ranges }) => Math.max(...ranges.map(({ count }) => count)))),
      }),
    };
    console.error(JSON.stringify(counts));
  });
});

/** @param {readonly number[]} values */
const sum = (values) => values.reduce((total, value) => total + value, 0);
