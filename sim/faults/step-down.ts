import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { formatExactDuration, inflect } from "./fault-formatting.ts";
import { instantField, machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

/** A step-down is a single request, so it has no `until`. */
export interface StepDown {
  readonly kind: "step-down";
  readonly machine: string;
  readonly from: Duration;
}

/**
 * Asks the leader on a machine to hand over at time `from`.
 *
 * @throws RangeError if a field is invalid
 */
export const stepDown = (options: Omit<StepDown, "kind">): StepDown =>
  parseFaultSpec(stepDownKind, options);

const stepDownFault = (spec: StepDown): Fault => ({
  ...targetMachine({ ...spec, until: spec.from }),
  affects: "leaders",
  begin: (world) => world.stepDown(spec.machine),
});

export const stepDownKind = defineFaultKind<StepDown>({
  kind: "step-down",
  description:
    "Each leader on the machine hands over to another replica in an orderly way, and the machine keeps running. " +
    "A leader stays if no replica can take over.",
  source: "handover of USENIX ATC '22, §6.4; MongoDB `replSetStepDown`; `patronictl switchover`",
  fields: {
    machine: machineField("the machine whose leaders step down"),
    from: instantField("the time of the request"),
  },
  create: stepDownFault,
  family: "pause",
  label: "step-down",
  pluralLabel: "step-downs",
  describe: ({ machine, from }) => `${machine} asked to step down at ${formatExactDuration(from)}`,
  summarize: ({ machine }, name) =>
    `${name(machine)} ${inflect(name, "was", "were")} asked to step down`,
});
