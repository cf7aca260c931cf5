import { type SharedOptions, unitName } from "../plan.ts";
import type { SweepCallbacks } from "../pool.ts";
import type { RunOrder } from "../run-unit.ts";
import { type Batch, createBatchSizer } from "./batch.ts";
import type { BatchStatus, BatchStatuses } from "./exchange.ts";

/**
 * The minimum number of batches to keep queued. If more batches than this are active, the queue
 * holds one batch per active batch.
 */
const minQueuedBatches = 4;

/** Tracks which runs have been dispatched, in which batches, and which are still pending. */
export interface Ledger {
  /** The batches that have been dispatched but not completed, by name. */
  readonly out: ReadonlyMap<string, Batch>;
  /** Creates enough new batches to refill the queue, given the latest statuses. */
  handOutMore(statuses: BatchStatuses): void;
  /**
   * Delivers finished runs to the callbacks and requeues unfinished ones. Returns the names of the
   * batches that are no longer needed.
   *
   * @throws Error if a batch has failed
   */
  settle(statuses: BatchStatuses): readonly string[];
  /** True if any dispatched run is still needed. */
  isWanted(): boolean;
}

/** A sweep dispatches its runs all at once, or in parts that depend on earlier results. */
interface SweepPart {
  readonly session: string;
  /** The part number, starting at 1. */
  readonly part: number;
  /** The options that all runs of the sweep share. */
  readonly manner: SharedOptions;
}

export function createLedger(
  { session, part, manner }: SweepPart,
  units: readonly RunOrder[],
  callbacks: SweepCallbacks,
): Ledger {
  const out = new Map<string, Batch>();
  const sizer = createBatchSizer();
  /** The pending runs in reverse order, so that `pop` returns the next one. */
  const pending = [...units].reverse();
  let batchCount = 0;

  const nextUnits = (): readonly RunOrder[] => {
    const next: RunOrder[] = [];
    for (const size = sizer.size(); next.length < size && pending.length > 0; ) {
      const unit = pending.pop()!;
      if (callbacks.wants(unit)) next.push(unit);
    }
    return next;
  };
  const isUnneeded = (batch: Batch): boolean => !batch.units.some(callbacks.wants);
  // Handles one batch's status, and returns true if the batch is no longer needed. The status
  // "judged" means completed.
  const settleOne = (batch: Batch, status: BatchStatus): boolean => {
    if (status.kind === "failed") throw createBatchError(batch, status.reason);
    if (status.kind !== "judged") return status.kind === "waiting" && isUnneeded(batch);
    const { lines, milliseconds } = status;
    sizer.learn(lines.length, milliseconds);
    const finished = new Set(lines.map(unitName));
    pending.push(...batch.units.filter((unit) => !finished.has(unitName(unit))).reverse());
    for (const line of lines) callbacks.take(line);
    return true;
  };
  return {
    out,
    handOutMore(statuses) {
      const queuedCount = countByKind(statuses, "waiting");
      const target = Math.max(minQueuedBatches, countByKind(statuses, "active"));
      for (let toCreate = target - queuedCount; toCreate > 0; toCreate -= 1) {
        const next = nextUnits();
        if (next.length === 0) return;
        batchCount += 1;
        out.set(`${session}-${part}-${batchCount}`, { session, manner, units: next });
      }
    },
    settle(statuses) {
      const done = [...statuses].filter(([name, status]) => settleOne(out.get(name)!, status));
      for (const [name] of done) out.delete(name);
      return done.map(([name]) => name);
    },
    isWanted: () => [...out.values()].some((batch) => !isUnneeded(batch)),
  };
}

const countByKind = (statuses: BatchStatuses, kind: BatchStatus["kind"]): number =>
  [...statuses.values()].filter((status) => status.kind === kind).length;

function createBatchError({ units }: Batch, reason: string): Error {
  const [first] = units;
  return new Error(
    `no worker could complete the batch of ${first?.scenario} that starts at seed ${first?.seed}: ${reason}`,
  );
}
