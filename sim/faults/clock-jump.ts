import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatClockStep, formatExactDuration, inflect } from "./fault-formatting.ts";
import { clockStepField, instantField, machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

/** A clock jump is instantaneous, so it has no `until`. */
export interface ClockJump {
  readonly kind: "clock-jump";
  readonly machine: string;
  readonly by: Duration;
  readonly from: Duration;
}

/**
 * Makes a clock jump by `by` at time `from`.
 *
 * @throws RangeError if a field is invalid
 */
export const clockJump = (options: Omit<ClockJump, "kind">): ClockJump =>
  parseFaultSpec(clockJumpKind, options);

const clockJumpFault = (spec: ClockJump): Fault => ({
  ...targetMachine({ ...spec, until: spec.from }),
  begin: (world) => world.jumpClock(spec.machine, spec.by),
});

const describeClockJump = (spec: ClockJump): string =>
  `the clock of ${spec.machine} jumps ${formatClockStep(spec.by)} at ${formatExactDuration(spec.from)}`;

export const clockJumpKind = defineFaultKind<ClockJump>({
  kind: "clock-jump",
  description:
    "The machine's clock jumps once, forward or (if the value is negative) backward, and is not reset, " +
    "as when a time service corrects it.",
  source: "Jepsen clock bump, about 11 ms to 288 s either way",
  fields: {
    machine: machineField("the machine whose clock jumps"),
    by: clockStepField("the size of the jump; negative is backward"),
    from: instantField("the time of the jump"),
  },
  create: clockJumpFault,
  family: "clock",
  label: "clock jump",
  pluralLabel: "clock jumps",
  describe: describeClockJump,
  summarize: ({ machine, by }, name) =>
    `the ${inflect(name, "clock")} of ${name(machine)} jumped ${by > 0 ? "forward" : "back"} by ${formatExactDuration(Math.abs(by) as Duration)}`,
});
