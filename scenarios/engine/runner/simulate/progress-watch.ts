/** Finds the long periods of unchanged faults, and records what the system promises in each. */

import { allowForDiskBacklog } from "../../../../properties/checks/exemptions/disk-backlog.ts";
import { boundSlowFlushes } from "../../../../properties/checks/exemptions/disk-exemptions.ts";
import { getDrainTime } from "../../../../properties/facts/machine-load.ts";
import {
  type CoreProgress,
  getHealingTime,
  type RunConditions,
} from "../../../../properties/guarantee.ts";
import { lengthText } from "../../../../properties/outcome/number-text.ts";
import { getSystemChecks, getSystemTiming } from "../../../../properties/system-checks.ts";
import type { Timing } from "../../../../properties/timing.ts";
import { client } from "../../../../sim/client/client.ts";
import type { FaultPeriod } from "../../../../sim/client/history.ts";
import { findGroupIndex } from "../../../../sim/faults/link.ts";
import { type FaultSpec, getFaultEnd, stopsMachine } from "../../../../sim/faults/schedule.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import type { Assembled } from "../prepare/assemble.ts";

/**
 * Yields each time at which it must inspect the system, and fills in `progress`. It observes no
 * events, so a run without a long fault costs nothing.
 */
export function* watchProgress(
  { system, schedule, network, phases: { loadEnds } }: Assembled,
  describeRun: () => RunConditions,
  progress: { readonly periods: FaultPeriod[]; reason?: string },
): Generator<SimTime, undefined> {
  const { inspectCore } =
    getSystemChecks(system).guarantees?.find((each) => each.inspectCore) ?? {};
  if (inspectCore === undefined) return;
  const timing = getSystemTiming(system);
  const { recovery, failover } = timing;
  const minLength = recovery + 2 * failover;
  progress.reason = `no crash, pause or complete network partition lasted for ${lengthText(minLength)} undisturbed by other faults`;
  // The run replaces the roles in the schedule with machines as the faults begin.
  const listFaults = () => schedule.filter((fault) => !isTolerated(fault, timing));
  const edges = listFaults()
    .flatMap((fault) => [fault.from, getFaultEnd(fault)])
    .map((time) => Math.min(time, loadEnds) as SimTime)
    .sort((one, other) => one - other);
  for (const [index, from] of edges.entries()) {
    const until = edges[index + 1] ?? from;
    if (until - from < minLength) continue;
    const isActive = (fault: FaultSpec) => fault.from <= from && from < getFaultEnd(fault);
    const faults = listFaults().filter((fault) => getFaultEnd(fault) <= from);
    const past = { faults, loadEnds, hasConnections: network.connections !== undefined };
    const healedAt = Math.max(from, getHealingTime(past), boundSlowFlushes(past));
    if (until - healedAt < minLength || !listFaults().some(isActive)) continue;

    yield (until - recovery) as SimTime;
    const earlierRun = describeRun();
    const cores = listCores(listFaults().filter(isActive), earlierRun);
    const earlier = cores.map((core) => inspectCore(earlierRun, core));
    yield (until - 1) as SimTime;
    const run = describeRun();
    const dueAt = Math.max(allowForDiskBacklog(run, healedAt), getDrainTime(run.world)) + recovery;
    for (const [position, core] of cores.entries()) {
      const [before, after] = [earlier[position]!, inspectCore(run, core)];
      if (typeof after === "string") progress.reason = after;
      else if (typeof before === "string") progress.reason = before;
      else {
        const clients = listClients(run, core, edges[0]!);
        progress.periods.push({
          from,
          dueAt,
          until,
          failover,
          recovery,
          findPartition: (write) =>
            clients.has(write.process) && before.findPartition(write) !== undefined
              ? after.findPartition(write)
              : undefined,
          laggingFeeds: listLaggingFeeds(before, after),
        });
      }
    }
  }
}

/** True for a fault under which every machine stays healthy and connected. */
function isTolerated(fault: FaultSpec, { clockStep, clockDrift }: Timing): boolean {
  if (fault.kind === "clock-drift") return Math.abs(fault.partsPerMillion) <= clockDrift;
  if (fault.kind === "clock-offset" || fault.kind === "clock-jump")
    return Math.abs(fault.by) <= clockStep;
  return ["duplication", "torn-write", "lost-unsynced-writes"].includes(fault.kind);
}

/** Lists the sets of healthy machines that reach one another and no other machine, largest last. */
function listCores(faults: readonly FaultSpec[], { machines }: RunConditions): Set<string>[] {
  const cuts = faults.filter((fault) => fault.kind === "cut");
  if (!faults.every((fault) => fault.kind === "cut" || "machine" in fault || "zone" in fault))
    return [];
  const sides = new Map<string, Set<string>>();
  const degraded: string[] = [];
  for (const { name: machine, zone } of machines) {
    const own = faults.filter((fault) =>
      "machine" in fault ? fault.machine === machine : "zone" in fault && fault.zone === zone,
    );
    if (own.some((each) => stopsMachine(each) || stoppingKinds.includes(each.kind))) continue;
    if (own.length > 0) degraded.push(machine);
    const side = cuts.map(({ groups }) => findGroupIndex({ machine, zone }, groups));
    // A machine in no group reaches both sides.
    if (side.includes(-1)) return [];
    sides.set(side.join(), (sides.get(side.join()) ?? new Set<string>()).add(machine));
  }
  return [...sides.values()]
    .filter((side) => !degraded.some((machine) => side.has(machine)))
    .sort((one, other) => one.size - other.size);
}

const stoppingKinds = ["pause", "wipe", "zone-outage"];

/**
 * Lists the clients that always send to an endpoint in the core. A client whose requests timed out
 * before the first fault has an overload or too short a timeout, which no failover fixes.
 */
function listClients(
  { world, history }: RunConditions,
  core: ReadonlySet<string>,
  firstFault: number,
) {
  const clients = new Map<string, number>();
  for (const {
    address,
    machine,
    state: { setup },
  } of world.instancesOf(client)) {
    if (core.has(machine) && core.has(world.at(setup.entry)?.machine ?? "") && !setup.routing)
      clients.set(address, setup.settings.timeout);
  }
  for (const attempt of history.operations) {
    const { process, invoked, error } = attempt;
    if (invoked >= firstFault) break;
    if (error === "time-out" && invoked + (clients.get(process) ?? 0) < firstFault)
      clients.delete(process);
  }
  return clients;
}

const listLaggingFeeds = (before: CoreProgress, after: CoreProgress) =>
  [...(before.feeds ?? [])].flatMap(([name, { position, target }]) => {
    const reached = after.feeds?.get(name)?.position ?? target;
    // A new leader resumes from an older position.
    return Math.max(position, reached) < target ? { name, hasAdvanced: reached !== position } : [];
  });
