import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { isMainThread } from "node:worker_threads";

/**
 * Makes V8's optimizing compiler do less work, in this thread and in worker threads. A simulation
 * exercises thousands of functions, and with the default flags the compiler takes about as much CPU
 * time as a short run. Call this after loading a command, because Node.js cannot use the compiled
 * code of its own modules once a flag has changed.
 */
export function tuneCompiler(command: string): void {
  // A server runs little code for a long time, which the defaults suit.
  if (command === "serve") return;
  setFlagsFromString("--max-inlined-bytecode-size-cumulative=100");
  // Later versions of V8 do not have this flag, and print an error for it.
  if (!process.versions.v8.startsWith("11.3.")) return;
  setFlagsFromString(`--interrupt-budget=${command === "run" ? 500_000 : 150_000}`);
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
