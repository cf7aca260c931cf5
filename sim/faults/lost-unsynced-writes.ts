import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { createCrashDiskHandlers } from "./crash-disk-faults.ts";
import { formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { flagField, machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface LostUnsyncedWrites {
  readonly kind: "lost-unsynced-writes";
  readonly machine: string;
  readonly confirmedToo: boolean;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Makes a crash between `from` and `until` lose all unflushed writes and, with `confirmedToo`, also
 * writes that the disk reported as flushed. These stay at risk until their role's next real flush.
 *
 * @throws RangeError if a field is invalid
 */
export const lostUnsyncedWrites = (
  options: Omit<LostUnsyncedWrites, "kind" | "confirmedToo"> & { readonly confirmedToo?: boolean },
): LostUnsyncedWrites => parseFaultSpec(lostUnsyncedWritesKind, options);

const lostUnsyncedWritesFault = (spec: LostUnsyncedWrites): Fault => ({
  ...targetMachine(spec),
  ...createCrashDiskHandlers(spec),
});

const describeLostUnsyncedWrites = (spec: LostUnsyncedWrites): string =>
  `a crash of ${spec.machine} loses unflushed writes` +
  `${spec.confirmedToo ? " and writes reported as flushed" : ""} ${formatFaultInterval(spec)}`;

export const lostUnsyncedWritesKind = defineFaultKind<LostUnsyncedWrites>({
  kind: "lost-unsynced-writes",
  description:
    "A crash, kill or restart during this fault loses all unflushed writes. With `confirmedToo`, the " +
    "disk also reports writes as flushed that a crash then loses. These stay at risk after the " +
    "fault, until their role's next flush. Without a crash, clients see no effect.",
  source: "Jepsen with lazyfs; FoundationDB AsyncFileNonDurable",
  fields: {
    machine: machineField("the machine whose disk is affected"),
    confirmedToo: flagField(
      "also lose writes that the disk reported as flushed since the fault started",
    ),
    ...intervalFields,
  },
  validate: checkInterval,
  create: lostUnsyncedWritesFault,
  family: "disk",
  label: "disk that loses unflushed writes",
  pluralLabel: "disks that lose unflushed writes",
  describe: describeLostUnsyncedWrites,
  summarize: ({ machine, confirmedToo }, name) =>
    confirmedToo
      ? `the ${inflect(name, "disk")} of ${name(machine)} falsely reported writes as flushed`
      : `the ${inflect(name, "disk")} of ${name(machine)} ${inflect(name, "was", "were")} set to lose all unflushed writes in a crash`,
});
