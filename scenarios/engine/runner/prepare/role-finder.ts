/**
 * Follows a simulation, to find which machines have a role such as "leader" or "follower" at a
 * given time. A system with many partitions supplies a tracker. For any other system, the finder
 * samples the statuses of the replicas.
 */

import type {
  PartitionTracker,
  ReplicaMachines,
} from "../../../../properties/contracts/fault-target-checks.ts";
import {
  getSystemChecks,
  type SystemChecks,
} from "../../../../properties/contracts/system-checks.ts";
import { findFaultTargets } from "../../../../properties/generators/fault-targets.ts";
import type { Workload } from "../../../../sim/client/workload/workload.ts";
import { FaultError } from "../../../../sim/faults/fault-error.ts";
import type { RoleName } from "../../../../sim/faults/role-names.ts";
import { runActivity } from "../../../../sim/kernel/activity.ts";
import type { Fault } from "../../../../sim/kernel/fault.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import type { AnyRole } from "../../../../sim/kernel/role.ts";
import { createSimulation, type Simulation } from "../../../../sim/kernel/simulation.ts";
import type { SimulationOptions } from "../../../../sim/kernel/simulation-options.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import { type Duration, ms, type SimTime, seconds } from "../../../../sim/kernel/time.ts";
import { formatDuration } from "../../../../sim/parts/text/duration-text.ts";
import { oneOf, suggestNearest } from "../../../../sim/parts/text/nearest.ts";
import type { Topology } from "../../scenario.ts";
import type { toSimulationOptions } from "./simulation-options.ts";

export interface FinderInput {
  readonly system: System;
  readonly seed: number;
  readonly simulation: ReturnType<typeof toSimulationOptions>;
  readonly regions?: Topology["regions"];
  readonly workloads: readonly Workload[];
}

/** The machines or zones that a name in a fault stands for. */
export interface NamedPlaces {
  readonly places: readonly string[];
  /** A singular noun phrase, such as "the leader of GSI by-state" or "every request router". */
  readonly title?: string;
  /** The name is `leader`, but the system has none. */
  readonly isStandIn?: true;
}

interface SampledGroup {
  leader?: string;
  /** The system's word for a leader, such as "primary". A leaderless system has none. */
  leaderNoun?: string | undefined;
  preferredFollower?: string | undefined;
  /** The machines on which members of the group have run. */
  readonly members: Set<string>;
}

const samplingInterval = ms(50);
const firstElectionLimit = seconds(60);

/** Starts a simulation without checks. */
export function startProbe(
  input: FinderInput,
  faults: readonly Fault[],
  replaceFault: SimulationOptions["replaceFault"] = () => undefined,
  maxEvents = Number.POSITIVE_INFINITY,
) {
  const finder = new RoleFinder(input);
  const simulation = createSimulation({
    ...input.simulation,
    seed: input.seed,
    mode: "fast",
    observers: [finder.observer],
    faults,
    replaceFault,
    maxEvents,
  });
  /** @throws FaultError if a role cannot be resolved */
  function runUntil(end: number, isDone: () => boolean): void {
    try {
      runActivity({ phase: "finding fault targets", until: end }, () =>
        finder.follow(simulation, end, isDone),
      );
    } catch (error) {
      // The real run reports any other error.
      if (error instanceof FaultError) throw error;
    }
  }
  return { finder, runUntil, isCutShort: () => simulation.events > maxEvents };
}

export class RoleFinder {
  /** The simulation must have this observer. */
  readonly observer: Observer;
  private readonly input: FinderInput;
  private readonly checks: SystemChecks;
  private simulation!: Simulation;
  private readonly roleTypes: readonly AnyRole[];
  private readonly tracker: PartitionTracker | undefined;
  /** The replication groups of a system without a tracker, in the order of the deployment. */
  private readonly groups = new Map<string, SampledGroup>();
  /** A role threw an error, so its state may be inconsistent. */
  private hasFailed = false;
  private foundAt: SimTime | undefined;

  constructor(input: FinderInput) {
    const { placements, hostable = [] } = input.simulation;
    this.input = input;
    this.checks = getSystemChecks(input.system);
    this.tracker = this.checks.faultTargets?.trackPartitions?.(placements);
    this.roleTypes = [...new Set([...placements.map(({ role }) => role), ...hostable])];
    this.observer = this.tracker?.observer ?? {};
  }

  /** Runs the simulation. The times of the samples do not depend on `end`. */
  follow(simulation: Simulation, end: number, isDone: () => boolean): void {
    this.simulation = simulation;
    do {
      const next = simulation.now - (simulation.now % samplingInterval) + samplingInterval;
      try {
        simulation.runUntil(Math.min(end, next) as SimTime);
      } catch (error) {
        this.hasFailed = true;
        throw error;
      }
      if (simulation.now === next) this.sample();
    } while (simulation.now < end && !isDone());
  }

  /**
   * Returns the machines or zones that have a role now. During an election, the leader is the last
   * one. Before the first election, it is the machine that would win without faults.
   *
   * @param fail throws an error, given the end of its message
   */
  find(role: RoleName, fail: (problem: string) => never): NamedPlaces {
    // A leader that another fault has stopped at this instant is not one of the followers.
    if (!role.kind.startsWith("follower") || this.foundAt !== this.simulation.now) this.sample();
    this.foundAt = this.simulation.now;
    if (role.kind === "index-leader" || role.kind === "index-leaders")
      return this.findIndexLeaders(role.index, role.kind === "index-leaders", fail);
    const key = role.kind === "leader" ? role.key : undefined;
    const { leader, members, leaderNoun, preferredFollower } = this.findGroup(key, fail);
    const { machines } = this.input.simulation;
    const { zone } = machines.find(({ name }) => name === leader)!;
    if (role.kind === "leader-zone") return { places: [zone] };
    if (role.kind === "leader-region") {
      const zones = Object.values(this.input.regions ?? {}).find((each) => each.includes(zone));
      return { places: zones ?? fail(", but the topology has no Regions; expected leader-zone") };
    }
    // With a tracker, a machine hosts many replicas, so its title cannot come from its status.
    const titleIfTracked = (title: string) => (this.tracker === undefined ? {} : { title });
    if (role.kind === "leader") {
      if (key === undefined && leaderNoun === undefined && members.length > 1)
        return { places: [leader], isStandIn: true };
      if (key === undefined) return { places: [leader], ...titleIfTracked("the leader") };
      return { places: [leader], title: `the ${leaderNoun ?? "first replica"} of ${key}` };
    }
    if (role.kind === "follower" && !role.isNumbered && preferredFollower !== undefined)
      return { places: [preferredFollower], title: "the synchronous standby" };
    const listFollowers = (known: readonly string[]) =>
      machines.map(({ name }) => name).filter((name) => name !== leader && known.includes(name));
    let followers = listFollowers(members);
    // A member that has been down since the start has not been sampled.
    if (
      followers.length < (role.kind === "follower" ? role.number : 1) &&
      this.tracker === undefined
    )
      followers = listFollowers([
        ...members,
        ...this.probeWithoutFaults(key).findGroup(key, fail).members,
      ]);
    const chosen =
      role.kind === "follower" ? followers.slice(role.number - 1, role.number) : followers;
    if (chosen.length === 0) fail(`; the number of followers is ${followers.length}`);
    const leads = this.tracker
      ?.listPartitions({ table: this.table })
      .some((each) => each.leader === chosen[0]);
    const title = leads ? "a follower that leads another partition" : "a follower";
    if (role.kind === "follower") return { places: chosen, ...titleIfTracked(title) };
    return { places: chosen };
  }

  /** The table of the workloads, if they all use the same one. */
  private get table(): string | undefined {
    const [table, secondTable] = new Set(this.input.workloads.map(({ table }) => table));
    return secondTable === undefined ? table : undefined;
  }

  private findIndexLeaders(
    name: string | undefined,
    wantsAll: boolean,
    fail: (problem: string) => never,
  ): NamedPlaces {
    const { tracker, table } = this;
    if (this.checks.faultTargets?.colocatesIndexes) {
      const { leader, leaderNoun } = this.findGroup(undefined, fail);
      const subject = leaderNoun === undefined ? "a node" : `the ${leaderNoun}`;
      return { places: [leader], title: `${subject} that also stores the index` };
    }
    const indexes = tracker?.listIndexes(table) ?? [];
    const index = name ?? indexes[0];
    if (tracker === undefined || index === undefined || indexes.length === 0) {
      const time = formatDuration(this.simulation.now as number as Duration);
      return fail(`, but the table has no GSI at ${time}; expected leader, or a table with a GSI`);
    }
    if (!indexes.includes(index))
      fail(`, but the table has no GSI "${index}"; ${suggestNearest(index, indexes)}`);
    const leaders = tracker.listPartitions({ table, index }).map(({ leader }) => leader);
    const places = wantsAll
      ? [...new Set(leaders)].sort((one, other) => (one < other ? -1 : 1))
      : leaders.slice(0, 1);
    return { places, title: `${places.length === 1 ? "the" : "every"} leader of GSI ${index}` };
  }

  private findGroup(
    key: string | undefined,
    fail: (problem: string) => never,
  ): ReplicaMachines & Pick<SampledGroup, "leaderNoun" | "preferredFollower"> {
    const { input, checks, tracker, table } = this;
    const [partition] = tracker?.listPartitions({ table, key }) ?? [];
    if (partition !== undefined) return { ...partition, leaderNoun: "leader" };
    const group = this.findSampledGroup(key) ?? this.probeWithoutFaults(key).findSampledGroup(key);
    const listServers = () => oneOf(findFaultTargets(input.simulation.machines, []).servers);
    if (group?.leader === undefined)
      return fail(`, but ${input.system.name} reports no leader; expected ${listServers()}`);
    const { leader, leaderNoun, members } = group;
    if (key === undefined || leaderNoun !== undefined || members.size === 1)
      return { ...group, leader, members: [...members] };
    const listReplicas = ({ simulation }: RoleFinder) =>
      checks.faultTargets?.listReplicas?.(simulation.world, key) ?? [];
    // Only a running node knows the ring.
    const current = listReplicas(this);
    const replicas = current.length > 0 ? current : listReplicas(this.probeWithoutFaults(key));
    const problem = `, but ${input.system.name} has no leader for a key; expected ${listServers()}`;
    return { leader: replicas[0] ?? fail(problem), members: replicas };
  }

  /** Returns the group that holds the key, or else the first group, if it has had a leader. */
  private findSampledGroup(key: string | undefined): SampledGroup | undefined {
    const [first] = this.groups.keys();
    const name =
      key === undefined || this.groups.size < 2 || this.checks.locateItems === undefined
        ? first
        : this.checks.locateItems(this.simulation.world)?.({ key });
    const group = name === undefined ? undefined : this.groups.get(name);
    return group?.leader === undefined ? undefined : group;
  }

  /** Follows a run without faults until the key's group has a leader. */
  private probeWithoutFaults(key: string | undefined): RoleFinder {
    const { finder, runUntil } = startProbe(this.input, []);
    runUntil(firstElectionLimit, () => finder.findSampledGroup(key) !== undefined);
    return finder;
  }

  /**
   * Of several serving members, the leader is the one with the highest epoch, or else the first.
   * In a leaderless system, it is therefore the first running node.
   */
  private sample(): void {
    if (this.hasFailed || this.tracker !== undefined) return;
    const { member } = this.checks;
    const highestEpochs = new Map<string, number>();
    for (const role of this.roleTypes) {
      for (const { machine, state } of this.simulation.world.instancesOf(role)) {
        const status = this.checks.status?.(role, state);
        // An arbiter votes but holds no data, so it is not a follower.
        if (status === undefined || status.holdsNoData) continue;
        const name = member?.role === role ? member.group(state) : (status.group ?? "");
        const group = this.groups.get(name) ?? { members: new Set() };
        this.groups.set(name, group);
        group.members.add(machine);
        const epoch = status.epoch?.number ?? 0;
        if (status.state !== "serving" || epoch <= (highestEpochs.get(name) ?? -1)) continue;
        highestEpochs.set(name, epoch);
        group.leader = machine;
        group.preferredFollower = status.preferredFollower;
        group.leaderNoun = status.epoch && status.text;
      }
    }
  }
}
