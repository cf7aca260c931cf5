import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { createCrashDiskHandlers } from "./crash-disk-faults.ts";
import { formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface TornWrite {
  readonly kind: "torn-write";
  readonly machine: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Makes a crash between `from` and `until` tear the record that is being written.
 *
 * @throws RangeError if a field is invalid
 */
export const tornWrite = (options: Omit<TornWrite, "kind">): TornWrite =>
  parseFaultSpec(tornWriteKind, options);

const tornWriteFault = (spec: TornWrite): Fault => ({
  ...targetMachine(spec),
  ...createCrashDiskHandlers(spec),
});

const describeTornWrite = (spec: TornWrite): string =>
  `a crash of ${spec.machine} tears the record being written ${formatFaultInterval(spec)}`;

export const tornWriteKind = defineFaultKind<TornWrite>({
  kind: "torn-write",
  description:
    "A crash, kill or restart during this fault leaves the record that was being written half-written. Its checksum is " +
    "invalid, and all later records are lost. Otherwise the fault does " +
    "nothing.",
  source: "VOPR crash faults: 80 to 100 % of the sectors with a write pending",
  fields: { machine: machineField("the machine whose disk is affected"), ...intervalFields },
  validate: checkInterval,
  create: tornWriteFault,
  family: "disk",
  label: "torn write",
  pluralLabel: "torn writes",
  describe: describeTornWrite,
  summarize: ({ machine }, name) =>
    `the ${inflect(name, "disk")} of ${name(machine)} ${inflect(name, "was", "were")} set to tear ${inflect(name, "its", "their")} last write in a crash`,
});
