/**
 * Replaces the roles in a fault schedule, such as "leader", with the machines that have them when
 * each fault starts. A probe simulates the run up to that time, which determinism makes exact.
 * Reports, replays and shrinking then see only places: the names of machines and zones. Most runs
 * need no probe (`late-targets.ts`).
 */

import { FaultError } from "../../../../sim/faults/fault-error.ts";
import { endOfWorkload } from "../../../../sim/faults/fault-interval.ts";
import { isOpenCrash } from "../../../../sim/faults/heal.ts";
import { parseFaultKind } from "../../../../sim/faults/kinds.ts";
import { otherZonesNames, parseRoleName } from "../../../../sim/faults/role-names.ts";
import {
  createFault,
  type FaultSpec,
  getFaultEnd,
  isSkipped,
} from "../../../../sim/faults/schedule.ts";
import { listFaultTargets, renameFaultTargets } from "../../../../sim/faults/unknown-targets.ts";
import type { Endpoint, Fault } from "../../../../sim/kernel/fault.ts";
import type { Deployment } from "../../../../sim/kernel/system.ts";
import type { Duration } from "../../../../sim/kernel/time.ts";
import { FaultPlaces, type PlacesInput } from "./fault-places.ts";
import { type NamedPlaces, type RoleFinder, startProbe } from "./role-finder.ts";

/**
 * By default, a probe resolves the roles.
 *
 * - `in-run` leaves the roles to `startCase`, which must be the first to run the case.
 * - `initial` takes the machines that have the roles at the start. The case must not be run.
 */
export type RoleResolution = "in-run" | "initial";

export interface FaultContext extends PlacesInput {
  readonly roles?: RoleResolution | undefined;
  readonly loadEnds: Duration;
  /** Limits the runs that are made to choose faults. */
  readonly maxEvents?: number | undefined;
  /** Limits the run that resolves roles. */
  readonly probeLimit?: number | undefined;
  readonly restartTimes?: Deployment["restartTimes"] | undefined;
}

/** The fault of the scenario from which one or more faults of a run were derived. */
export interface FaultOrigin {
  /** Its position in the scenario's list. Random faults follow the planned ones. */
  readonly index: number;
  readonly written: FaultSpec;
  /** The machines or zones that each of its target names resolved to. */
  readonly targets: readonly NamedPlaces[];
}

export interface DerivedFault {
  readonly spec: FaultSpec;
  readonly origin: FaultOrigin;
}

/**
 * Returns the faults of a run in the order of the schedule. A machine fault on a group gives one
 * fault for each machine, and the outage of a Region one for each zone.
 *
 * @param firstIndex the position of the first fault in the scenario's list
 * @throws RangeError if a fault has an unknown target
 */
export function resolveFaultTargets(
  schedule: readonly FaultSpec[],
  context: FaultContext,
  firstIndex = 0,
): ReadonlyMap<FaultSpec, FaultOrigin> {
  const places = new FaultPlaces(context);
  const written = resolveFixedNames(schedule, places, context, firstIndex);
  const resolveUntil = (probeEnd: number, maxEvents?: number) => {
    let faults = written;
    while (faults.some((fault) => hasRoleTarget(fault, places)))
      faults = resolveRoles(faults, places, context, probeEnd, maxEvents);
    return new Map(faults.map(({ spec, origin }) => [endWithWorkload(spec, context), origin]));
  };
  const { roles, loadEnds } = context;
  try {
    if (roles === "initial") return resolveUntil(0);
  } catch (error) {
    // The role may exist by the time of its fault, like the leader of a GSI that is added later.
    if (!(error instanceof FaultError)) throw error;
  }
  return resolveUntil(loadEnds, roles === "initial" ? maxValidationEvents : context.probeLimit);
}

/** Validation must be quick. If it cannot reach a fault, the run reports a missing role. */
const maxValidationEvents = 50_000;

/** Validates the faults, and resolves those that name no role. */
export function resolveFixedNames(
  schedule: readonly FaultSpec[],
  places: FaultPlaces,
  context: FaultContext,
  firstIndex = 0,
): readonly DerivedFault[] {
  for (const [index, spec] of schedule.entries()) parseFaultKind(spec?.kind, { index });
  places.validate(schedule);
  return mergeRestarts(
    schedule.flatMap((spec, index) => {
      const fault = { spec, origin: { index: firstIndex + index, written: spec, targets: [] } };
      return hasRoleTarget(fault, places) ? [fault] : replaceNames(fault, places, context);
    }),
    places,
  );
}

export const hasRoleTarget = ({ spec }: DerivedFault, places: FaultPlaces): boolean =>
  listFaultTargets(spec).some((name) => !places.isConcrete(name) && parseRoleName(name));

export const endWithWorkload = (spec: FaultSpec, { loadEnds }: FaultContext): FaultSpec =>
  "until" in spec && spec.until === endOfWorkload ? { ...spec, until: loadEnds } : { ...spec };

/** Leaves out disabled and empty faults. The others keep their positions, and so their random streams. */
export const selectEnabled = (faults: readonly DerivedFault[]) =>
  faults.flatMap((fault, position) => (isSkipped(fault.spec) ? [] : { ...fault, position }));

/**
 * Resolves roles in time order. It returns early if that adds or removes a fault, because the
 * probe's faults and random streams then differ from those of the real run.
 */
function resolveRoles(
  faults: readonly DerivedFault[],
  places: FaultPlaces,
  context: FaultContext,
  probeEnd: number,
  maxEvents: number | undefined,
): readonly DerivedFault[] {
  let resolved = faults;
  let isProbeOutdated = false;
  const pending = new Set(faults.filter((fault) => hasRoleTarget(fault, places)));
  const resolve = (fault: DerivedFault): Fault | undefined => {
    if (isProbeOutdated || !pending.delete(fault)) return undefined;
    const replacements = replaceNames(fault, places, context, probe.finder);
    const replaced = resolved.flatMap((each) => (each === fault ? replacements : [each]));
    resolved = mergeRestarts(replaced, places);
    isProbeOutdated = replacements.length > 1 || resolved.length < replaced.length;
    return createRunFault(replacements[0]!.spec);
  };
  const probe = startProbe(
    context,
    faults.map((fault) => {
      const spec = endWithWorkload(fault.spec, context);
      return pending.has(fault) ? createPlaceholder(spec) : createRunFault(spec);
    }),
    (index) => resolve(faults[index]!),
    maxEvents,
  );
  const lastStart = Math.max(...[...pending].map(({ spec }) => spec.from));
  probe.runUntil(Math.min(probeEnd, lastStart), () => isProbeOutdated);
  // The run ended before these faults started.
  for (const fault of [...pending]) {
    try {
      resolve(fault);
    } catch (error) {
      if (!(error instanceof FaultError && probe.isCutShort())) throw error;
      // The role may exist by the time of its fault.
      resolved = resolved.filter((each) => each !== fault);
    }
  }
  return resolved;
}

/** Holds the place of a fault in a run, until its roles are known. */
export const createPlaceholder = (spec: FaultSpec): Fault =>
  createFault({ ...spec, disabled: true });

/** Merges an open-ended crash and a later restart of the same machine into one crash that ends. */
function mergeRestarts(
  faults: readonly DerivedFault[],
  places: FaultPlaces,
): readonly DerivedFault[] {
  const isEndedBy = ({ spec }: DerivedFault, restart: FaultSpec): boolean =>
    isOpenCrash(spec) &&
    restart.kind === "restart" &&
    spec.from < restart.from &&
    spec.machine === restart.machine &&
    places.isConcrete(spec.machine);
  const restart = faults
    .filter(({ spec }) => spec.kind === "restart" && faults.some((each) => isEndedBy(each, spec)))
    .toSorted((one, other) => one.spec.from - other.spec.from)[0];
  if (restart === undefined) return faults;
  const until = getFaultEnd(restart.spec);
  const merged = faults
    .filter((fault) => fault !== restart)
    .map((fault) =>
      isEndedBy(fault, restart.spec) && !restart.spec.disabled
        ? { ...fault, spec: { ...fault.spec, until } }
        : fault,
    );
  return mergeRestarts(merged, places);
}

/** @param finder needed only if the fault names a role */
export function replaceNames(
  { spec, origin }: DerivedFault,
  places: FaultPlaces,
  { zones, restartTimes }: FaultContext,
  finder?: RoleFinder,
): readonly DerivedFault[] {
  const adapt = (each: FaultSpec) => addRestartTime(moveToDriverClock(each, places), restartTimes);
  const names = listFaultTargets(spec);
  if (names.every((name) => places.isConcrete(name))) return [{ spec: adapt(spec), origin }];
  const where = { index: origin.index, kind: spec.kind };
  const failAt = (name: string) => (problem: string) => {
    throw new FaultError(where, ` refers to "${name}"${problem}`, [name]);
  };
  const targets = new Map<string, NamedPlaces>();
  const isOtherZones = (name: string) => otherZonesNames.includes(name) && !places.isConcrete(name);
  for (const name of names.filter((each) => !isOtherZones(each)))
    targets.set(name, places.find(name) ?? finder!.find(parseRoleName(name)!, failAt(name)));
  const namedPlaces = [...targets.values()].flatMap((target) => target.places);
  const others = zones.filter((zone) => !namedPlaces.includes(zone));
  if (others.length === 0 && names.some(isOtherZones))
    throw new FaultError(where, " leaves no zone on its other side");
  const findPlaces = (name: string) => targets.get(name)?.places ?? others;
  const specs =
    "machine" in spec || "zone" in spec
      ? findPlaces(names[0]!).map((place) => renameFaultTargets(spec, () => place))
      : [renameFaultTargets(spec, (name) => unwrapSingle(findPlaces(name)))];
  if (spec.kind === "bridge") {
    const { sides } = specs[0] as typeof spec;
    const bridge = chooseBridge(findPlaces(spec.bridge), sides.flat(), zones, failAt(spec.bridge));
    specs[0] = { ...spec, sides, bridge };
  }
  const resolvedOrigin = { ...origin, targets: [...targets.values()] };
  return specs.map((each) => ({ spec: adapt(each), origin: resolvedOrigin }));
}

function addRestartTime(spec: FaultSpec, times: FaultContext["restartTimes"]): FaultSpec {
  if (spec.kind !== "restart" || spec.until !== spec.from || !times?.[spec.machine]) return spec;
  return { ...spec, until: (spec.from + times[spec.machine]!) as Duration };
}

/** Picks the first zone of a Region, which suffices because unlisted zones reach both sides. */
function chooseBridge(
  places: readonly string[],
  sides: readonly string[],
  zones: readonly string[],
  fail: (problem: string) => never,
): string {
  if (places.length > 1 && places.some((place) => !zones.includes(place)))
    fail("; expected one machine, zone or Region as the bridge");
  if (places.length > 1 && sides.some((place) => places.includes(place)))
    fail(" as the bridge, but a side has one of its zones; expected other sides");
  return places[0]!;
}

const unwrapSingle = (places: readonly string[]) => (places.length === 1 ? places[0]! : places);

const isClientClockFault = (
  spec: FaultSpec,
): spec is Extract<FaultSpec, { kind: `clock-${string}` }> =>
  spec.kind.startsWith("clock-") && "machine" in spec && spec.machine.startsWith("clients-");

/** A zone's driver machine models its clients' database drivers, including their clocks. */
function moveToDriverClock(spec: FaultSpec, places: FaultPlaces): FaultSpec {
  if (!isClientClockFault(spec)) return spec;
  const machine = spec.machine.replace("clients-", "driver-");
  return places.isConcrete(machine) ? { ...spec, machine } : spec;
}

/**
 * Creates a fault for a run. The clock of a client machine only paces the workload, which must be
 * the same under every fault, so a clock fault leaves it alone.
 */
export function createRunFault(spec: FaultSpec): Fault {
  const fault = createFault(spec);
  if (!isClientClockFault(spec)) return withDriversAsClients(fault, spec);
  const { begin: _, end: __, ...withoutEffect } = fault;
  return withoutEffect;
}

/**
 * A real driver runs in its client's process, so a network fault that names one of their two
 * machines applies to both. Otherwise it would miss the responses that go straight to a client.
 */
function withDriversAsClients(fault: Fault, spec: FaultSpec): Fault {
  const targets = listFaultTargets(spec);
  const targetByPair = new Map<string, string>();
  for (const target of targets) {
    const other = findPairedMachine(target);
    if (other !== undefined && !targets.includes(other)) targetByPair.set(other, target);
  }
  const { filter } = fault;
  const isReset = spec.kind === "connection-reset";
  if (filter === undefined || (targetByPair.size === 0 && !isReset)) return fault;
  const rename = ({ machine, zone }: Endpoint) => ({
    machine: targetByPair.get(machine) ?? machine,
    zone,
  });
  return {
    ...fault,
    filter(from, to, ...rest) {
      // A client has no connection to its own driver that could be reset.
      if (!isReset || findPairedMachine(from.machine) !== to.machine)
        filter(rename(from), rename(to), ...rest);
    },
  };
}

/** Maps a client machine to the driver machine of its zone, and back. */
function findPairedMachine(machine: string): string | undefined {
  const [, kind, zone] = /^(clients|driver)-(.+)$/.exec(machine) ?? [];
  return kind && `${kind === "driver" ? "clients" : "driver"}-${zone}`;
}
