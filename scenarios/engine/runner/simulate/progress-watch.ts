/** Finds the long periods of unchanged faults, and records what the system promises in each. */

import { allowForDiskBacklog } from "../../../../properties/checks/exemptions/disk-backlog.ts";
import { boundSlowFlushes } from "../../../../properties/checks/exemptions/disk-exemptions.ts";
import {
  type Connectivity,
  type CoreProgress,
  dropLaterFaults,
  getHealingTime,
  type RunConditions,
} from "../../../../properties/contracts/guarantee.ts";
import {
  getSystemChecks,
  getSystemTiming,
} from "../../../../properties/contracts/system-checks.ts";
import type { Timing } from "../../../../properties/contracts/timing.ts";
import { getDrainTime } from "../../../../properties/facts/machine-load.ts";
import { client } from "../../../../sim/client/client.ts";
import type { FaultPeriod, Operation } from "../../../../sim/client/history.ts";
import { type FaultSpec, getFaultEnd } from "../../../../sim/faults/schedule.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { SimTime } from "../../../../sim/kernel/time.ts";
import { lengthText } from "../../../../sim/parts/text/number-text.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { findCores } from "./connectivity.ts";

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
  progress.reason = `no crash, pause or network partition lasted for ${lengthText(minLength)} undisturbed by other faults`;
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

    // A promise can depend on the leader, so the inspections before and after a write must make it.
    const times = [Math.min(healedAt + recovery, until - recovery), until - recovery, until - 1];
    yield times[0] as SimTime;
    const { cores, links } = findCores(listFaults().filter(isActive), describeRun().machines);
    const inspections: (CoreProgress | string)[][] = [];
    for (const time of times) {
      yield time as SimTime;
      const run = dropLaterFaults(describeRun(), time);
      inspections.push(cores.map((core) => inspectCore(run, core, links)));
    }
    const run = describeRun();
    const dueAt = Math.max(allowForDiskBacklog(run, healedAt), getDrainTime(run.world)) + recovery;
    for (const [position, core] of cores.entries()) {
      const [first, before, after] = inspections.map((each) => each[position]);
      if (typeof after === "string") progress.reason = after;
      else if (typeof before === "string") progress.reason = before;
      else {
        const clients = listClients(run, { core, links, healedAt, ...after }, edges[0]!);
        progress.periods.push({
          from,
          dueAt,
          until,
          failover,
          recovery,
          findPartition(write) {
            const earlier = write.invoked < until - recovery ? [first, before] : [before];
            return write.invoked >= (clients.get(write.process) ?? until) &&
              earlier.every((it) => typeof it === "object" && it.findPartition(write) !== undefined)
              ? after!.findPartition(write)
              : undefined;
          },
          laggingFeeds: listLaggingFeeds(before!, after!),
        });
      }
    }
  }
}

/** True for a fault under which every machine stays healthy and connected. */
function isTolerated(fault: FaultSpec, { clockStep, clockDrift }: Timing): boolean {
  if (fault.disabled) return true;
  if (fault.kind === "clock-drift") return Math.abs(fault.partsPerMillion) <= clockDrift;
  if (fault.kind === "clock-offset" || fault.kind === "clock-jump")
    return Math.abs(fault.by) <= clockStep;
  return ["duplication", "torn-write", "lost-unsynced-writes"].includes(fault.kind);
}

interface CoreRoutes extends Pick<CoreProgress, "hasRoute"> {
  readonly core: ReadonlySet<string>;
  readonly links: Connectivity;
  readonly healedAt: number;
}

/**
 * Maps each client with a route in the core to the time by which it must have found that route. A
 * client whose requests timed out before the first fault has an overload or too short a timeout,
 * which no failover fixes.
 */
function listClients(
  { world, history: { operations } }: RunConditions,
  { core, links, healedAt, hasRoute }: CoreRoutes,
  firstFault: number,
) {
  const attempts = new Map<string, Operation[]>();
  for (const each of operations) {
    if (!attempts.has(each.process)) attempts.set(each.process, []);
    attempts.get(each.process)!.push(each);
  }
  const locate = (entry: Address) => world.at(entry)?.machine ?? "";
  const clients = new Map<string, number>();
  for (const { address, machine, state } of world.instancesOf(client)) {
    const { entry, entryFailover, routing, settings } = state.setup;
    const own = attempts.get(address) ?? [];
    const isOverloaded = own.some(
      ({ error, invoked }) => error === "time-out" && invoked + settings.timeout < firstFault,
    );
    if (!core.has(machine) || routing || isOverloaded) continue;
    const isReachable = (each: Address) => links.connects(machine, locate(each));
    const { healthCheck, alternatives } = entryFailover ?? {};
    const entries = [
      entry,
      ...((!isReachable(entry) && healthCheck && alternatives?.[entry]) || []),
    ];
    const reachable = entries.filter(isReachable);
    const isRouted = (each: Address) => core.has(locate(each)) && hasRoute?.(each) !== false;
    if (reachable.length === 0 || !reachable.every(isRouted)) continue;
    // Only its own requests show a client that an entry point is silent.
    let routedAt = healedAt;
    for (let silent = entries.length - reachable.length; silent > 0; silent -= 1) {
      const sentAt = own.find((it) => it.invoked >= routedAt)?.invoked ?? routedAt;
      const detectedAt = sentAt + healthCheck!.after;
      const open = own.filter(
        ({ invoked, completed = Infinity }) => invoked <= detectedAt && detectedAt < completed,
      );
      // If the silent entry point holds every connection, only a timeout frees one.
      const isPoolFull = settings.maxConnections > 0 && open.length >= settings.maxConnections;
      routedAt = isPoolFull ? Math.max(detectedAt, sentAt + settings.timeout) : detectedAt;
    }
    clients.set(address, routedAt);
  }
  return clients;
}

const listLaggingFeeds = (before: CoreProgress, after: CoreProgress) =>
  [...(before.feeds ?? [])].flatMap(([name, { position, target }]) => {
    const reached = after.feeds?.get(name)?.position ?? target;
    // A new leader resumes from an older position.
    return Math.max(position, reached) < target ? { name, hasAdvanced: reached !== position } : [];
  });
