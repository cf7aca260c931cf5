/**
 * A file can rely on the fixed placement, for example on two keys having the same leader. It then
 * keeps that placement for every seed.
 */

import { filterEffectiveFaults } from "../../properties/generators/fault-atlas.ts";
import { otherZonesNames, parseRoleName } from "../../sim/faults/role-names.ts";
import { type FaultSpec, getFaultEnd, isSkipped } from "../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { runActivity } from "../../sim/kernel/activity.ts";
import { createSimulation } from "../../sim/kernel/simulation.ts";
import { ms, type SimTime } from "../../sim/kernel/time.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import { toSimulationOptions } from "../engine/runner/prepare/simulation-options.ts";
import type { Scenario, Topology } from "../engine/scenario.ts";

type Changes = Readonly<Record<string, string>>;
type PlacementProbe = NonNullable<Topology["probePlacement"]>;

/** Passes on the notes of a file's probes, which run after the file has been read. */
export class ProbeNotes {
  private readonly reported = new Set<string>();
  private readonly listeners: ((note: string) => void)[] = [];

  watch(onNote: (note: string) => void): void {
    for (const note of this.reported) onNote(note);
    this.listeners.push(onNote);
  }

  report(note: string): void {
    if (this.reported.has(note)) return;
    this.reported.add(note);
    for (const onNote of this.listeners) onNote(note);
  }
}

/**
 * Adds a probe for the first run to make, unless the placement cannot matter.
 *
 * @param position of the faults in the file
 */
export function withPlacementProbe(
  scenario: Scenario,
  position: string,
  notes: ProbeNotes,
): Scenario {
  const { randomFaults: _, ...planned } = scenario;
  // Disabling a fault must not change the placement.
  const faults = scenario.faults.map((spec) => ({ ...spec, disabled: false }));
  if (!faults.some(mayMeetOtherTarget) || faults.every(stopsOwnMachine)) return scenario;
  const timerPhases = scenario.file?.edits?.["topology.timerPhases"]
    ? scenario.topology.timerPhases!
    : "fixed";
  const results = new Map<number, ReturnType<PlacementProbe>>();
  const probePlacement: PlacementProbe = (maxEvents = Number.POSITIVE_INFINITY) => {
    const found =
      results.get(maxEvents) ??
      runActivity({ phase: "choosing the placement" }, () =>
        choosePlacement({ ...planned, faults }, timerPhases, maxEvents),
      );
    results.set(maxEvents, found);
    if (found.note === undefined) return found;
    notes.report(position + found.note);
    return { ...found, note: position + found.note };
  };
  return { ...scenario, topology: { ...scenario.topology, probePlacement } };
}

class LimitReached extends Error {}

function choosePlacement(
  scenario: Scenario,
  timerPhases: "random" | "fixed",
  maxEvents: number,
): ReturnType<PlacementProbe> {
  const affectsAll = (changes: Changes): boolean => {
    const effective = listEffectiveFaults(scenario, changes, maxEvents);
    return scenario.faults.every((spec, index) => isSkipped(spec) || effective.includes(index));
  };
  const fixed = { "topology.placement": "fixed", "topology.timerPhases": timerPhases };
  try {
    if (affectsAll({}) || !affectsAll(fixed)) return {};
    const note = "placement and timerPhases are fixed, or a fault would have no effect";
    return { changes: { placement: "fixed", timerPhases }, note };
  } catch (error) {
    const note = "the event limit is too low to test whether the faults need placement: fixed";
    // The run reports any other error.
    return error instanceof LimitReached ? { note } : {};
  }
}

const overlap = (one: FaultSpec, other: FaultSpec): boolean =>
  one.from <= getFaultEnd(other) && other.from <= getFaultEnd(one);

/** Different members of one group are on different machines at any instant, in every placement. */
function stopsOwnMachine(spec: FaultSpec, index: number, all: readonly FaultSpec[]): boolean {
  const member = getMemberNumber(spec);
  const isSeparate = (other: FaultSpec) =>
    !overlap(spec, other) ||
    (other.from === spec.from && member !== undefined && member !== getMemberNumber(other));
  return ["crash", "pause"].includes(spec.kind) && all.toSpliced(index, 1).every(isSeparate);
}

/** The leader is member 0. Returns undefined if the target may be any member, or in another group. */
function getMemberNumber(spec: FaultSpec): number | undefined {
  const role = "machine" in spec ? parseRoleName(spec.machine) : undefined;
  if (role?.kind === "leader" && role.key === undefined) return 0;
  return role?.kind === "follower" && role.isNumbered ? role.number : undefined;
}

/** Saves the simulation for a fault whose effect is the same on every machine. */
function mayMeetOtherTarget(spec: FaultSpec, index: number, all: readonly FaultSpec[]): boolean {
  const targets = listFaultTargets(spec).filter((name) => !otherZonesNames.includes(name));
  const overlaps = (other: FaultSpec) => overlap(spec, other);
  return (
    targets.some(parseRoleName) &&
    (targets.length > 1 || spec.kind === "step-down" || all.toSpliced(index, 1).some(overlaps))
  );
}

/** Simulates the first seed until each fault has had an effect. Returns their indexes. */
function listEffectiveFaults(scenario: Scenario, changes: Changes, maxEvents: number) {
  const seed = scenario.seeds.first;
  // A message storm must not keep the run from starting.
  return prepare(
    { ...scenario, drawBudget: "estimated" },
    { seed, changes, probeLimit: maxEvents },
  ).flatMap(({ assembled }) => {
    const { schedule, origins, deployment, phases } = assembled;
    const simulation = createSimulation({
      ...toSimulationOptions(assembled),
      seed,
      mode: "fast",
      maxEvents,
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
    const until = Math.max(...possible.map(({ from }) => from));
    try {
      runActivity({ phase: "choosing the placement", until }, () => {
        while (possible.some(isPending)) simulation.runUntil((simulation.now + ms(100)) as SimTime);
      });
    } catch (error) {
      throw simulation.events > maxEvents ? new LimitReached() : error;
    }
    return possible.filter(hasEffect).map((spec) => origins!.get(spec)!.index);
  });
}
