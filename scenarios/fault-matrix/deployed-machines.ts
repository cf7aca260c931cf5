/** Finds out what each machine of a healthy deployment does. */

import { getSystemChecks } from "../../properties/contracts/system-checks.ts";
import { toDisplayName } from "../../properties/results/display-names.ts";
import { runActivity } from "../../sim/kernel/activity.ts";
import { createSimulation } from "../../sim/kernel/simulation.ts";
import { at, type Duration } from "../../sim/kernel/time.ts";
import type { Assembled } from "../engine/runner/prepare/assemble.ts";
import { toSimulationOptions } from "../engine/runner/prepare/simulation-options.ts";

export interface DeployedMachine {
  readonly name: string;
  readonly zone: string;
  readonly role: string | undefined;
  /** Machines of the same type are assumed to be interchangeable. */
  readonly type: string;
  /** The replication groups in which it has a replica or a vote. */
  readonly groups: readonly string[];
  readonly hasData: boolean;
  readonly isGateway: boolean;
}

/** Of the machines of one type, the busiest comes first. A driver is part of its client. */
export function listDeployedMachines(assembled: Assembled, time: Duration): DeployedMachine[] {
  const { system, deployment, regions = {} } = assembled;
  const { placements, voters, entry, hostable = [] } = deployment;
  const { status, member, faultTargets } = getSystemChecks(system);
  const steps = new Map<string, number>();
  const simulation = createSimulation({
    ...toSimulationOptions(assembled),
    seed: 1,
    mode: "fast",
    observers: [
      {
        onStep: ({ actor: { machine } }) => void steps.set(machine, (steps.get(machine) ?? 0) + 1),
      },
    ],
  });
  runActivity({ phase: "finding fault targets", until: time }, () => simulation.runUntil(at(time)));
  const instances = [...new Set([...placements.map(({ role }) => role), ...hostable])].flatMap(
    (role) =>
      simulation.world.instancesOf(role).map(({ machine, address, state }) => {
        const own = status?.(role, state);
        const group = own && (member?.role === role ? member.group(state) : (own.group ?? ""));
        const isLeader = own?.state === "serving" && own.epoch !== undefined;
        return { machine, address, state, name: role.name, status: own, group, isLeader };
      }),
  );
  const machines = deployment.machines
    .filter(({ name }) => !/^(clients|driver)-/.test(name))
    .map(({ name, zone }) => {
      const own = instances.filter(({ machine }) => machine === name);
      const groups = [
        ...new Set([
          ...own.flatMap(({ group }) => group ?? []),
          ...(voters?.includes(name) ? [""] : []),
        ]),
      ];
      const replicas = own.filter((each) => each.status && !each.status.holdsNoData);
      const region = Object.keys(regions).find((each) => regions[each]!.includes(zone));
      const duties = new Set(
        own.map(
          (it) =>
            `${it.name} ${it.isLeader} ${(it.group ?? it.address.replace(name, "")).replace(/\d+$/, "")}`,
        ),
      );
      // The members of a single group can differ in their priorities.
      const place = groups.length === 0 ? region : voters ? name : zone;
      return {
        name: toDisplayName(name, regions),
        zone: toDisplayName(zone, regions),
        role:
          [
            ...new Set(
              own.flatMap(({ isLeader, state }) =>
                isLeader ? (faultTargets?.nameLeader?.(state) ?? "leader") : [],
              ),
            ),
          ].join(", ") || undefined,
        type: [place, ...[...duties].sort((one, other) => (one < other ? -1 : 1))].join(),
        groups,
        hasData: replicas.length > 0,
        isGateway:
          groups.length === 0 && own.some(({ address }) => Object.values(entry).includes(address)),
        steps: steps.get(name) ?? 0,
      };
    });
  const types = machines.map(({ type }) => type);
  return machines.sort(
    (one, other) => types.indexOf(one.type) - types.indexOf(other.type) || other.steps - one.steps,
  );
}
