import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { createCrashDiskHandlers } from "./crash-disk-faults.ts";
import { formatFaultInterval } from "./fault-formatting.ts";
import { checkInterval, intervalFields, toSimTimes } from "./fault-interval.ts";
import { flagField, machineField } from "./field.ts";
import { type FaultShape, parseFaultSpec } from "./shape.ts";

export interface LostUnsyncedWrites {
  readonly kind: "lost-unsynced-writes";
  readonly machine: string;
  readonly confirmedToo: boolean;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * The fault's definition for the schedule parser and the reference. `does` describes its effect,
 * and `clash` checks that its fields are consistent.
 */
export const lostUnsyncedWritesShape: FaultShape<LostUnsyncedWrites> = {
  kind: "lost-unsynced-writes",
  does:
    "A crash during this fault loses all unflushed writes. With `confirmedToo`, the " +
    "disk also reports writes as flushed that a crash then loses. Without a crash, the fault " +
    "has no effect.",
  source: "Jepsen with lazyfs; FoundationDB AsyncFileNonDurable",
  fields: {
    machine: machineField("the machine whose disk is affected"),
    confirmedToo: flagField(
      "also lose writes that the disk reported as flushed since the fault started",
    ),
    ...intervalFields,
  },
  clash: checkInterval,
};

/**
 * Makes a crash between `from` and `until` lose all unflushed writes and, with `confirmedToo`, also
 * writes that the disk reported as flushed.
 *
 * @throws RangeError if a field is invalid
 */
export const lostUnsyncedWrites = (
  options: Omit<LostUnsyncedWrites, "kind" | "confirmedToo"> & { readonly confirmedToo?: boolean },
): LostUnsyncedWrites => parseFaultSpec(lostUnsyncedWritesShape, options);

export const lostUnsyncedWritesFault = (spec: LostUnsyncedWrites): Fault => ({
  name: spec.kind,
  about: spec.machine,
  ...toSimTimes(spec),
  machines: [spec.machine],
  zones: [],
  ...createCrashDiskHandlers(spec),
});

export const describeLostUnsyncedWrites = (spec: LostUnsyncedWrites): string =>
  `a crash of ${spec.machine} loses unflushed writes` +
  `${spec.confirmedToo ? " and writes reported as flushed" : ""} ${formatFaultInterval(spec)}`;
