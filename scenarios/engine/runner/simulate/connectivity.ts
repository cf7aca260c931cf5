/** Derives from the active faults which machines can exchange messages. */

import type { Connectivity } from "../../../../properties/contracts/guarantee.ts";
import { findGroupIndex, isInPlaces, isOnLinks } from "../../../../sim/faults/link.ts";
import { type FaultSpec, stopsMachine } from "../../../../sim/faults/schedule.ts";
import type { Endpoint } from "../../../../sim/kernel/fault.ts";
import type { MachineSpec } from "../../../../sim/kernel/topology.ts";

const stoppingKinds = ["pause", "wipe", "zone-outage"];

/**
 * Returns the links and the cores, largest last. A core is a maximal set of healthy machines in which
 * every pair is connected. A degraded link or neighbor rules it out, because it can pass every
 * failure detector and still be too slow to serve.
 */
export function findCores(faults: readonly FaultSpec[], machines: readonly MachineSpec[]) {
  const running = new Map<string, Endpoint>();
  const degraded: string[] = [];
  for (const { name: machine, zone } of machines) {
    const own = faults.filter((fault) =>
      "machine" in fault ? fault.machine === machine : "zone" in fault && fault.zone === zone,
    );
    if (own.some((each) => stopsMachine(each) || stoppingKinds.includes(each.kind))) continue;
    running.set(machine, { machine, zone });
    if (own.length > 0) degraded.push(machine);
  }
  const blockers = faults.filter((it) => !("machine" in it || "zone" in it)).map(toBlocker);
  const delivers = (sender: string, receiver: string) => {
    const [from, to] = [running.get(sender), running.get(receiver)];
    return !!from && !!to && (from === to || !blockers.some((blocks) => blocks?.(from, to)));
  };
  const links: Connectivity = {
    delivers,
    connects: (one, other) => delivers(one, other) && delivers(other, one),
  };
  const cliques = blockers.includes(undefined) ? [] : listCliques([...running.keys()], links);
  const cores = cliques
    .filter((core) => !degraded.some((other) => core.some((each) => delivers(other, each))))
    .sort((one, other) => one.length - other.length)
    .map((core) => new Set(core));
  return { links, cores };
}

/** Returns a test for the links that the fault blocks, or undefined if it only degrades links. */
function toBlocker(fault: FaultSpec): ((from: Endpoint, to: Endpoint) => boolean) | undefined {
  if (fault.kind === "one-way-cut")
    return (from, to) => isInPlaces(from, fault.senders) && isInPlaces(to, fault.receivers);
  if (fault.kind === "cut" || fault.kind === "bridge") {
    // Like a machine in no group, the bridge in group 0 reaches all sides.
    const groups = fault.kind === "cut" ? [[], ...fault.groups] : [[fault.bridge], ...fault.sides];
    return (from, to) => {
      const [one, other] = [findGroupIndex(from, groups), findGroupIndex(to, groups)];
      return one > 0 && other > 0 && one !== other;
    };
  }
  const isTotal = fault.kind === "clog" || (fault.kind === "packet-loss" && fault.share === 1);
  return isTotal && fault.message === undefined
    ? (from, to) => isOnLinks(fault.between, from, to)
    : undefined;
}

/** A graph can have exponentially many maximal cliques, so only the largest are kept. */
const maxCliques = 64;

function listCliques(machines: string[], { connects }: Connectivity): string[][] {
  let cliques = [machines];
  for (const machine of machines) {
    const split = cliques.flatMap((all) => {
      const peers = all.includes(machine) ? all.filter((it) => connects(machine, it)) : all;
      return peers.length === all.length ? [all] : [peers, all.filter((it) => it !== machine)];
    });
    if (split.length === cliques.length) continue;
    const sets = split.sort((one, other) => other.length - one.length).map((it) => new Set(it));
    cliques = split
      .filter((all, index) => sets.findIndex((set) => all.every((it) => set.has(it))) === index)
      .slice(0, maxCliques);
  }
  return cliques;
}
