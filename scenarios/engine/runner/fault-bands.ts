/** Converts a run's faults to the plain data that results and reports use. */

import { createStatusReader, type Status } from "../../../properties/recorders/role-status.ts";
import type { FaultBand } from "../../../properties/result.ts";
import { joinWithAnd, type NamePlaces } from "../../../sim/faults/fault-formatting.ts";
import { getFaultKind } from "../../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../../sim/faults/unknown-targets.ts";
import type { Fault } from "../../../sim/kernel/fault.ts";
import type { Observer, World } from "../../../sim/kernel/observer.ts";
import { counted } from "../../../sim/parts/counted.ts";
import type { Assembled } from "./assemble.ts";

/** Titles such as "the leader", by machine name. */
type MachineTitles = ReadonlyMap<string, string>;

/** Returns the periods in which faults were active. All faults heal when the workload ends. */
export const toFaultBands = (faults: readonly Fault[], loadEnds: number): FaultBand[] =>
  faults
    .filter(({ from }) => from < loadEnds)
    .map(({ name, about, from, until }) => ({
      name,
      about,
      from,
      until: Math.min(until, loadEnds),
    }));

/** Like `toFaultBands`, with the wording of each fault. */
export function describeFaultBands(
  { schedule, deployment, phases }: Pick<Assembled, "schedule" | "deployment" | "phases">,
  titlesByFault: readonly (MachineTitles | undefined)[] = [],
): FaultBand[] {
  const zones = new Set(deployment.machines.map(({ zone }) => zone));
  return schedule.flatMap((spec, index) => {
    const { create, summarize, label, pluralLabel, family } = getFaultKind(spec);
    const summary = summarize(spec, createPlaceNamer(zones, titlesByFault[index]));
    const wording = { summary, label, pluralLabel, family };
    return toFaultBands([create(spec)], phases.loadEnds).map((band) => ({ ...band, ...wording }));
  });
}

/** The faults that a comparison shares between its systems still refer to roles. */
const roleNames = new Map([
  ["leader", "the leader"],
  ["primary", "the primary"],
  ["leader-zone", "the leader's zone"],
  ["other-zones", "the other zones"],
  ["others", "the other zones"],
]);

/** A longer list of machines is replaced by its length. */
const maxNamedMachines = 3;

const createPlaceNamer =
  (allZones: ReadonlySet<string>, titles: MachineTitles | undefined): NamePlaces =>
  (...places) => {
    const zones = places.filter((place) => allZones.has(place));
    const machines = places
      .filter((place) => !allZones.has(place))
      .map((machine) =>
        titles?.has(machine)
          ? `${titles.get(machine)} (${machine})`
          : (roleNames.get(machine) ?? machine),
      );
    // A list of titles would blur where one group of a fault ends.
    const plain = places
      .filter((place) => !allZones.has(place))
      .map((each) => roleNames.get(each) ?? each);
    const named = machines.length === 1 ? machines : plain;
    const names =
      named.length > maxNamedMachines
        ? [`${named[0]} with ${counted(named.length - 1, "other machine")}`]
        : named;
    if (zones.length > 0)
      names.push(`${zones.length > 1 ? "zones" : "zone"} ${joinWithAnd(zones)}`);
    return joinWithAnd(names);
  };

/** Describes the faults of a run, naming the targets that were leaders or followers at the time. */
export function recordFaultBands(
  assembled: Assembled,
  getWorld: () => World,
): { readonly observer: Observer; bands(): FaultBand[] } {
  const { system, deployment, faults, schedule } = assembled;
  const readStatus = createStatusReader(system, deployment);
  const roles = [...new Set(deployment.placements.map(({ role }) => role))];
  const machines = new Set(deployment.machines.map(({ name }) => name));
  const titlesByFault: MachineTitles[] = [];
  const onFault = (fault: Fault, phase: string): void => {
    const index = phase === "begin" ? faults.indexOf(fault) : -1;
    if (index === -1) return;
    const targets = listFaultTargets(schedule[index]!).filter((name) => machines.has(name));
    if (targets.length === 0) return;
    const replicas = roles.flatMap((role) =>
      getWorld()
        .playing(role)
        .flatMap(({ machine, state, clock }) => {
          const status = readStatus(role, state, clock);
          return status === undefined ? [] : [{ machine, status }];
        }),
    );
    titlesByFault[index] = findTitles(targets, replicas);
  };
  return { observer: { onFault }, bands: () => describeFaultBands(assembled, titlesByFault) };
}

/** A machine that hosts several replicas has no title, because their roles may differ. */
function findTitles(
  targets: readonly string[],
  replicas: readonly { readonly machine: string; readonly status: Status }[],
): MachineTitles {
  const isLeader = ({ look, epoch }: Status) => look === "serving" && epoch !== undefined;
  const leaderCount = replicas.filter(({ status }) => isLeader(status)).length;
  const titles = new Map<string, string>();
  for (const target of targets) {
    const [replica, another] = replicas.filter(({ machine }) => machine === target);
    if (replica === undefined || another !== undefined) continue;
    const { status } = replica;
    const article = /^[aeiou]/.test(status.as) ? "an" : "a";
    if (isLeader(status)) titles.set(target, `${leaderCount === 1 ? "the" : article} ${status.as}`);
    else if (status.look === "standby") titles.set(target, `${article} ${status.as}`);
  }
  return titles;
}
