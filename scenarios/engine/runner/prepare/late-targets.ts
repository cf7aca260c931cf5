/**
 * Resolves roles such as "leader" during the run itself, which saves a probe. When such a fault
 * begins, an ordinary fault replaces it in the case's schedule, so that checks and reports see only
 * machines and zones.
 */

import { isOpenCrash } from "../../../../sim/faults/heal.ts";
import { parseRoleName } from "../../../../sim/faults/role-names.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../../../sim/faults/unknown-targets.ts";
import type { Fault } from "../../../../sim/kernel/fault.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { FaultPlaces } from "./fault-places.ts";
import {
  createPlaceholder,
  createRunFault,
  type DerivedFault,
  endWithWorkload,
  type FaultContext,
  type FaultOrigin,
  hasRoleTarget,
  replaceNames,
  resolveFixedNames,
  selectEnabled,
} from "./fault-roles.ts";
import { RoleFinder } from "./role-finder.ts";

const singlePlaceRoles = ["leader", "follower", "index-leader", "leader-zone"];

/** Serves one run, which changes the schedule, the origins and the faults in place. */
export interface LateTargets {
  readonly observer: Observer;
  /** See `SimulationOptions.replaceFault`. */
  replaceFault(index: number): Fault | undefined;
  /** Runs the simulation and follows its leaders, for as long as a fault needs them. */
  follow(simulation: Simulation, until: SimTime): void;
  /** Resolves the faults that a stopped run did not reach. */
  finish(): void;
}

/** Returns undefined if no fault names a role, or if one of them needs a probe. */
export function planLateTargets(planned: readonly FaultSpec[], context: FaultContext) {
  if (context.roles !== "in-run") return undefined;
  const places = new FaultPlaces(context);
  const all = resolveFixedNames(planned, places, context);
  const withRoles = all.filter((fault) => hasRoleTarget(fault, places));
  if (withRoles.length === 0 || !withRoles.every((fault) => canWait(fault, all, context)))
    return undefined;
  const derived = selectEnabled(all);
  const pending = new Set(derived.filter((fault) => hasRoleTarget(fault, places)));
  const schedule = derived.map(({ spec }) => endWithWorkload(spec, context));
  const origins = new Map(schedule.map((spec, index) => [spec, derived[index]!.origin]));
  const faults = schedule.map(
    (spec, index): Fault => ({
      ...(pending.has(derived[index]!) ? createPlaceholder(spec) : createRunFault(spec)),
      position: derived[index]!.position,
    }),
  );
  let finder: RoleFinder | undefined = new RoleFinder(context);

  function replaceFault(index: number): Fault | undefined {
    if (!pending.delete(derived[index]!)) return undefined;
    const [{ spec, origin }] = replaceNames(derived[index]!, places, context, finder) as [
      DerivedFault,
    ];
    const entries = schedule.map((each): FaultOrigin => origins.get(each)!).with(index, origin);
    schedule[index] = endWithWorkload(spec, context);
    origins.clear();
    for (const [position, each] of schedule.entries()) origins.set(each, entries[position]!);
    if (pending.size === 0) finder = undefined;
    return (faults[index] = {
      ...createRunFault(schedule[index]),
      position: derived[index]!.position,
    });
  }

  const { onStep, ...selection } = finder.observer;
  const lateTargets: LateTargets = {
    observer: onStep
      ? { ...selection, onStep: (step, world) => finder && onStep(step, world) }
      : {},
    replaceFault,
    follow: (simulation, until) => finder?.follow(simulation, until, () => finder === undefined),
    finish() {
      for (const index of schedule.keys()) replaceFault(index);
    },
  };
  return { schedule, origins, faults, lateTargets };
}

/**
 * The kernel numbers the faults and their random streams before the run. A role must therefore not
 * split a fault, merge it with a restart or decide its length.
 */
function canWait(
  { spec }: DerivedFault,
  all: readonly DerivedFault[],
  { loadEnds, restartTimes }: FaultContext,
): boolean {
  const others = all.map((each) => each.spec).filter((each) => each !== spec);
  const maySplit =
    ("machine" in spec || "zone" in spec) &&
    !singlePlaceRoles.includes(parseRoleName(listFaultTargets(spec)[0]!)!.kind);
  const mayMerge = (crash: FaultSpec, { kind }: FaultSpec) =>
    isOpenCrash(crash) && kind === "restart";
  return (
    spec.from < loadEnds &&
    !maySplit &&
    !(restartTimes && spec.kind === "restart") &&
    !others.some((each) => mayMerge(spec, each) || mayMerge(each, spec))
  );
}
