import { unitName } from "../../../formats/sweep-plan.ts";
import type { RunOrder } from "../run-unit.ts";
import type { SweepCallbacks } from "../sweep-workers.ts";
import { type Batch, BatchSizer } from "./batch.ts";
import type { BatchStatus, BatchStatuses } from "./exchange.ts";

/**
 * The minimum number of batches to keep queued. If more batches than this are active, the queue
 * holds one batch per active batch.
 */
const minQueuedBatches = 4;

/** Tracks which runs have been dispatched, in which batches, and which are still pending. */
export interface Ledger {
  /** The batches that have been dispatched but not completed, by name. */
  readonly inFlight: ReadonlyMap<string, Batch>;
  /** Creates enough new batches to refill the queue, given the latest statuses. */
  refillQueue(statuses: BatchStatuses): void;
  /**
   * Delivers finished runs to the callbacks and requeues unfinished ones. Returns the names of the
   * batches that are no longer needed.
   *
   * @throws Error if a batch has failed
   */
  settle(statuses: BatchStatuses): readonly string[];
  /** True if any dispatched run is still needed. */
  shouldContinue(): boolean;
}

/** A sweep dispatches its runs all at once, or in parts that depend on earlier results. */
interface SweepPart extends Omit<Batch, "units"> {
  /** The part number, starting at 1. */
  readonly part: number;
}

export function createLedger(
  { session, part, ...inputs }: SweepPart,
  units: readonly RunOrder[],
  callbacks: SweepCallbacks,
): Ledger {
  const inFlight = new Map<string, Batch>();
  const sizer = new BatchSizer();
  /** The pending runs in reverse order, so that `pop` returns the next one. */
  const pending = [...units].reverse();
  let batchCount = 0;

  const nextUnits = (): readonly RunOrder[] => {
    const next: RunOrder[] = [];
    for (const size = sizer.size(); next.length < size && pending.length > 0;) {
      const unit = pending.pop()!;
      if (callbacks.shouldStart(unit)) next.push(unit);
    }
    return next;
  };
  const isUnneeded = (batch: Batch): boolean => !batch.units.some(callbacks.shouldStart);
  /** Handles one batch's status, and returns true if the batch is no longer needed. */
  const settleOne = (batch: Batch, status: BatchStatus): boolean => {
    if (status.kind === "failed") throw createBatchError(batch, status.reason);
    if (status.kind !== "completed") return status.kind === "waiting" && isUnneeded(batch);
    const { lines, milliseconds } = status;
    sizer.recordDuration(lines.length, milliseconds);
    const finished = new Set(lines.map(unitName));
    pending.push(...batch.units.filter((unit) => !finished.has(unitName(unit))).reverse());
    for (const line of lines) callbacks.onResult(line);
    return true;
  };
  return {
    inFlight,
    refillQueue(statuses) {
      const queuedCount = countByKind(statuses, "waiting");
      const target = Math.max(minQueuedBatches, countByKind(statuses, "active"));
      for (let toCreate = target - queuedCount; toCreate > 0; toCreate -= 1) {
        const next = nextUnits();
        if (next.length === 0) return;
        batchCount += 1;
        inFlight.set(`${session}-${part}-${batchCount}`, { session, ...inputs, units: next });
      }
    },
    settle(statuses) {
      const done = [...statuses].filter(([name, status]) => settleOne(inFlight.get(name)!, status));
      for (const [name] of done) inFlight.delete(name);
      return done.map(([name]) => name);
    },
    shouldContinue: () => [...inFlight.values()].some((batch) => !isUnneeded(batch)),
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
