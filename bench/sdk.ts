/** What a simulated table costs programs on the AWS SDK, beside a handler that answers nothing. */

import { spawnSync } from "node:child_process";
import { extname } from "node:path";
import { fileURLToPath } from "node:url";
import { type Benchmark, type Figure, scaled } from "./benchmark.ts";
import { median, medianRatio } from "./measure.ts";

/** Calls per CPU second, round by round; and the heap behind each, in MB. */
export interface SdkRates {
  /** Through the SDK to an empty handler. */
  readonly handler: readonly number[];
  /** Through the SDK to the table. */
  readonly sdkReads: readonly number[];
  readonly sdkWrites: readonly number[];
  /** To the table without the SDK. */
  readonly reads: readonly number[];
  readonly writes: readonly number[];
  readonly heap: readonly number[];
}

const usualCalls = 2_000;

export const sdk: Benchmark = {
  name: "sdk",
  about: "reads and writes of one item of a simulated table, through the AWS SDK and without it",
  run(effort) {
    const { repetitions } = effort;
    const { handler, heap, ...rates } = measured(scaled(usualCalls, effort), repetitions);
    const figure = (name: string, of: readonly number[], atLeast: number): Figure => ({
      name,
      value: median(of),
      unit: "calls per CPU second",
      ratio: medianRatio(of, handler),
      ratioTo: "the SDK with an empty handler",
      goal: { of: "ratio", atLeast },
      repetitions,
    });
    return [
      figure("reads through the SDK", rates.sdkReads, 0.7),
      figure("writes through the SDK", rates.sdkWrites, 0.7),
      figure("reads without the SDK", rates.reads, 5),
      {
        ...figure("writes without the SDK", rates.writes, 5),
        notes: [`heap after each round: ${heap.map((size) => size.toFixed(0)).join(", ")} MB`],
      },
    ];
  },
};

function measured(calls: number, rounds: number): SdkRates {
  const extension = extname(import.meta.url);
  const program = fileURLToPath(new URL(`sdk-process${extension}`, import.meta.url));
  const loader =
    extension === ".ts"
      ? ["--import", new URL("../scripts/register.js", import.meta.url).href]
      : [];
  const { stdout, status } = spawnSync(
    process.execPath,
    ["--expose-gc", ...loader, program, `${calls}`, `${rounds}`],
    { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] },
  );
  if (status !== 0) throw new Error(`${calls} calls ended with exit code ${status}`);
  return JSON.parse(stdout) as SdkRates;
}
