/** Resolves the targets of a fault, into actions on machines and links that drop packets. */

import { otherZonesNames, parseRoleName } from "../../sim/faults/role-names.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";

export interface Machine {
  /** As in the model. */
  readonly name: string;
  readonly zone: string;
  readonly kind: "database" | "etcd" | "client";
}

export interface FaultPlan {
  readonly action?: "kill" | "crash" | "pause" | "restart" | "step-down";
  readonly targets: readonly string[];
  /** Each receiver drops this share of its senders' packets. */
  readonly drops: readonly { receiver: string; senders: readonly string[]; share: number }[];
}

/** @param servers the database servers: the primary, and then a synchronous standby if there is one */
export function planFault(
  fault: FaultSpec,
  machines: readonly Machine[],
  servers: readonly string[],
  reject: (problem: string) => never,
): FaultPlan {
  const all = machines.map(({ name }) => name);
  const select = (test: (machine: Machine) => boolean) =>
    machines.filter(test).map(({ name }) => name);
  const findMachines = (place: string): readonly string[] => {
    const role = parseRoleName(place);
    if (role?.kind === "leader") return servers.slice(0, 1);
    if (role?.kind === "followers") return servers.slice(1);
    if (role?.kind === "follower") {
      const standbys = role.isNumbered ? servers.slice(1).sort() : servers.slice(1);
      return standbys.slice(role.number - 1, role.number);
    }
    if (place === "lock-servers") return select(({ kind }) => kind === "etcd");
    return select(({ name }) => name === place || name === `${place}-1`);
  };
  const findZone = (place: string): readonly string[] => {
    const isLeaderZone = place === "leader-zone";
    const zone = isLeaderZone ? machines.find(({ name }) => name === servers[0])?.zone : place;
    return select((machine) => machine.zone === zone);
  };
  /** A machine that one group names is in no other group's zone. */
  const resolve = (groups: readonly (readonly string[])[]): (readonly string[])[] => {
    const places = groups.flat().filter((place) => !otherZonesNames.includes(place));
    const unknown = places.find(
      (place) => findMachines(place).length + findZone(place).length === 0,
    );
    if (unknown !== undefined) reject(`"${unknown}" is not among ${all.join(", ")}`);
    const [named, inZones] = [places.flatMap(findMachines), places.flatMap(findZone)];
    const others = all.filter((name) => !inZones.includes(name));
    return groups.map((group) => {
      const zones = group.flatMap((it) => (otherZonesNames.includes(it) ? others : findZone(it)));
      return [...group.flatMap(findMachines), ...zones.filter((name) => !named.includes(name))];
    });
  };
  const block = (senders: readonly string[], receivers: readonly string[], share = 1) =>
    receivers.map((receiver) => ({ receiver, senders, share }));
  const partition = (groups: readonly (readonly string[])[]) =>
    groups.flatMap((group) => block(groups.filter((other) => other !== group).flat(), group));
  const act = (action: NonNullable<FaultPlan["action"]>, place: string): FaultPlan => {
    const targets = resolve([[place]])[0]!;
    if (select(({ kind }) => kind === "client").some((name) => targets.includes(name)))
      reject("the client cannot be stopped");
    // The partition keeps the kernel from resetting the dead processes' connections.
    const others = all.filter((name) => !targets.includes(name));
    return { action, targets, drops: action === "crash" ? partition([targets, others]) : [] };
  };
  switch (fault.kind) {
    case "kill":
    case "crash":
    case "pause":
    case "restart":
    case "step-down":
      return act(fault.kind, fault.machine);
    case "zone-outage":
      return act("crash", fault.zone);
    case "cut":
      return { targets: [], drops: partition(resolve(fault.groups)) };
    case "one-way-cut": {
      const [senders, receivers] = resolve([fault.senders, fault.receivers]);
      return { targets: [], drops: block(senders!, receivers!) };
    }
    case "packet-loss": {
      if (fault.message !== undefined) reject("a firewall cannot select a kind of message");
      const { between, share } = fault;
      if (between === undefined) return { targets: [], drops: block(all, all, share) };
      const [one, other] = between.map((side) => resolve([side])[0]!);
      const drops = all.flatMap((name) => {
        const senders = [
          ...(one!.includes(name) ? other! : []),
          ...(other!.includes(name) ? one! : []),
        ];
        return senders.length === 0 ? [] : block([...new Set(senders)], [name], share);
      });
      return { targets: [], drops };
    }
    default:
      return reject(
        "use kill, crash, outage, pause, restart, step-down, a partition or packet-loss",
      );
  }
}
