import { setFlagsFromString } from "node:v8";

/**
 * Makes V8's optimizing compiler do less work, in this thread and in worker threads. Fuzz runs
 * exercise thousands of functions, and each new configuration invalidates some of their optimized
 * code, so with the default flags the compiler takes about as much CPU time as the runs.
 */
export function tuneCompilerForFuzzing(): void {
  setFlagsFromString("--max-inlined-bytecode-size-cumulative=100");
  // Later versions of V8 do not have this flag, and print an error for it.
  if (process.versions.v8.startsWith("11.3.")) setFlagsFromString("--interrupt-budget=150000");
}
