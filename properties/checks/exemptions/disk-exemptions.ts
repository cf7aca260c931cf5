import { stopsMachine } from "../../../sim/faults/schedule.ts";
import { ms } from "../../../sim/kernel/time.ts";
import type { RunConditions } from "../../contracts/guarantee.ts";

/**
 * Returns a reason to skip a guarantee if a machine crashed while its disk could lose writes that
 * it had reported as flushed (`confirmedToo`). This applies to protocols that trust a completed
 * flush.
 */
export function explainLyingDisk({
  faults,
  machines,
}: Pick<RunConditions, "faults" | "machines">): string | undefined {
  for (const disk of faults) {
    if (disk.kind !== "lost-unsynced-writes" || !disk.confirmedToo) continue;
    const zone = machines.find(({ name }) => name === disk.machine)?.zone;
    const crashes = faults.some(
      (fault) =>
        (fault.kind === "zone-outage"
          ? fault.zone === zone
          : stopsMachine(fault) && fault.machine === disk.machine) &&
        fault.from >= disk.from &&
        fault.from <= disk.until,
    );
    if (crashes) return `the disk of ${disk.machine} lost writes that it had reported as flushed`;
  }
  return undefined;
}

/** Returns a reason if a disk lied about its flushes, whether or not a crash followed. */
export function explainFalseFlushes({ faults }: Pick<RunConditions, "faults">): string | undefined {
  for (const disk of faults) {
    if (disk.kind === "lost-unsynced-writes" && disk.confirmedToo)
      return `the disk of ${disk.machine} reported writes as flushed before they were durable`;
  }
  return undefined;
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
