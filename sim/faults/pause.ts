import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface Pause {
  readonly kind: "pause";
  readonly machine: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Pauses a machine at `from` and resumes it at `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const pause = (options: Omit<Pause, "kind">): Pause => parseFaultSpec(pauseKind, options);

const pauseFault = (spec: Pause): Fault => ({
  ...targetMachine(spec),
  affects: "pause",
  begin: (world) => world.pause(spec.machine),
  end: (world) => world.resume(spec.machine),
});

const describePause = (spec: Pause): string =>
  `${spec.machine} paused ${formatFaultInterval(spec)}`;

export const pauseKind = defineFaultKind<Pause>({
  kind: "pause",
  description:
    "The machine's processes are suspended while its clock keeps running and messages queue up. When the fault ends, they " +
    "resume with their old state, as after a long garbage collection or the migration of a virtual " +
    "machine.",
  source: "Jepsen `pause` (SIGSTOP); VOPR replica pause, at least 0 to 10 s; Antithesis hang",
  fields: { machine: machineField("the machine that is paused"), ...intervalFields },
  validate: checkInterval,
  create: pauseFault,
  family: "pause",
  label: "pause",
  pluralLabel: "pauses",
  describe: describePause,
  summarize: ({ machine }, name) => `${name(machine)} ${inflect(name, "was", "were")} paused`,
});
