/**
 * Converts a run's faults to bands: plain records of a fault's period and wording, which results
 * store and charts shade.
 */

import { createStatusReader, type Status } from "../../../../properties/recorders/role-status.ts";
import type { FaultBand, FaultInterval } from "../../../../properties/results/run-result.ts";
import type { NamePlaces } from "../../../../sim/faults/fault-formatting.ts";
import { zoneRoleNames } from "../../../../sim/faults/role-names.ts";
import { type FaultSpec, getFaultEnd, getFaultKind } from "../../../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../../../sim/faults/unknown-targets.ts";
import type { Fault } from "../../../../sim/kernel/fault.ts";
import type { Observer, World } from "../../../../sim/kernel/observer.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { groupBy } from "../../../../sim/parts/collections/group-by.ts";
import { lengthText } from "../../../../sim/parts/text/number-text.ts";
import type { Assembled } from "../prepare/assemble.ts";
import type { NamedPlaces } from "../prepare/role-finder.ts";
import { createPlaceNamer, type MachineTitles } from "./place-names.ts";

/** Returns the periods in which faults were active. All faults heal when the workload ends. */
export const toFaultBands = (faults: readonly Fault[], loadEnds: number): FaultInterval[] =>
  faults
    .filter(({ from }) => from < loadEnds)
    .map(({ name, about: target, from, until }) => ({
      name,
      about: target,
      from,
      until: Math.min(until, loadEnds),
    }));

/** The faults on the machines of a group, or on the zones of a Region, share one band. */
export function groupByBand({
  schedule,
  origins,
  phases,
}: Pick<Assembled, "schedule" | "origins" | "phases">) {
  const started = schedule.filter(({ disabled, from }) => !disabled && from < phases.loadEnds);
  const getKey = (spec: FaultSpec) =>
    origins?.has(spec) ? `${origins.get(spec)!.index} ${getFaultEnd(spec)}` : spec;
  return [...groupBy(started, getKey).values()];
}

/** Like `toFaultBands`, with the wording of each fault. */
export function describeFaultBands(
  assembled: Pick<Assembled, "schedule" | "deployment" | "phases" | "origins" | "regions">,
  titlesByFault: readonly (MachineTitles | undefined)[] = [],
  restartTimes: ReadonlyMap<FaultSpec, number> = new Map(),
): FaultBand[] {
  const { schedule, deployment, phases, origins, regions } = assembled;
  const zones = new Set(deployment.machines.map(({ zone }) => zone));
  return groupByBand(assembled).flatMap((siblings) => {
    const spec = siblings[0]!;
    const [index, origin] = [schedule.indexOf(spec), origins?.get(spec)];
    const { create, summarize, label, pluralLabel, family } = getFaultKind(spec);
    const targets = origin?.targets ?? [];
    const name = createPlaceNamer({ zones, regions, targets, titles: titlesByFault[index] });
    const isShared = origin !== undefined && siblings.length > 1;
    const places = siblings.flatMap(listFaultTargets);
    const summary = summarize(
      spec,
      isShared
        ? Object.assign(() => name(...places), { isPlural: name.count!(places) > 1 })
        : widenBridge(name, spec, targets),
    );
    const isRegionOutage =
      spec.kind === "zone-outage" &&
      Object.values(regions ?? {}).some((each) => each.every((zone) => places.includes(zone)));
    const labels = isRegionOutage
      ? { label: "Region outage", pluralLabel: "Region outages" }
      : { label, pluralLabel };
    const [standIn] = targets.find(({ isStandIn }) => isStandIn)?.places ?? [];
    const hasZoneRole =
      origin && listFaultTargets(origin.written).some((it) => zoneRoleNames.includes(it));
    const nameRoles = createPlaceNamer({ zones, regions, targets: [], titles: undefined });
    const wording = {
      summary,
      ...(hasZoneRole && { roleSummary: summarize(origin.written, nameRoles) }),
      ...labels,
      family,
      ...(standIn && { leaderStandIn: name(standIn) }),
    };
    const sharedTarget = isShared && { about: create(origin.written).about };
    const endTimes = siblings.map((each) => restartTimes.get(each) ?? getFaultEnd(each));
    return toFaultBands([create(spec)], phases.loadEnds).map((band) => ({
      ...band,
      ...sharedTarget,
      ...wording,
      ...describeActualRestart(band, summary, Math.min(Math.max(...endTimes), phases.loadEnds)),
    }));
  });
}

/** Returns the index of the band of each fault of the schedule, or -1 if it has none. */
export function listBandIndexes(assembled: Assembled): readonly number[] {
  const bands = groupByBand(assembled);
  return assembled.schedule.map((spec) => bands.findIndex((each) => each.includes(spec)));
}

/**
 * A supervisor such as Patroni ends a kill by itself, whatever the length of the fault. An orderly
 * shutdown can outlast its fault, which is mentioned if the difference is at least a second.
 */
function describeActualRestart(
  { name, until }: FaultInterval,
  summary: string,
  restartedAt: number,
): Partial<FaultBand> {
  if (name === "kill" && restartedAt < until) {
    const note = `its supervisor does not wait until ${lengthText(until)}`;
    return { until: restartedAt, summary: `${summary} and restarted automatically (${note})` };
  }
  if (restartedAt < until + seconds(1)) return {};
  const reason = name === "kill" ? "and restarted automatically" : "once its shutdown was complete";
  return { until: restartedAt, summary: `${summary} ${reason}` };
}

/** Names a bridge fault's whole Region, although the resolved fault keeps only its first zone. */
function widenBridge(
  name: NamePlaces,
  spec: FaultSpec,
  targets: readonly NamedPlaces[],
): NamePlaces {
  if (spec.kind !== "bridge") return name;
  const region = targets.find(({ places }) => places[0] === spec.bridge)?.places ?? [spec.bridge];
  const widen = (place: string) => (place === spec.bridge ? region : [place]);
  return Object.assign((...places: readonly string[]) => name(...places.flatMap(widen)), name);
}

/** Describes the faults of a run, naming the targets that were leaders or followers at the time. */
export function recordFaultBands(
  assembled: Assembled,
  getWorld: () => World,
): { readonly observer: Observer; bands(): FaultBand[] } {
  const { system, deployment, faults, schedule } = assembled;
  const readStatus = createStatusReader(system);
  const roles = [...new Set(deployment.placements.map(({ role }) => role))];
  const machines = new Set(deployment.machines.map(({ name }) => name));
  const titlesByFault: MachineTitles[] = [];
  const downMachines = new Set<string>();
  /** The faults that began on a running machine. */
  const effectiveFaults = new Set<FaultSpec>();
  const onFault = (fault: Fault, phase: string): void => {
    const index = phase === "begin" ? faults.indexOf(fault) : -1;
    if (index === -1) return;
    const spec = schedule[index]!;
    if ("machine" in spec && !downMachines.has(spec.machine)) effectiveFaults.add(spec);
    const targets = listFaultTargets(spec).filter((name) => machines.has(name));
    if (targets.length === 0) return;
    const replicas = roles.flatMap((role) =>
      getWorld()
        .instancesOf(role)
        .flatMap(({ machine, state }) => {
          const status = readStatus(role, state);
          return status === undefined ? [] : [{ machine, status }];
        }),
    );
    titlesByFault[index] = findTitles(targets, replicas);
  };
  const restartTimes = new Map<FaultSpec, number>();
  const onMachine: Observer["onMachine"] = (machine, change, now) => {
    if (change === "crash") downMachines.add(machine);
    if (change !== "restart") return;
    downMachines.delete(machine);
    for (const spec of schedule) {
      const isStopped =
        (spec.kind === "kill" || spec.kind === "restart") && spec.machine === machine;
      if (isStopped && effectiveFaults.has(spec) && !restartTimes.has(spec))
        restartTimes.set(spec, now);
    }
  };
  const bands = () => describeFaultBands(assembled, titlesByFault, restartTimes);
  return { observer: { onFault, onMachine }, bands };
}

/**
 * Finds titles such as "the leader" or "a follower". A machine that hosts several replicas has
 * none, because their roles may differ.
 */
function findTitles(
  targets: readonly string[],
  replicas: readonly { readonly machine: string; readonly status: Status }[],
): MachineTitles {
  const isLeader = ({ look: style, epoch }: Status) => style === "serving" && epoch !== undefined;
  const leaderCount = replicas.filter(({ status }) => isLeader(status)).length;
  const titles = new Map<string, string>();
  for (const target of targets) {
    const [replica, secondReplica] = replicas.filter(({ machine }) => machine === target);
    if (replica === undefined || secondReplica !== undefined) continue;
    const { status } = replica;
    const { as: noun, look: style } = status;
    const article = /^[aeiou]/.test(noun) ? "an" : "a";
    if (isLeader(status)) titles.set(target, `${leaderCount === 1 ? "the" : article} ${noun}`);
    else if (style === "standby") titles.set(target, `${article} ${noun}`);
  }
  return titles;
}
