/**
 * Replaces the roles in a fault schedule, such as "leader", with the machines that have them when
 * each fault starts. It simulates the run up to that time, which determinism makes exact. Reports,
 * replays and shrinking then see only machine names.
 */

import { endOfWorkload } from "../../../sim/faults/fault-interval.ts";
import { parseFaultKind } from "../../../sim/faults/read-schedule.ts";
import { createFault, type FaultSpec } from "../../../sim/faults/schedule.ts";
import {
  listFaultTargets,
  renameFaultTargets,
  validateFaultTargets,
} from "../../../sim/faults/unknown-targets.ts";
import type { Fault } from "../../../sim/kernel/fault.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { type ProbeInput, RoleProbe, type Roles } from "./role-probe.ts";

export interface FaultContext extends ProbeInput {
  readonly zones: readonly string[];
  readonly loadEnds: Duration;
}

const leaderNames = ["leader", "primary"];
const followerNames = ["follower", "secondary", "standby"];
const followerListNames = ["followers", "secondaries", "standbys"];
const zoneListNames = ["other-zones", "others"];

/** @throws RangeError if a fault has an unknown target */
export function resolveFaultTargets(
  schedule: readonly FaultSpec[],
  context: FaultContext,
): readonly FaultSpec[] {
  const { zones, loadEnds } = context;
  const machines = context.simulation.machines.map(({ name }) => name);
  const places = new Set([...machines, ...zones]);
  const isConcrete = (spec: FaultSpec) => listFaultTargets(spec).every((name) => places.has(name));
  const specs = schedule.map((spec, index) => {
    parseFaultKind(spec?.kind, `Fault ${index + 1}`);
    const bounded =
      "until" in spec && spec.until === endOfWorkload ? { ...spec, until: loadEnds } : spec;
    if (isConcrete(bounded)) return moveToDriverClock(bounded, places);
    return renameFaultTargets(bounded, (name) => findMachineAlias(name, places) ?? name);
  });
  const withRoles = specs.filter((spec) => !isConcrete(spec));
  if (withRoles.length === 0) {
    validateFaultTargets(specs, { machines, zones });
    return specs;
  }
  const numbered = withRoles.flatMap(listFaultTargets).filter((name) => followerNumber(name) > 0);
  validateFaultTargets(specs, {
    machines: [...new Set([...machines, ...leaderNames, ...followerNames, ...numbered])],
    zones: [...zones, "leader-zone"],
    groups: [...followerListNames, ...zoneListNames],
  });
  const resolved = [...specs];
  const pending = new Set(specs.flatMap((spec, index) => (isConcrete(spec) ? [] : [index])));
  const resolveAt = (index: number): FaultSpec => {
    pending.delete(index);
    resolved[index] = replaceRoles(specs[index]!, index, () => probe.roles(), places, zones);
    return resolved[index];
  };
  const probe: RoleProbe = new RoleProbe(
    context,
    specs.map((spec, index) =>
      pending.has(index) ? deferFault(spec, () => resolveAt(index)) : createRunFault(spec),
    ),
  );
  probe.runUntil(Math.min(loadEnds, Math.max(...withRoles.map(({ from }) => from))));
  // The run ended before these faults started.
  for (const index of [...pending]) resolveAt(index);
  return resolved;
}

const isClientClockFault = (
  spec: FaultSpec,
): spec is Extract<FaultSpec, { kind: `clock-${string}` }> =>
  spec.kind.startsWith("clock-") && "machine" in spec && spec.machine.startsWith("clients-");

/** A zone's driver machine models its clients' database drivers, including their clocks. */
function moveToDriverClock(spec: FaultSpec, places: ReadonlySet<string>): FaultSpec {
  if (!isClientClockFault(spec)) return spec;
  const machine = spec.machine.replace("clients-", "driver-");
  return places.has(machine) ? { ...spec, machine } : spec;
}

/**
 * Creates a fault for a run. The clock of a client machine only paces the workload, which must be
 * the same under every fault, so a clock fault leaves it alone.
 */
export function createRunFault(spec: FaultSpec): Fault {
  const fault = createFault(spec);
  if (!isClientClockFault(spec)) return fault;
  const { begin: _, end: __, ...withoutEffect } = fault;
  return withoutEffect;
}

/** Systems name a zone's first storage machine either `storage-a` or `storage-a-1`. */
const findMachineAlias = (name: string, places: ReadonlySet<string>): string | undefined =>
  [name, `${name}-1`, name.replace(/-1$/, "")].find(
    (each) => places.has(each) && (each === name || each.startsWith("storage-")),
  );

/** Returns 1 for "follower", N for "follower-N", and 0 for any other name. */
function followerNumber(name: string): number {
  const [, role = "", number = "1"] = /^([a-z]+)(?:-([1-9]\d*))?$/.exec(name) ?? [];
  return followerNames.includes(role) ? Number(number) : 0;
}

function replaceRoles(
  spec: FaultSpec,
  index: number,
  getRoles: () => Roles,
  places: ReadonlySet<string>,
  zones: readonly string[],
): FaultSpec {
  const withMachines = renameFaultTargets(spec, (name) => {
    if (places.has(name) || zoneListNames.includes(name)) return name;
    const { leader, leaderZone, followers } = getRoles();
    if (leaderNames.includes(name)) return leader;
    if (name === "leader-zone") return leaderZone;
    const chosen = followerListNames.includes(name)
      ? followers
      : followers[followerNumber(name) - 1];
    if (chosen !== undefined && chosen.length > 0) return chosen;
    throw new RangeError(
      `Fault ${index + 1} (${spec.kind}) refers to "${name}"; the number of followers is ${followers.length}.`,
    );
  });
  const named = listFaultTargets(withMachines);
  return renameFaultTargets(withMachines, (name) => {
    if (places.has(name)) return name;
    const others = zones.filter((zone) => !named.includes(zone));
    if (others.length > 0) return others;
    throw new RangeError(`Fault ${index + 1} (${spec.kind}) leaves no zone on its other side.`);
  });
}

/** Creates a fault whose targets are chosen when it begins. */
function deferFault(spec: FaultSpec, resolve: () => FaultSpec): Fault {
  const { name, about, from, until } = createFault(spec);
  let actual: Fault | undefined;
  return {
    name,
    about,
    from,
    until,
    machines: [],
    zones: [],
    begin(world) {
      actual = createFault(resolve());
      actual.begin?.(world);
    },
    end: (world) => actual?.end?.(world),
    filter: (...message) => actual?.filter?.(...message),
  };
}
