/**
 * Runs the coming draws of a search on other threads. The search still takes them in order, and runs
 * each one that has no result here, so its outcome does not depend on the threads.
 */

import { DrawKeys } from "./draw-key.ts";
import { type DrawSummary, isPassed, summarizeDraw } from "./draw-outcome.ts";
import type { Draw } from "./draws.ts";
import { runSample } from "./sample.ts";
import { planReadBack } from "./unguaranteed-passes.ts";

export interface DrawTask {
  readonly value: unknown;
  readonly seed: number;
  readonly maxEvents: number | undefined;
  readonly hasPage: boolean;
}

export interface PrefetchedDraw extends DrawSummary {
  /** The search may want to repeat the draw with `readBack`. */
  readonly isRepeatable: boolean;
}

/** Returns undefined for a failure, which the search must repeat to shrink it. */
export function runDrawTask({
  value,
  seed,
  maxEvents,
  hasPage,
}: DrawTask): PrefetchedDraw | undefined {
  const sample = runSample(value, seed, [], maxEvents);
  if (!isPassed(sample)) return undefined;
  const isRepeatable = sample.kind === "holds" && planReadBack(sample).changed !== undefined;
  return { ...summarizeDraw(sample, value, hasPage), isRepeatable };
}

/** The library's entry point supplies the threads. */
export interface DrawThreads {
  add(tasks: readonly DrawTask[]): void;
  /** Takes the tasks in order. Returns undefined if the caller must run this one itself. */
  take(index: number): PrefetchedDraw | undefined;
  stop(): void;
}

export class DrawPrefetch {
  /** The index of each draw's task, by its key. */
  private readonly tasks = new Map<string, number>();
  private listed = 0;
  private readonly threads: DrawThreads;
  private readonly draws: Iterator<Draw>;
  private readonly keys = new DrawKeys();
  private readonly options: Pick<DrawTask, "maxEvents" | "hasPage"> & { readonly runs: number };

  constructor(threads: DrawThreads, draws: Iterator<Draw>, options: DrawPrefetch["options"]) {
    this.threads = threads;
    this.draws = draws;
    this.options = options;
  }

  /** @param position the number of draws before this one, including repeats */
  take(key: string, position: number): PrefetchedDraw | undefined {
    if (position >= this.listed) this.addTasks(Math.max(this.options.runs, 2 * position));
    const index = this.tasks.get(key);
    return index === undefined ? undefined : this.threads.take(index);
  }

  stop(): void {
    this.threads.stop();
  }

  /** @param end the position before which the batch ends */
  private addTasks(end: number): void {
    const { maxEvents, hasPage } = this.options;
    const added: DrawTask[] = [];
    try {
      for (; this.listed < end; this.listed += 1) {
        const next = this.draws.next();
        if (next.done) break;
        const { value, seed } = next.value;
        const key = this.keys.identify(value, seed);
        if (!key.isPortable || this.tasks.has(key.text)) continue;
        this.tasks.set(key.text, this.tasks.size);
        added.push({ value, seed, maxEvents, hasPage });
      }
    } catch {
      // The search meets the same error, unless it ends before that draw.
    }
    if (added.length > 0) this.threads.add(added);
  }
}
