/**
 * Up to version 0.3.0, every seed had the same placement. A file can rely on it, for example on two
 * keys having the same leader, and then keeps it.
 */

import { filterEffectiveFaults } from "../../properties/generators/fault-atlas.ts";
import { otherZonesNames, parseRoleName } from "../../sim/faults/role-names.ts";
import { type FaultSpec, getFaultEnd, isSkipped } from "../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { createSimulation } from "../../sim/kernel/simulation.ts";
import { ms, type SimTime } from "../../sim/kernel/time.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import { toSimulationOptions } from "../engine/runner/prepare/simulation-options.ts";
import type { Scenario } from "../engine/scenario.ts";

type Changes = Readonly<Record<string, string>>;

/** @param fixed the changes that give the fixed placement */
export function needsFixedPlacement({ swarm: _, ...scenario }: Scenario, fixed: Changes): boolean {
  // Disabling a fault must not change the placement.
  const faults = scenario.faults.map((spec) => ({ ...spec, disabled: false }));
  const affectsAll = (changes: Changes): boolean => {
    const effective = listEffectiveFaults({ ...scenario, faults }, changes);
    return faults.every((spec, index) => isSkipped(spec) || effective.includes(index));
  };
  try {
    return faults.some(mayMeetOtherTarget) && !affectsAll({}) && affectsAll(fixed);
  } catch {
    // The run reports the error.
    return false;
  }
}

/** Saves the simulation for a fault whose effect is the same on every machine. */
function mayMeetOtherTarget(spec: FaultSpec, index: number, all: readonly FaultSpec[]): boolean {
  const targets = listFaultTargets(spec).filter((name) => !otherZonesNames.includes(name));
  const overlaps = (other: FaultSpec) =>
    spec.from <= getFaultEnd(other) && other.from <= getFaultEnd(spec);
  return (
    targets.some(parseRoleName) &&
    (targets.length > 1 || spec.kind === "step-down" || all.toSpliced(index, 1).some(overlaps))
  );
}

/** Simulates the first seed until each fault has had an effect. Returns their indexes. */
function listEffectiveFaults(scenario: Scenario, changes: Changes) {
  const seed = scenario.seeds.first;
  // A message storm must not keep a description from being read.
  return prepare({ ...scenario, drawBudget: "estimated" }, { seed, changes }).flatMap(
    ({ assembled }) => {
      const { schedule, origins, deployment, phases } = assembled;
      const simulation = createSimulation({
        ...toSimulationOptions(assembled),
        seed,
        mode: "fast",
      });
      const possible = filterEffectiveFaults(schedule, deployment.machines);
      // Whether a crash meets a write, or a packet is lost, is a matter of chance and not of placement.
      const hasEffect = (spec: FaultSpec): boolean => {
        const targets = listFaultTargets(spec);
        if (spec.kind === "torn-write" || spec.kind === "lost-unsynced-writes") return true;
        if ("share" in spec) return new Set(targets).size === targets.length;
        return simulation.countFaultEffects()[schedule.indexOf(spec)]! > 0;
      };
      const isPending = (spec: FaultSpec) =>
        simulation.now <= Math.min(getFaultEnd(spec), phases.loadEnds) && !hasEffect(spec);
      while (possible.some(isPending)) simulation.runUntil((simulation.now + ms(100)) as SimTime);
      return possible.filter(hasEffect).map((spec) => origins!.get(spec)!.index);
    },
  );
}
