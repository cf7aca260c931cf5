import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatFaultInterval } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface Crash {
  readonly kind: "crash";
  readonly machine: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Crashes a machine at `from` and restarts it from its disk at `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const crash = (options: Omit<Crash, "kind">): Crash => parseFaultSpec(crashKind, options);

export const crashFault = (spec: Crash): Fault => ({
  ...targetMachine(spec),
  affects: "power",
  begin: (world) => world.crash(spec.machine),
  end: (world) => world.restart(spec.machine),
});

const describeCrash = (spec: Crash): string => `${spec.machine} down ${formatFaultInterval(spec)}`;

export const crashKind = defineFaultKind<Crash>({
  kind: "crash",
  description:
    "The machine loses power and becomes silent. Its in-memory state is lost, and only a prefix of its unflushed disk " +
    "writes survives. When the fault ends, the machine restarts from its disk.",
  source: "VOPR replica crash; FoundationDB KillInstantly",
  fields: { machine: machineField("the machine that crashes"), ...intervalFields },
  validate: checkInterval,
  create: crashFault,
  family: "kill",
  label: "crash",
  pluralLabel: "crashes",
  describe: describeCrash,
  summarize: ({ machine }, name) => `${name(machine)} crashed`,
});
