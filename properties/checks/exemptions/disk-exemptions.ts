import type { LostUnsyncedWrites } from "../../../sim/faults/lost-unsynced-writes.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { ms } from "../../../sim/kernel/time.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";

export type DiskConditions = Pick<RunConditions, "faults" | "falseFlushes">;

const isLyingDisk = (fault: FaultSpec): fault is LostUnsyncedWrites =>
  fault.kind === "lost-unsynced-writes" && fault.confirmedToo;

/** The crash can come after the fault, because the writes stay at risk until the next real flush. */
const hasLostWrites = (disk: LostUnsyncedWrites, { falseFlushes = [] }: DiskConditions): boolean =>
  falseFlushes.some(
    ({ machine, from, until, isLost }) =>
      isLost && machine === disk.machine && from <= disk.until && disk.from <= until!,
  );

/** Lists the faults that lost flushed writes. */
export const listLossyDisks = (run: DiskConditions): LostUnsyncedWrites[] =>
  run.faults.filter(isLyingDisk).filter((disk) => hasLostWrites(disk, run));

/** Lists the machines that were wiped or lost flushed writes. */
export function listDamagedMachines(run: DiskConditions): string[] {
  const lossy = new Set<FaultSpec>(listLossyDisks(run));
  const faults = run.faults.filter((fault) => fault.kind === "wipe" || lossy.has(fault));
  return [...new Set(faults.flatMap((fault) => ("machine" in fault ? fault.machine : [])))];
}

/**
 * Returns a reason to skip a guarantee if a crash lost writes that a disk had reported as flushed
 * (`confirmedToo`). This applies to protocols that trust a completed flush.
 */
export function explainLyingDisk(run: DiskConditions): string | undefined {
  const [disk] = listLossyDisks(run);
  return disk && `the disk of ${disk.machine} lost writes that it had reported as flushed`;
}

/** Returns a reason if a disk held a falsely flushed record at `time`, or had lost one by then. */
export function explainFalseFlushes(run: DiskConditions, time = 0): string | undefined {
  const disk = run.falseFlushes?.find(({ until = time, isLost }) => isLost || until >= time);
  return disk && `the disk of ${disk.machine} reported writes as flushed before they were durable`;
}

/** Few flushes take longer than this on a healthy disk. */
const slowestFlush = ms(3);

/**
 * Returns the time by which all slow flushes have ended, or -Infinity if no disk was slow. A flush
 * that begins on a slow disk stays slow after the fault has ended. Overlapping slowdowns multiply.
 */
export function boundSlowFlushes({
  faults,
  loadEnds,
}: Pick<RunConditions, "faults" | "loadEnds">): number {
  const slowdowns = faults.filter((fault) => fault.kind === "slow-disk");
  const ends = slowdowns.map(({ machine, until }) => {
    const factor = slowdowns
      .filter((each) => each.machine === machine && each.from < until && until <= each.until)
      .reduce((product, each) => product * each.factor, 1);
    return Math.min(until, loadEnds) + factor * slowestFlush;
  });
  return Math.max(...ends);
}
