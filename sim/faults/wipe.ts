import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatExactDuration, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface Wipe {
  readonly kind: "wipe";
  readonly machine: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Erases a machine's disk at `from` and restarts it empty at `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const wipe = (options: Omit<Wipe, "kind">): Wipe => parseFaultSpec(wipeKind, options);

const wipeFault = (spec: Wipe): Fault => ({
  ...targetMachine(spec),
  begin(world) {
    world.crash(spec.machine);
    world.wipe(spec.machine);
  },
  end: (world) => world.restart(spec.machine),
});

const describeWipe = (spec: Wipe): string =>
  `${spec.machine} loses its disk at ${formatExactDuration(spec.from)} and restarts empty at ${formatExactDuration(spec.until)}`;

export const wipeKind = defineFaultKind<Wipe>({
  kind: "wipe",
  description:
    "The machine loses power and all data on its disk. When the fault ends, it restarts with an empty disk, " +
    "under the same name and configuration.",
  source: "VOPR reformat, in 30 % of its runs; FoundationDB RebootAndDelete",
  fields: { machine: machineField("the machine that is wiped"), ...intervalFields },
  validate: checkInterval,
  create: wipeFault,
  family: "kill",
  label: "disk wipe",
  pluralLabel: "disk wipes",
  describe: describeWipe,
  summarize: ({ machine }, name) =>
    `${name(machine)} crashed and lost ${inflect(name, "its disk", "their disks")}`,
});
