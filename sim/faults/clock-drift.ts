import type { Fault } from "../kernel/fault.ts";
import type { Duration } from "../kernel/time.ts";
import { trackActiveFaults } from "./active-faults.ts";
import { formatFaultInterval, inflect } from "./fault-formatting.ts";
import { checkInterval, intervalFields } from "./fault-interval.ts";
import { driftRateField, machineField } from "./field.ts";
import { defineFaultKind, parseFaultSpec, targetMachine } from "./shape.ts";

export interface ClockDrift {
  readonly kind: "clock-drift";
  readonly machine: string;
  readonly partsPerMillion: number;
  readonly from: Duration;
  readonly until: Duration;
}

/**
 * Makes a clock gain `partsPerMillion` µs per second from `from` to `until`.
 *
 * @throws RangeError if a field is invalid
 */
export const clockDrift = (options: Omit<ClockDrift, "kind">): ClockDrift =>
  parseFaultSpec(clockDriftKind, options);

/** A lower bound on the total drift, so that a clock never stops or runs backward. */
const minDrift = -999_999;

const drifts = trackActiveFaults<ClockDrift>();

const clockDriftFault = (spec: ClockDrift): Fault => ({
  ...targetMachine(spec),
  begin: (world) => world.driftClock(spec.machine, sumDrifts(drifts.begin(world, spec))),
  end: (world) => world.driftClock(spec.machine, sumDrifts(drifts.end(world, spec))),
});

const sumDrifts = (specs: readonly ClockDrift[]): number =>
  Math.max(
    specs.reduce((sum, spec) => sum + spec.partsPerMillion, 0),
    minDrift,
  );

const formatDrift = (partsPerMillion: number): string =>
  `${Math.abs(partsPerMillion) / 10_000} % ${partsPerMillion > 0 ? "fast" : "slow"}`;

const describeClockDrift = (spec: ClockDrift): string =>
  `the clock of ${spec.machine} ${formatDrift(spec.partsPerMillion)} ${formatFaultInterval(spec)}`;

export const clockDriftKind = defineFaultKind<ClockDrift>({
  kind: "clock-drift",
  description:
    "The machine's clock gains this many µs per second, or loses them if the value is negative. Overlapping drifts " +
    "add up. When the fault ends, the clock runs at the correct rate again but keeps its accumulated error.",
  source: "Jepsen with libfaketime, rate factor; FoundationDB timer(), up to 0.1 s ahead",
  fields: {
    machine: machineField("the machine whose clock drifts"),
    partsPerMillion: driftRateField("the drift rate; 10000 is 1% fast"),
    ...intervalFields,
  },
  validate: checkInterval,
  create: clockDriftFault,
  family: "clock",
  label: "clock drift",
  pluralLabel: "clock drifts",
  describe: describeClockDrift,
  summarize: ({ machine, partsPerMillion }, name) =>
    `the ${inflect(name, "clock")} of ${name(machine)} ran ${formatDrift(partsPerMillion)}`,
});
