/** Runs a simulation without checks, to find which machine is the leader at a given time. */

import { findFaultTargets } from "../../../properties/generators/fault-targets.ts";
import { getSystemChecks, type SystemChecks } from "../../../properties/system-checks.ts";
import type { Fault } from "../../../sim/kernel/fault.ts";
import type { AnyRole } from "../../../sim/kernel/role.ts";
import { createSimulation, type Simulation } from "../../../sim/kernel/simulation.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { ms, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import type { toSimulationOptions } from "./simulation-options.ts";

export interface ProbeInput {
  readonly system: System;
  readonly seed: number;
  readonly simulation: ReturnType<typeof toSimulationOptions>;
}

export interface Roles {
  readonly leader: string;
  readonly leaderZone: string;
  /** The other machines that hold the leader's data, running or not, in topology order. */
  readonly followers: readonly string[];
}

const samplingInterval = ms(50);
const firstElectionLimit = seconds(60);

export class RoleProbe {
  private readonly input: ProbeInput;
  private readonly checks: SystemChecks;
  private readonly simulation: Simulation;
  private readonly roleTypes: readonly AnyRole[];
  /** The replication group that is followed: the first one that had a leader. */
  private group: string | undefined;
  private leader: string | undefined;
  /** The machines on which members of the group have run. */
  private readonly members = new Set<string>();
  /** A role threw an error, which the real run reports. */
  private hasFailed = false;
  private faultError: unknown;

  constructor(input: ProbeInput, faults: readonly Fault[]) {
    const { placements, hostable = [] } = input.simulation;
    this.input = input;
    this.checks = getSystemChecks(input.system);
    this.roleTypes = [...new Set([...placements.map(({ role }) => role), ...hostable])];
    this.simulation = createSimulation({
      ...input.simulation,
      seed: input.seed,
      mode: "fast",
      faults: faults.map((fault) => ({
        ...fault,
        begin: (world) => {
          try {
            fault.begin?.(world);
          } catch (error) {
            this.faultError ??= error;
          }
        },
      })),
    });
  }

  /** @throws the error of a fault that could not begin */
  runUntil(end: number): void {
    const { simulation } = this;
    do {
      try {
        simulation.runUntil(Math.min(end, simulation.now + samplingInterval) as SimTime);
      } catch {
        this.hasFailed = true;
      }
      if (this.faultError !== undefined) throw this.faultError;
      if (!this.hasFailed) this.sample();
    } while (simulation.now < end && !this.hasFailed);
  }

  /**
   * Returns the present roles. During an election, the leader is the last one. Before the first
   * election, it is the machine that would win without faults.
   *
   * @throws RangeError if the system never has a leader
   */
  roles(): Roles {
    if (!this.hasFailed) this.sample();
    const { leader, members } = this.leader === undefined ? this.awaitFirstLeader() : this;
    const { machines } = this.input.simulation;
    if (leader === undefined) {
      throw new RangeError(
        `a fault refers to a leader or follower, but ${this.input.system.name} reports none; expected one of ${findFaultTargets(machines, []).servers.join(", ")}`,
      );
    }
    return {
      leader,
      leaderZone: machines.find(({ name }) => name === leader)!.zone,
      followers: machines
        .map(({ name }) => name)
        .filter((name) => name !== leader && members.has(name)),
    };
  }

  private awaitFirstLeader(): RoleProbe {
    const probe = new RoleProbe(this.input, []);
    while (
      probe.leader === undefined &&
      !probe.hasFailed &&
      probe.simulation.now < firstElectionLimit
    ) {
      probe.runUntil(probe.simulation.now + samplingInterval);
    }
    return probe;
  }

  /**
   * Of several serving members, the leader is the one with the highest epoch, or else the first.
   * In a leaderless system, it is therefore the first running node.
   */
  private sample(): void {
    const { member } = this.checks;
    const running = this.roleTypes.flatMap((role) =>
      this.simulation.world.playing(role).flatMap(({ machine, state }) => {
        const status = this.checks.status?.(role, state);
        // An arbiter votes but holds no data, so it is not a follower.
        if (status === undefined || status.holdsNoData) return [];
        return [{ machine, status, group: member?.role === role ? member.group(state) : "" }];
      }),
    );
    this.group ??= running.find(({ status }) => status.state === "serving")?.group;
    let highestEpoch = Number.NEGATIVE_INFINITY;
    for (const { machine, status, group } of running) {
      if (group !== this.group) continue;
      this.members.add(machine);
      const epoch = status.epoch?.number ?? 0;
      if (status.state !== "serving" || epoch <= highestEpoch) continue;
      highestEpoch = epoch;
      this.leader = machine;
    }
  }
}
