import { InvariantViolation } from "./assert.ts";
import type { Network } from "./hardware/network.ts";
import { due } from "./pending-events.ts";
import type { Address, AnyRole, Hosting } from "./role.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { RoleRegistry } from "./role-registry.ts";
import type { Run } from "./run.ts";
import { asSetup } from "./topology.ts";
import { noIndex, traced } from "./trace/trace.ts";

/** Roles that create others on their own machine, and end them. */
export class Hosts {
  /** Who has asked for its own end, which comes when all else that it asked for is done. */
  leaving: RoleInstance | undefined;
  private readonly run: Run;
  private readonly registry: RoleRegistry;
  private readonly network: Network;
  private readonly kinds: ReadonlyMap<string, AnyRole>;

  constructor(run: Run, registry: RoleRegistry, network: Network, hostable: readonly AnyRole[]) {
    this.run = run;
    this.registry = registry;
    this.network = network;
    this.kinds = new Map(hostable.map((role) => [role.name, role]));
  }

  host(by: RoleInstance, { address, role: name, setup, disk }: Required<Hosting>): void {
    const { pending, now, current } = this.run;
    const role = this.kinds.get(name);
    if (role === undefined) {
      const known = this.kinds.size === 0 ? "none" : [...this.kinds.keys()].join(", ");
      throw new InvariantViolation(
        `${by.address} hosts a role "${name}", expected one of the hostable ones: ${known}`,
      );
    }
    const there = this.registry.find(address);
    if (there !== undefined) {
      // A role that replays its log after a crash asks again for what it has.
      if (there.machine === by.machine && there.role === role) return;
      throw new InvariantViolation(`${by.address} hosts "${address}", where a role is already`);
    }
    const instance = this.registry.host({ address, role, setup: asSetup(setup), disk }, by.machine);
    this.network.reconnect(instance);
    const slot = pending.add(now, due.hosted, instance.index, current);
    pending.epoch[slot] = instance.epoch;
  }

  unhost(by: RoleInstance, address: Address): void {
    const instance = this.registry.find(address);
    if (instance === undefined || instance.machine !== by.machine) {
      const actual =
        instance === undefined ? "no role is" : `a role of ${instance.machine.name} is`;
      throw new InvariantViolation(
        `${by.address} ends "${address}", where ${actual}, expected one of ${by.machine.name}`,
      );
    }
    if (instance === by) this.leaving = instance;
    else this.end(instance);
  }

  /** Ends whoever has asked for its own end. */
  letLeave(): void {
    const instance = this.leaving!;
    this.leaving = undefined;
    this.end(instance);
  }

  private end(instance: RoleInstance): void {
    const { recorder, now, current } = this.run;
    const label = recorder.labels.of(instance.role.name);
    recorder.record(now, traced.unhost, instance.index, noIndex, label, current);
    this.registry.unhost(instance);
  }
}
