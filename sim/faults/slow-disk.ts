import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { trackActiveFaults } from "./active-faults.ts";
import { formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { factorField, machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface SlowDisk {
  readonly kind: "slow-disk";
  readonly machine: string;
  readonly factor: number;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Slows a disk by `factor` (default 10) from `from` to `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const slowDisk = (
  options: Omit<SlowDisk, "kind" | "factor"> & { readonly factor?: number },
): SlowDisk => parseFaultSpec(slowDiskKind, options);

const slowDisks = trackActiveFaults<SlowDisk>();

const slowDiskFault = (spec: SlowDisk): Fault => ({
  ...targetMachine(spec),
  affects: "disk-operations",
  begin: (world) => world.slowDisk(spec.machine, multiplyFactors(slowDisks.begin(world, spec))),
  end: (world) => world.slowDisk(spec.machine, multiplyFactors(slowDisks.end(world, spec))),
});

const multiplyFactors = (specs: readonly SlowDisk[]): number =>
  specs.reduce((product, { factor }) => product * factor, 1);

const describeSlowDisk = (spec: SlowDisk): string =>
  `the disk of ${spec.machine} ${spec.factor} times slower ${formatFaultInterval(spec)}`;

export const slowDiskKind = defineFaultKind<SlowDisk>({
  kind: "slow-disk",
  description:
    "Appends, flushes and reading the disk at startup take this many times as long. Queries are served from memory. Overlapping factors multiply.",
  source: "FoundationDB DiskFailureInjection, throttle",
  fields: {
    machine: machineField("the machine whose disk is slow"),
    factor: factorField("the slowdown factor", {
      value: 10,
      source: "assumption: a worn SSD that is busy erasing blocks",
    }),
    ...intervalFields,
  },
  validate: checkInterval,
  create: slowDiskFault,
  family: "disk",
  label: "slow disk",
  pluralLabel: "slow disks",
  describe: describeSlowDisk,
  summarize: ({ machine, factor }, name) =>
    `the ${inflect(name, "disk")} of ${name(machine)} ${inflect(name, "was", "were")} ${factor} times slower`,
});
