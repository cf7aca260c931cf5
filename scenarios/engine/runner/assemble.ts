/** From a scenario's words to a simulation: machines, placements, clients, faults. */

import type { Property } from "../../../properties/property.ts";
import { driverOf, systemTiming } from "../../../properties/system-checks.ts";
import { storedBefore } from "../../../sim/client/request-log/recorded-before.ts";
import type { ClientSettings } from "../../../sim/client/settings.ts";
import { isRecorded, ofTable, type Workload } from "../../../sim/client/workload/workload.ts";
import { type FaultSpec, faultOf } from "../../../sim/faults/schedule.ts";
import { refuseUnknownTargets } from "../../../sim/faults/unknown-targets.ts";
import type { Fault } from "../../../sim/kernel/fault.ts";
import type { Deployment, System } from "../../../sim/kernel/system.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import type { NetworkSpec, Placement } from "../../../sim/kernel/topology.ts";
import { suggestNearest } from "../../../sim/parts/nearest.ts";
import {
  type Case,
  defaultSettle,
  type Expectation,
  type Scenario,
  type Tenant,
  type Topology,
} from "../scenario.ts";
import { type ClientGroup, clientGroupsOf, clientPlacements, machinesOf } from "./client-places.ts";
import type { Phases } from "./phases.ts";
import { randomFaultsOf } from "./random-faults.ts";
import { refuseUnknownConsistency } from "./unknown-consistency.ts";

/** Throws a RangeError if a case expects something that nobody can judge: a sentence with the nearest kind. */
export function refuseUnknownPromises(expect: readonly Expectation[]): void {
  for (const [index, expectation] of expect.entries()) {
    const property: Partial<Property> | undefined = expectation?.property;
    if (property === undefined) {
      throw new RangeError(
        `Expectation ${index + 1} has no property; expected one made by holds(…) or breaks(…).`,
      );
    }
    const { kind, name } = property;
    if (kind !== undefined && kind in kinds) continue;
    throw new RangeError(
      `The property "${name}" has the kind "${kind}"; ${suggestNearest(String(kind), Object.keys(kinds))}.`,
    );
  }
}

const kinds: Readonly<Record<Property["kind"], true>> = {
  invariant: true,
  history: true,
  final: true,
  figure: true,
  sometimes: true,
};

/** Everything that decides a run, but for the seed and the mode. */
export interface Assembled {
  readonly system: System;
  readonly clientSettings: ClientSettings;
  /** Everybody who asks, with their loads. */
  readonly clientGroups: readonly ClientGroup[];
  /** It and the placements hold what tables begin with, until `forgetBeginning`. */
  deployment: Deployment;
  placements: readonly Placement[];
  readonly network: NetworkSpec;
  readonly draws?: Scenario["draws"];
  readonly schedule: readonly FaultSpec[];
  /** How many faults of the schedule were drawn at random. Absent if none were requested. */
  readonly randomFaults?: number;
  readonly faults: readonly Fault[];
  readonly phases: Phases;
}

/** The final reads take a few ms each; a system that does not answer is given up after this. */
const finalReadsLast = seconds(5);

export interface Changes {
  readonly seed: number;
  readonly system: System;
  readonly clientSettings: ClientSettings;
  readonly workload: Workload | undefined;
}

/** Throws a RangeError, whose message is a sentence, for loads that do not go together. */
export function assemble(scenario: Scenario, chosen: Case, changes: Changes): Assembled {
  const { topology } = scenario;
  const { zones } = topology;
  const own = chosen.workload ?? scenario.workload;
  // Neither logs nor presets name a table: they ask for the one that the scenario's own load does.
  const workload = changes.workload === undefined ? own : ofTable(changes.workload, own?.table);
  const tenants = chosen.tenants ?? scenario.tenants ?? [];
  refuseReplacement(scenario, changes, tenants);
  const duration =
    workload !== undefined && isRecorded(workload) && workload.arrivals.log.calls === undefined
      ? lengthOf(workload)
      : (chosen.duration ?? scenario.duration);
  const { clientSettings: settings, system } = changes;
  const timing = systemTiming(system);
  const wantsRandomFaults =
    (scenario.swarm ?? scenario.priorities ?? scenario.guidedFaults) !== undefined;
  // The scenario's settle time was chosen for its own faults. Others may need the full recovery time.
  const minSettle = wantsRandomFaults && chosen.modified?.faults ? timing.recovery : 0;
  const auditAt = (duration + Math.max(scenario.settle ?? defaultSettle, minSettle)) as Duration;
  const end = (auditAt + (scenario.finalReads ?? finalReadsLast)) as Duration;
  const phases = { loadEnds: duration, auditAt, end };
  const { retries } = driverOf(system);
  const asking = { zones, workload, tenants, settings, retries, loadEnds: duration };
  const clientGroups = clientGroupsOf(asking);
  for (const group of clientGroups) {
    refuseUnknownConsistency(system.name, driverOf(system), group.workload);
  }
  const clients = clientGroups.reduce((sum, each) => sum + each.clients.length, 0);
  const stored = [workload, ...tenants.map((tenant) => tenant.workload)].flatMap(storedBefore);
  const bare = system.deploy({ zones, clients, stored });
  const deployment = { ...bare, machines: [...bare.machines, ...machinesOf(clientGroups)] };
  const planned = chosen.faults ?? scenario.faults;
  // A scenario that combines planned and random faults itself gets every fault that is drawn.
  const context = chosen.modified === undefined ? { timing } : { timing, planned };
  const drawn = randomFaultsOf(scenario, bare, duration, changes.seed, context);
  const schedule = [...planned, ...drawn];
  const zoneNames = zones.map(({ name }) => name);
  refuseUnknownPromises(chosen.expect);
  refuseUnknownTargets(schedule, { machines: names(deployment), zones: zoneNames });
  return {
    system,
    clientSettings: settings,
    clientGroups,
    deployment,
    placements: [
      ...bare.placements,
      ...clientPlacements(clientGroups, bare, phases, driverOf(system)),
    ],
    network: networkOf(topology),
    draws: scenario.draws,
    schedule,
    ...(wantsRandomFaults && { randomFaults: drawn.length + (scenario.guidedFaults ?? 0) }),
    faults: schedule.map(faultOf),
    phases,
  };
}

/** A load from the command line takes the place of the one there is; of several it could be any. */
function refuseReplacement(
  { name }: Scenario,
  { workload }: Changes,
  tenants: readonly Tenant[],
): void {
  if (workload === undefined || tenants.length === 0) return;
  throw new RangeError(
    `${name} has tenants with loads of their own, which another cannot replace: expected a scenario such as request-log-replay`,
  );
}

const names = ({ machines }: Deployment): readonly string[] => machines.map(({ name }) => name);

/** A recorded load runs to its last request, at its own scale, and a second more. */
function lengthOf(workload: Extract<Workload, { arrivals: { kind: "recorded" } }>): Duration {
  const { log, scale } = workload.arrivals;
  const last = log.times[log.times.length - 1] ?? 0;
  return (Math.ceil(last / scale) + seconds(1)) as Duration;
}

const networkOf = ({ withinZone, acrossZones, pairs, bandwidth }: Topology): NetworkSpec => ({
  withinZone,
  acrossZones,
  ...(pairs === undefined ? {} : { pairs }),
  ...(bandwidth === undefined ? {} : { bandwidth }),
});

/**
 * Lets go of who is where and what they have at the beginning: of a long log that is much, and once the
 * simulation is built only those need it who want to run it again.
 */
export function forgetBeginning(assembled: Assembled): void {
  const { machines, entry } = assembled.deployment;
  assembled.deployment = { machines, entry, placements: [] };
  assembled.placements = [];
}
