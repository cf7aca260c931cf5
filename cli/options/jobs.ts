import { availableParallelism } from "node:os";
import { UsageError } from "../process/usage-error.ts";

/** Each job uses about 100 MB of memory. */
const maxJobs = 1_024;

/** Parses `--jobs`. The default is one job per core. */
export function parseJobs(text: string | undefined): number {
  if (text === undefined) return availableParallelism();
  const jobs = /^\d{1,4}$/.test(text) ? Number(text) : 0;
  if (jobs >= 1 && jobs <= maxJobs) return jobs;
  throw new UsageError(`invalid --jobs "${text}": expected an integer from 1 to ${maxJobs}`);
}

/** How many threads a command may use, including its main thread. */
export interface Parallelism {
  readonly jobs: number;
  /** True without `--jobs`. Worker threads then start only if enough work remains. */
  readonly isAutomatic: boolean;
}

export const jobsHelp =
  "the number of parallel runs; default: one per core, unless the command is short";

export const parseParallelism = (text: string | undefined): Parallelism => ({
  jobs: parseJobs(text),
  isAutomatic: text === undefined,
});
