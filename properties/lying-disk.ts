import type { RunConditions } from "./guarantee.ts";

/** An exemption for protocols that trust a completed flush. */
export function explainLyingDisk({ faults, machines }: RunConditions): string | undefined {
  for (const disk of faults) {
    if (disk.kind !== "lost-unsynced-writes" || !disk.confirmedToo) continue;
    const zone = machines.find(({ name }) => name === disk.machine)?.zone;
    const crashes = faults.some(
      (fault) =>
        (fault.kind === "zone-outage"
          ? fault.zone === zone
          : (fault.kind === "crash" || fault.kind === "restart") &&
            fault.machine === disk.machine) &&
        fault.from >= disk.from &&
        fault.from <= disk.until,
    );
    if (crashes) return `the disk of ${disk.machine} lost writes that it had reported as flushed`;
  }
  return undefined;
}
