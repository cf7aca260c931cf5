/** The types shared by the benchmarks and the code that displays their results. */

/**
 * The target for a result. It applies to a ratio where possible, because ratios vary less between
 * machines.
 */
export interface Goal {
  /** The field of the result that the target applies to. */
  readonly of: "value" | "ratio";
  readonly atLeast?: number;
  readonly atMost?: number;
}

export interface BenchmarkResult {
  readonly name: string;
  /** The median over the repetitions. */
  readonly value: number;
  readonly unit: string;
  /** The median ratio of the value to a baseline that was measured in the same repetitions. */
  readonly ratio?: number;
  /** A description of that baseline. */
  readonly ratioTo?: string;
  /** The value scaled to the speed of the reference machine, on which the goals were set. */
  readonly atReference?: number;
  readonly goal?: Goal;
  readonly repetitions: number;
  /** Additional observations, one per line. */
  readonly notes?: readonly string[];
}

export interface Effort {
  /** The number of measurements after warm-up. */
  readonly repetitions: number;
  /** The fraction of the normal amount of work. Results are meaningful only at 1. */
  readonly share: number;
  /** The path of another Node.js executable, with which whole commands are measured too. */
  readonly otherNode?: string | undefined;
  /** The CLI of an earlier build, with which whole commands are compared. */
  readonly baseline?: string | undefined;
}

/**
 * Each benchmark runs in its own process, because objects left by other benchmarks would slow its
 * code.
 */
export interface Benchmark {
  readonly name: string;
  readonly about: string;
  /** The benchmark takes minutes, so it runs only if it is named or with `--full`. */
  readonly slow?: boolean;
  run(effort: Effort): readonly BenchmarkResult[] | Promise<readonly BenchmarkResult[]>;
}

/**
 * The speed of the reference machine (an idle AMD EPYC Zen 3 with Node.js 20.20), in holds per CPU
 * second. A hold is one pop and one push on a bare binary heap with 100 events pending. Scaling by
 * this speed is approximate, because programs slow down differently, but on a slow or busy machine
 * the scaled value is more useful than the raw one.
 */
export const referenceHolds = 11_300_000;

/** Whether the result meets its goal. Returns undefined if it has no goal. */
export function isReached({ value, ratio, goal }: BenchmarkResult): boolean | undefined {
  if (goal === undefined) return undefined;
  const actual = goal.of === "value" ? value : (ratio ?? Number.NaN);
  return (
    actual >= (goal.atLeast ?? Number.NEGATIVE_INFINITY) &&
    actual <= (goal.atMost ?? Number.POSITIVE_INFINITY)
  );
}

/** Scales an amount of work by the effort's share, rounded to an integer of at least 1. */
export const scaled = (amount: number, { share }: Effort): number =>
  Math.max(1, Math.round(amount * share));
