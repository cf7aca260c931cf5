/** Follows the roles of real servers, so that a fault on `primary` or `standby` hits the right one. */

import { parseRoleName } from "../../sim/faults/role-names.ts";
import { describeFault, type FaultSpec } from "../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { type Cluster, type PrimaryAccess, roleTimeoutMs } from "./cluster.ts";

type TrackedCluster = Pick<Cluster, "servers"> & Pick<PrimaryAccess, "findRoles">;

export class RoleTracker {
  private readonly cluster: TrackedCluster;
  private roles: readonly string[];
  /** Servers that may have become the primary since one was last found. */
  private possiblePrimaries: readonly string[] = [];

  constructor(cluster: TrackedCluster, roles: readonly string[]) {
    this.cluster = cluster;
    this.roles = roles;
  }

  /**
   * As in the model, the last primary keeps its role until it has a successor.
   *
   * @throws if the fault names a role that another server may hold
   */
  async findRoles(fault: FaultSpec): Promise<readonly string[]> {
    const { roles, possiblePrimaries, possibleStandbys = [] } = await this.cluster.findRoles();
    this.roles = [...new Set([...roles, ...this.roles])];
    const successors = possiblePrimaries.filter(
      (name) => name !== this.roles[0] && this.isRunning(name),
    );
    this.possiblePrimaries = roles.length > 0 ? [] : [...this.possiblePrimaries, ...successors];
    const named = listFaultTargets(fault).flatMap((target) => parseRoleName(target) ?? []);
    const namesStandby = named.some((role) => role.kind === "follower" && !role.isNumbered);
    const unknown = new Set([...this.possiblePrimaries, ...(namesStandby ? possibleStandbys : [])]);
    if (named.length === 0 || unknown.size === 0) return this.roles;
    throw new Error(
      `${describeFault(fault)} could hit the wrong server: the role of ` +
        `${[...unknown].join(" and ")} was not confirmed within the timeout of ${roleTimeoutMs} ms. ` +
        "Use a less busy machine, or name the server if another fault hides it from the client.",
    );
  }

  private isRunning(name: string): boolean {
    const { host, program } = this.cluster.servers.find(({ host }) => host.name === name)!;
    return host.listProcesses(program).some(({ isStopped }) => !isStopped);
  }
}
