/**
 * Finds the times of triggered faults in a run without checks. Determinism makes the real run take
 * the same steps, so checks, reports, replays and shrinking see only ordinary faults.
 */

import {
  getSystemChecks,
  getSystemTiming,
} from "../../../../properties/contracts/system-checks.ts";
import {
  connectionFaultKinds,
  randomFaultKinds,
} from "../../../../properties/generators/fault-parameters.ts";
import {
  computeHealDeadline,
  listAllowedKinds,
} from "../../../../properties/generators/fault-schedule.ts";
import { findFaultTargets } from "../../../../properties/generators/fault-targets.ts";
import { StepClassifier } from "../../../../properties/generators/step-types.ts";
import { FaultTriggers } from "../../../../properties/generators/triggered-faults.ts";
import { type FaultSpec, getFaultEnd } from "../../../../sim/faults/schedule.ts";
import { runActivity } from "../../../../sim/kernel/activity.ts";
import type { Fault } from "../../../../sim/kernel/fault.ts";
import { createStreams } from "../../../../sim/kernel/random/random.ts";
import { createSimulation, type Simulation } from "../../../../sim/kernel/simulation.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import type { Scenario } from "../../scenario.ts";
import { createRunFault, type FaultContext } from "./fault-roles.ts";

/** A message storm must not keep the probe from ending. The real run has its own limit. */
const maxEvents = 1_000_000;

const noFaults: readonly Fault[] = [];

/** @param planned the other faults of the run */
export function findTriggeredFaults(
  options: NonNullable<Scenario["randomFaults"]>,
  planned: readonly FaultSpec[],
  context: FaultContext,
): readonly FaultSpec[] {
  const { system, seed, simulation: inputs } = context;
  const limits = buildTriggerContext(options, context);
  const triggers = new FaultTriggers(limits, planned);
  const { faults } = triggers;
  const { status } = getSystemChecks(system);
  const classifier = new StepClassifier(
    (role, { actor }) => status?.(role, actor.state),
    inputs.placements.map(({ address, machine }) => [address, machine]),
  );
  const servers = new Set(limits.targets.servers);
  const simulation: Simulation = createSimulation({
    ...inputs,
    seed,
    mode: "fast",
    // Disabling a fault must not move the triggered ones.
    faults: planned.map((spec) => createRunFault({ ...spec, disabled: false })),
    maxEvents: context.maxEvents ?? maxEvents,
    triggerFaults(role, move) {
      const { machine } = move.actor;
      const step = servers.has(machine) ? classifier.classify(role, move) : undefined;
      const first = faults.length;
      if (move.event?.kind === "persisted") triggers.onFlush(machine);
      if (move.event?.kind === "message" && move.event.message.kind === "done")
        triggers.hasServed = true;
      if (step !== undefined) triggers.onStep(machine, step, simulation.now);
      if (faults.length === first) return noFaults;
      return faults.slice(first).map((_, offset) => createShortenableFault(faults, first + offset));
    },
  });
  try {
    runActivity({ phase: "timing triggered faults", until: limits.end }, () =>
      simulation.runUntil(limits.end as SimTime),
    );
  } catch {
    // A role has thrown an error. The real run reaches the same step and reports it.
  }
  return faults.slice(planned.length);
}

function buildTriggerContext(
  options: NonNullable<Scenario["randomFaults"]>,
  { system, seed, zones, loadEnds, simulation: { machines, network } }: FaultContext,
) {
  const hasDatagrams = network.connections === undefined;
  const timing = { ...getSystemTiming(system), ...options.timing };
  const { kinds = hasDatagrams ? randomFaultKinds : connectionFaultKinds, intensity } = options;
  return {
    random: createStreams(seed)("triggered-faults"),
    targets: findFaultTargets(machines, zones),
    timing,
    kinds: listAllowedKinds({ kinds, machines, zones, timing }),
    skewableMachines: [],
    intensity,
    end: computeHealDeadline({ ...options, duration: loadEnds }),
    hasDatagrams,
  };
}

/** A later trigger can end a network partition early, by replacing it in the list. */
function createShortenableFault(faults: readonly FaultSpec[], index: number): Fault {
  const fault = createRunFault(faults[index]!);
  if (faults[index]!.kind !== "cut") return fault;
  return {
    ...fault,
    filter(from, to, verdict, random, now) {
      if (now < getFaultEnd(faults[index]!)) fault.filter!(from, to, verdict, random, now);
    },
  };
}
