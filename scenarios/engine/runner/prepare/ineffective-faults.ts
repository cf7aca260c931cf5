/**
 * Finds the faults of a timeline that cannot change the run. Random and shrunk schedules often
 * contain such faults, so they are reported only for a timeline that the user wrote.
 */

import { formatExactDuration } from "../../../../sim/faults/fault-formatting.ts";
import { findGroupIndex, isInPlaces, isOnLinks } from "../../../../sim/faults/link.ts";
import { type FaultSpec, getFaultEnd } from "../../../../sim/faults/schedule.ts";
import type { Endpoint } from "../../../../sim/kernel/fault.ts";
import { suggestNearest } from "../../../../sim/parts/text/nearest.ts";
import type { Assembled } from "./assemble.ts";
import { isClientClockFault } from "./fault-roles.ts";
import { probeMessageKinds } from "./message-kind-probe.ts";
import { startProbe } from "./role-finder.ts";
import { toSimulationOptions } from "./simulation-options.ts";

/** Maps the position of each such fault in the scenario's list to the reason. */
export function findIneffectiveFaults(
  assembled: Assembled,
  seed: number,
): ReadonlyMap<number, string> {
  const { schedule, origins } = assembled;
  const nonLeaderStepDowns = listStepDownsOfNonLeaders(assembled, seed);
  const unsentKinds = explainUnsentKinds(assembled, seed);
  const reasons = new Map<number, string>();
  const effective = new Set<number>();
  for (const [position, spec] of schedule.entries()) {
    const index = origins?.get(spec)?.index ?? position;
    const reason =
      "machine" in spec
        ? explainMachineFault(spec, assembled, nonLeaderStepDowns)
        : (explainZoneOrNetworkFault(spec, assembled) ?? unsentKinds.get(spec));
    if (reason === undefined) effective.add(index);
    else if (!reasons.has(index)) reasons.set(index, reason);
  }
  return new Map([...reasons].filter(([index]) => !effective.has(index)));
}

type MachineFault = Extract<FaultSpec, { machine: string }>;

/** The other kinds change a disk or a clock, so they still take effect after a restart. */
const needsRunningMachine = [
  "crash",
  "kill",
  "restart",
  "pause",
  "step-down",
  "slow-disk",
  "clock-offset",
];

function explainMachineFault(
  spec: MachineFault,
  assembled: Assembled,
  nonLeaderStepDowns: ReadonlySet<FaultSpec>,
): string | undefined {
  const { kind, machine } = spec;
  const { flush, zone } = assembled.deployment.machines.find(({ name }) => name === machine)!;
  const isDown = (other: FaultSpec) => takesDown(other, { machine, zone });
  const isPaused = (other: FaultSpec) => other.kind === "pause" && other.machine === machine;
  if (needsRunningMachine.includes(kind) && isCovered(spec, assembled, isDown)) {
    const hint = kind === "restart" ? "heal, or a shorter fault" : "another machine or time";
    return `${machine} is already down for the whole time; expected ${hint}`;
  }
  if (kind === "pause" && isCovered(spec, assembled, isPaused))
    return `${machine} is already paused for the whole time; expected another machine or time`;
  if (nonLeaderStepDowns.has(spec))
    return `${machine} is not a leader at ${formatExactDuration(spec.from)}; expected leader`;
  if (isClientClockFault(spec))
    return "this database does not use its clients' clocks; expected a server, such as leader";
  if (kind !== "slow-disk" && kind !== "torn-write" && kind !== "lost-unsynced-writes")
    return undefined;
  if (flush === undefined) return `${machine} has no disk; expected a storage machine`;
  if (kind === "slow-disk" || crashesDuring(spec, { machine, zone }, assembled)) return undefined;
  return `${machine} does not crash while it is active; expected a crash of the same machine after its start`;
}

const takesDown = (spec: FaultSpec, { machine, zone }: Endpoint): boolean =>
  spec.kind === "zone-outage"
    ? spec.zone === zone
    : (spec.kind === "crash" || spec.kind === "wipe") && spec.machine === machine;

/** Compares two fault events. Those of the same instant happen in the order of the schedule. */
const compareEvents = (
  { schedule }: Assembled,
  [one, oneTime]: readonly [FaultSpec, number],
  [other, otherTime]: readonly [FaultSpec, number],
): number => oneTime - otherTime || schedule.indexOf(one) - schedule.indexOf(other);

/** True if a matching fault starts before this one and does not end before it. */
const isCovered = (spec: FaultSpec, assembled: Assembled, matches: (other: FaultSpec) => boolean) =>
  assembled.schedule.some(
    (other) =>
      matches(other) &&
      compareEvents(assembled, [other, other.from], [spec, spec.from]) < 0 &&
      compareEvents(assembled, [spec, spec.from], [other, getFaultEnd(other)]) < 0 &&
      getFaultEnd(other) >= Math.min(getFaultEnd(spec), assembled.phases.loadEnds),
  );

/** Whether the machine crashes during the fault. An earlier restart may still be shutting down. */
function crashesDuring(spec: MachineFault, endpoint: Endpoint, assembled: Assembled): boolean {
  return assembled.schedule.some((other) => {
    const start = [other, other.from] as const;
    if (compareEvents(assembled, start, [spec, getFaultEnd(spec)]) > 0) return false;
    if (other.kind === "restart") return other.machine === spec.machine;
    const isKill = other.kind === "kill" && other.machine === spec.machine;
    return (
      (isKill || takesDown(other, endpoint)) &&
      compareEvents(assembled, [spec, spec.from], start) < 0
    );
  });
}

function explainZoneOrNetworkFault(
  spec: Exclude<FaultSpec, MachineFault>,
  assembled: Assembled,
): string | undefined {
  const machines = assembled.deployment.machines.map(({ name, zone }) => ({ machine: name, zone }));
  const running = machines.filter(
    (machine) => !isCovered(spec, assembled, (other) => takesDown(other, machine)),
  );
  if (spec.kind === "zone-outage") {
    return running.some(({ zone }) => zone === spec.zone)
      ? undefined
      : `zone ${spec.zone} has no running machine; expected another zone or time`;
  }
  const hasLink = (senders: readonly Endpoint[], receivers = senders) =>
    senders.some((from) => receivers.some((to) => from !== to && affectsLink(spec, from, to)));
  const { voters } = assembled.deployment;
  const others = running.filter(
    ({ machine }) => !voters?.includes(machine) || machine.startsWith("storage-"),
  );
  if (hasLink(running, others) || hasLink(others, running)) return undefined;
  if (hasLink(running))
    return "the lock service's own replication and elections are not modeled; expected a fault between its members and database servers";
  return hasLink(machines)
    ? "the machines on one side are down for the whole time; expected other machines or another time"
    : "all of its machines are on one side; expected at least one other machine on each side";
}

function affectsLink(
  spec: Exclude<FaultSpec, MachineFault | { kind: "zone-outage" }>,
  from: Endpoint,
  to: Endpoint,
): boolean {
  switch (spec.kind) {
    case "cut":
    case "bridge": {
      const groups = spec.kind === "cut" ? spec.groups : [...spec.sides, [spec.bridge]];
      const sideCount = spec.kind === "cut" ? groups.length : 2;
      const [one, other] = [findGroupIndex(from, groups), findGroupIndex(to, groups)];
      return one !== -1 && one < other && other < sideCount;
    }
    case "one-way-cut":
      return isInPlaces(from, spec.senders) && isInPlaces(to, spec.receivers);
    case "priorities":
      return isInPlaces(to, spec.order.slice(1));
    default:
      return isOnLinks(spec.between, from, to);
  }
}

/** Finds the faults whose kind of message is not sent between any two machines during the workload. */
function explainUnsentKinds(assembled: Assembled, seed: number): ReadonlyMap<FaultSpec, string> {
  const sent = new Set<string>();
  let unsent = assembled.schedule.flatMap((spec) =>
    "message" in spec ? { spec, message: spec.message } : [],
  );
  if (unsent.length === 0) return new Map();
  const simulation = toSimulationOptions(assembled);
  probeMessageKinds({ simulation, seed, loadEnds: assembled.phases.loadEnds }, (kind) => {
    sent.add(kind);
    unsent = unsent.filter(({ message }) => message !== kind);
    return unsent.length === 0;
  });
  const explain = (kind = "") =>
    `no message of the kind "${kind}" is sent; ${suggestNearest(kind, [...sent])}`;
  return new Map(unsent.map(({ spec, message }) => [spec, explain(message)]));
}

function listStepDownsOfNonLeaders(assembled: Assembled, seed: number): ReadonlySet<FaultSpec> {
  const { system, schedule, faults, phases } = assembled;
  const found = new Set<FaultSpec>();
  const times = schedule.flatMap(({ kind, from }) => (kind === "step-down" ? [from] : []));
  if (times.length === 0) return found;
  const probe = startProbe(
    { system, seed, simulation: toSimulationOptions(assembled), workloads: [] },
    faults,
    (index): undefined => {
      const spec = schedule[index]!;
      if (spec.kind === "step-down" && !probe.finder.isLeader(spec.machine)) found.add(spec);
    },
  );
  probe.runUntil(Math.min(phases.loadEnds, Math.max(...times)), () => false);
  return found;
}
