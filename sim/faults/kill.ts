import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface Kill {
  readonly kind: "kill";
  readonly machine: string;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Kills a machine's processes at `from` and starts them again at `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const kill = (options: Omit<Kill, "kind">): Kill => parseFaultSpec(killKind, options);

export const killFault = (spec: Kill): Fault => ({
  ...targetMachine(spec),
  affects: "processes",
  begin: (world) => world.kill(spec.machine),
  end: (world) => world.endKill(spec.machine),
});

const describeKill = (spec: Kill): string => `${spec.machine} killed ${formatFaultInterval(spec)}`;

export const killKind = defineFaultKind<Kill>({
  kind: "kill",
  description:
    "The machine's processes die, as with SIGKILL. Its operating system resets their connections, refuses new ones and " +
    "keeps their unflushed writes. They start again when the fault ends, or when a supervisor such as Patroni restarts them.",
  source: "Jepsen `kill`",
  fields: { machine: machineField("the machine whose processes are killed"), ...intervalFields },
  validate: checkInterval,
  create: killFault,
  family: "kill",
  label: "kill",
  pluralLabel: "kills",
  describe: describeKill,
  summarize: ({ machine }, name) => `${name(machine)} ${inflect(name, "was", "were")} killed`,
});
