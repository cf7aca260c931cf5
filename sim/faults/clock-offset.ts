import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatExactDuration, formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { clockStepField, machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface ClockOffset {
  readonly kind: "clock-offset";
  readonly machine: string;
  readonly by: Duration;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Offsets a clock by `by` from `from` to `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const clockOffset = (options: Omit<ClockOffset, "kind">): ClockOffset =>
  parseFaultSpec(clockOffsetKind, options);

const clockOffsetFault = (spec: ClockOffset): Fault => ({
  ...targetMachine(spec),
  begin: (world) => world.jumpClock(spec.machine, spec.by),
  end: (world) => world.jumpClock(spec.machine, -spec.by as Duration),
});

const formatOffset = (by: Duration): string =>
  `${formatExactDuration(Math.abs(by) as Duration)} ${by > 0 ? "ahead" : "behind"}`;

const describeClockOffset = (spec: ClockOffset): string =>
  `the clock of ${spec.machine} ${formatOffset(spec.by)} ${formatFaultInterval(spec)}`;

export const clockOffsetKind = defineFaultKind<ClockOffset>({
  kind: "clock-offset",
  description:
    "The machine's clock is ahead by this amount, or behind if the value is negative. It jumps when the fault " +
    "starts and jumps back when it ends. Overlapping offsets add up.",
  source: "Jepsen clock bump and reset, about 11 ms to 288 s",
  fields: {
    machine: machineField("the machine whose clock is offset"),
    by: clockStepField("how far the clock is ahead; negative is behind"),
    ...intervalFields,
  },
  validate: checkInterval,
  create: clockOffsetFault,
  family: "clock",
  label: "clock offset",
  pluralLabel: "clock offsets",
  describe: describeClockOffset,
  summarize: ({ machine, by }, name) =>
    `the ${inflect(name, "clock")} of ${name(machine)} ${inflect(name, "was", "were")} ${formatOffset(by)}`,
});
