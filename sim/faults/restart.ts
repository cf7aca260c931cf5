import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatExactDuration, formatFaultInterval } from "./fault-formatting.ts";
import { intervalFields, toSimTimes } from "./fault-interval.ts";
import { machineField } from "./field.ts";
import { type FaultShape, parseFaultSpec } from "./shape.ts";

export interface Restart {
  readonly kind: "restart";
  readonly machine: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * The fault's definition for the schedule parser and the reference. `does` describes its effect,
 * and `clash` checks that its fields are consistent.
 */
export const restartShape: FaultShape<Restart> = {
  kind: "restart",
  does:
    "The machine's processes stop and restart from its disk, as in a deployment or " +
    "after a panic. The restart is immediate if `until` equals `from`, which is the default of `restart()`. " +
    "The system gets no advance notice, so it must arrange any leadership handover itself.",
  source: "FoundationDB Reboot; rolling deployments of USENIX ATC '22, §6.4",
  fields: { machine: machineField("the machine that restarts"), ...intervalFields },
  clash: ({ from, until }) =>
    until >= from ? undefined : `"until" is ${until}; expected at least "from", which is ${from}`,
};

/**
 * Stops a machine at `from` and starts it at `until`, by default immediately.
 *
 * @throws RangeError if a field is invalid
 */
export const restart = (
  options: Omit<Restart, "kind" | "until"> & { readonly until?: Duration },
): Restart => parseFaultSpec(restartShape, { until: options.from, ...options });

export const restartFault = (spec: Restart): Fault => ({
  name: spec.kind,
  about: spec.machine,
  ...toSimTimes(spec),
  machines: [spec.machine],
  zones: [],
  begin: (world) => world.crash(spec.machine),
  end: (world) => world.restart(spec.machine),
});

export const describeRestart = (spec: Restart): string =>
  spec.from === spec.until
    ? `${spec.machine} restarted at ${formatExactDuration(spec.from)}`
    : `${spec.machine} restarted, down ${formatFaultInterval(spec)}`;
