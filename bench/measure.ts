/**
 * Measures the CPU time of the whole process. This includes JIT compilation and garbage collection,
 * and excludes waiting for a busy core. Compared measurements are interleaved in one process, so
 * that noise affects them equally.
 */

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { type Effort, scaled } from "./benchmark.ts";

setFlagsFromString("--expose-gc");
const gc = runInNewContext("gc") as (options?: { readonly type: "minor" }) => void;

/**
 * Runs a full garbage collection. Do not call this between measurements, because V8 also discards
 * compiled code.
 */
export const collectGarbage = (): void => gc();

/** Collects the previous measurement's young garbage without discarding compiled code. */
const collectYoungGarbage = (): void => gc({ type: "minor" });

/** Returns the CPU seconds (user and system) that `work` takes. */
export function measureCpuSeconds(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  // The clock resolution is 1 µs. An empty measurement must not produce an infinite rate.
  return Math.max(1, user + system) / 1_000_000;
}

/** Takes one measurement and returns the work done per CPU second. */
export type Measurement = () => number;

/**
 * Warm-up takes `atLeast` to `atMost` rounds. It ends once the last `calm` rounds have not beaten
 * the best earlier rate by more than the factor `betterBy`. It tracks the best rate, because a busy
 * machine can only make a round slower.
 */
const warmUp = { atLeast: 4, atMost: 10, calm: 2, betterBy: 1.05 };

/**
 * Runs all measurements in turn, `repetitions` times, starting each round with a different one.
 * Returns the rates by name, in repetition order.
 *
 * Warm-up rounds run first and are discarded. There are four to ten of them. Warm-up ends when two
 * consecutive rounds improve no measurement's best rate by more than 5%.
 */
export function measureInterleaved<Name extends string>(
  effort: Effort,
  measurements: Readonly<Record<Name, Measurement>>,
): Readonly<Record<Name, readonly number[]>> {
  const names = Object.keys(measurements) as Name[];
  const rates = Object.fromEntries(names.map((name) => [name, [] as number[]]));
  const measureAll = (round: number): void => {
    for (let turn = 0; turn < names.length; turn += 1) {
      const name = names[(round + turn) % names.length]!;
      collectYoungGarbage();
      rates[name]!.push(measurements[name]());
    }
  };
  let round = 0;
  while (!isWarm(Object.values(rates), effort)) measureAll(round++);
  for (const each of Object.values(rates)) each.length = 0;
  for (const end = round + effort.repetitions; round < end; round += 1) measureAll(round);
  return rates as Record<Name, number[]>;
}

/** True once all rates have stabilized, given the rates of the rounds so far. */
function isWarm(rates: readonly (readonly number[])[], effort: Effort): boolean {
  const rounds = rates[0]!.length;
  if (rounds < scaled(warmUp.atLeast, effort)) return false;
  return rounds >= scaled(warmUp.atMost, effort) || rates.every(isSettled);
}

function isSettled(rates: readonly number[]): boolean {
  const before = Math.max(...rates.slice(0, -warmUp.calm));
  return Math.max(...rates.slice(-warmUp.calm)) <= before * warmUp.betterBy;
}

/** Returns the median. For an even number of values, returns the lower of the two middle values. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((left, right) => left - right);
  return sorted[(sorted.length - 1) >> 1] ?? Number.NaN;
}

/**
 * Returns the median of the per-repetition ratios, which cancels noise that slows both
 * measurements.
 */
export const medianRatio = (values: readonly number[], others: readonly number[]): number =>
  median(values.map((value, index) => value / others[index]!));
