import type { Io } from "../../../io.ts";
import type { Pool } from "../pool.ts";
import type { SeedLine } from "../seed-line.ts";
import type { Batch, Judged } from "./batch.ts";

/** Where a worker judges what it is given. */
export interface Bench {
  judge(batch: Batch): Promise<Judged>;
  /** Runs judged so far. */
  runs(): number;
  isBusy(): boolean;
  /** ms since the last one, or since the beginning; 0 while there is one in hand. */
  idleFor(): number;
}

/**
 * @param isOpen whether somebody still waits for the runs of this sweep
 * @param stop aborted: only the runs in hand are finished, and the rest of their batches goes back
 */
export function newBench(
  io: Io,
  pool: Pool,
  isOpen: (session: string) => Promise<boolean>,
  stop: AbortSignal,
): Bench {
  let runs = 0;
  let inHand = 0;
  let last = io.now().getTime();
  const judgeAll = async ({ manner, units }: Batch): Promise<Judged> => {
    const lines: SeedLine[] = [];
    for (const unit of units) {
      if (stop.aborted) break;
      lines.push(await pool.judge({ ...unit, manner, scenarios: io.scenarios.href }));
      runs += 1;
    }
    return lines;
  };
  return {
    async judge(batch) {
      if (!(await isOpen(batch.session))) return [];
      inHand += 1;
      try {
        return await judgeAll(batch);
      } finally {
        inHand -= 1;
        last = io.now().getTime();
      }
    },
    runs: () => runs,
    isBusy: () => inHand > 0,
    idleFor: () => (inHand > 0 ? 0 : io.now().getTime() - last),
  };
}
