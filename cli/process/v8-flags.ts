import { createRequire } from "node:module";
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { isMainThread } from "node:worker_threads";

/**
 * Sets V8's flags for this thread and for worker threads. Call this before loading the program,
 * because a code cache is valid only for the flags that were set when it was loaded and saved.
 */
export function tuneV8(command: string): void {
  // A server runs little code for a long time, which the defaults suit.
  if (command === "serve") return;
  // Node.js cannot use the compiled code of its own modules once a flag has changed.
  for (const name of commonBuiltins) createRequire(import.meta.url)(`node:${name}`);
  for (const flag of listV8Flags(command)) setFlagsFromString(flag);
}

const recordingCommands = ["run", "film", "site"];

const commonBuiltins = ["child_process", "crypto", "os", "timers/promises"];

/**
 * A simulation exercises thousands of functions, and with the default flags the optimizing compiler
 * takes about as much CPU time as a short run. V8 prints an error for a flag that it does not have.
 */
function listV8Flags(command: string): readonly string[] {
  return [
    // Otherwise a long run discards the bytecode of the startup code before the cache is saved.
    "--no-flush-bytecode",
    // Allocating directly in the old generation makes a long recorded run about 5% slower.
    ...(recordingCommands.includes(command) ? ["--no-allocation-site-pretenuring"] : []),
    "--max-inlined-bytecode-size-cumulative=100",
    "--invocation-count-for-turbofan=100000",
    // 1 GiB. Under `ulimit -v`, the HCL parser's default of 4 GiB leaves no room for its heap.
    "--wasm-max-mem-pages=16384",
  ];
}

/**
 * By default, V8 lets the heap grow to four times the live data before it collects garbage. The flag
 * applies to the whole process, so a worker thread, such as a test's, must not set it.
 */
export function limitHeapGrowth(): void {
  if (isMainThread) setFlagsFromString("--heap-growing-percent=40");
}

/** Call this periodically during a run, whose heap can grow large before it uses a scratch file. */
export function limitGrowthOfLargeHeap(): void {
  if (getHeapStatistics().total_heap_size > 300e6) limitHeapGrowth();
}
