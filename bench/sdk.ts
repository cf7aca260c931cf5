/**
 * Measures the overhead of a simulated table for AWS SDK programs, compared with a handler that
 * returns an empty response.
 */

import { spawnSync } from "node:child_process";
import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import { type Benchmark, type BenchmarkResult, scaled } from "./benchmark.ts";
import { median, medianRatio } from "./measure.ts";

/** Calls per CPU second in each round, and the heap size in MB after each round. */
export interface SdkRates {
  /** Calls through the SDK to an empty handler. */
  readonly handler: readonly number[];
  /** Calls through the SDK to the table. */
  readonly sdkReads: readonly number[];
  readonly sdkWrites: readonly number[];
  /** Direct calls to the table, without the SDK. */
  readonly reads: readonly number[];
  readonly writes: readonly number[];
  readonly heap: readonly number[];
}

const defaultCalls = 2_000;

export const sdk: Benchmark = {
  name: "sdk",
  about: "single-item reads and writes on a simulated table, with and without the AWS SDK",
  run(effort) {
    const { repetitions } = effort;
    const { handler, heap, ...rates } = measureSdkRates(scaled(defaultCalls, effort), repetitions);
    const createResult = (
      name: string,
      callRates: readonly number[],
      atLeast: number,
    ): BenchmarkResult => ({
      name,
      value: median(callRates),
      unit: "calls per CPU second",
      ratio: medianRatio(callRates, handler),
      ratioTo: "the SDK with an empty handler",
      goal: { of: "ratio", atLeast },
      repetitions,
    });
    return [
      createResult("reads through the SDK", rates.sdkReads, 0.7),
      createResult("writes through the SDK", rates.sdkWrites, 0.7),
      createResult("reads without the SDK", rates.reads, 5),
      {
        ...createResult("writes without the SDK", rates.writes, 5),
        notes: [`heap after each round: ${heap.map((size) => size.toFixed(0)).join(", ")} MB`],
      },
    ];
  },
};

function measureSdkRates(calls: number, rounds: number): SdkRates {
  const program = fileURLToPath(new URL(`sdk-process${extname(import.meta.url)}`, import.meta.url));
  const { stdout, status } = spawnSync(
    process.execPath,
    ["--expose-gc", program, `${calls}`, `${rounds}`],
    { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] },
  );
  if (status !== 0)
    throw new Error(`the process that measures ${calls} calls exited with code ${status}`);
  return JSON.parse(stdout) as SdkRates;
}
