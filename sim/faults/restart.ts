import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatExactDuration, formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface Restart {
  readonly kind: "restart";
  readonly machine: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Stops a machine at `from` and starts it at `until`, by default immediately.
 *
 * @throws RangeError if a field is invalid
 */
export const restart = (
  options: Omit<Restart, "kind" | "until"> & { readonly until?: Duration },
): Restart => parseFaultSpec(restartKind, { until: options.from, ...options });

const restartFault = (spec: Restart): Fault => ({
  ...targetMachine(spec),
  affects: "processes",
  begin: (world) => world.shutDown(spec.machine),
  end: (world) => world.startUp(spec.machine),
});

const describeRestart = (spec: Restart): string =>
  spec.from === spec.until
    ? `${spec.machine} restarted at ${formatExactDuration(spec.from)}`
    : `${spec.machine} restarted, down ${formatFaultInterval(spec)}`;

export const restartKind = defineFaultKind<Restart>({
  kind: "restart",
  description:
    "The machine's processes stop and restart from its disk, as in a deployment. " +
    "A process that supports an orderly shutdown first gets a signal, like SIGTERM, and time to hand over. Its connections are then reset, and its unflushed writes survive. " +
    "If `until` equals `from`, which is the default of `restart()`, the machine is down for its system's `restartTime`. Without that setting, it starts as soon as it has stopped.",
  source: "Rolling deployments of USENIX ATC '22, §6.4",
  fields: { machine: machineField("the machine that restarts"), ...intervalFields },
  validate: checkInterval,
  create: restartFault,
  family: "kill",
  label: "restart",
  pluralLabel: "restarts",
  describe: describeRestart,
  summarize: ({ machine }, name) =>
    `${name(machine)} ${inflect(name, "was", "were")} shut down cleanly and restarted`,
});
