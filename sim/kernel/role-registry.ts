import { InvariantViolation } from "./assert.ts";
import type { Machine } from "./hardware/machine.ts";
import type { Address } from "./role.ts";
import { RoleInstance, type RoleInstanceSpec } from "./role-instance.ts";
import type { Run } from "./run.ts";
import type { Placement } from "./topology.ts";
import { noIndex } from "./trace/trace.ts";

/**
 * Maps addresses to role instances. A lazy role is instantiated only when a message is first sent
 * to it; until then, only its placement is stored.
 */
export class RoleRegistry {
  /**
   * Instances by index. An entry is undefined if a message was sent to the address before any role
   * had it.
   */
  readonly instances: (RoleInstance | undefined)[] = [];
  readonly machines: ReadonlyMap<string, Machine>;
  /** The number of roles that have been unhosted since the last call of `retain`. */
  unhostedCount = 0;
  private readonly run: Run;
  /**
   * Maps each address to its index. Unhosting removes no entry, because a trace identifies an
   * address by its index for the whole run.
   */
  private readonly indices = new Map<Address, number>();
  /** The placements of lazy roles that have not been instantiated yet. */
  private readonly waiting = new Map<Address, Placement>();

  constructor(run: Run, machines: ReadonlyMap<string, Machine>, placements: readonly Placement[]) {
    this.run = run;
    this.machines = machines;
    for (const placement of placements) {
      if (placement.lazy) this.waiting.set(placement.address, placement);
      else this.put(placement, machines.get(placement.machine)!);
    }
  }

  /** Returns the most recent instance at this address, without instantiating a lazy role. */
  at(address: Address): RoleInstance | undefined {
    const index = this.indices.get(address);
    return index === undefined ? undefined : this.instances[index];
  }

  /**
   * Returns the role at this address, instantiating it if it is lazy. Returns undefined if there is
   * none or it was unhosted.
   */
  find(address: Address): RoleInstance | undefined {
    const placement = this.waiting.get(address);
    if (placement === undefined) {
      const instance = this.at(address);
      return instance?.present ? instance : undefined;
    }
    this.waiting.delete(address);
    const machine = this.machines.get(placement.machine)!;
    return this.put(machine.wiped ? { ...placement, disk: [] } : placement, machine);
  }

  /** Creates a role on a running machine. The address must be free. */
  host(spec: RoleInstanceSpec, machine: Machine): RoleInstance {
    return this.put(spec, machine, machine.crashes);
  }

  /** Removes the instance and frees its address. */
  unhost(instance: RoleInstance): void {
    const { instances } = instance.machine;
    instance.stop(this.run);
    instance.log.clearFalseFlushes(false);
    instance.epoch++;
    instance.present = false;
    instances.splice(instances.indexOf(instance), 1);
    this.run.generation++;
    this.unhostedCount++;
  }

  /** Keeps only these instances and their addresses, and renumbers them. */
  retain(isKept: (instance: RoleInstance) => boolean): void {
    this.indices.clear();
    this.run.recorder.roles.length = 0;
    this.unhostedCount = 0;
    for (const instance of this.instances.splice(0)) {
      if (instance === undefined || !isKept(instance)) continue;
      instance.index = this.indexOf(instance.address);
      this.instances[instance.index] = instance;
    }
  }

  /** Returns the index that identifies an address in the trace, allocating one if needed. */
  indexOf(address: Address): number {
    const known = this.indices.get(address);
    if (known !== undefined) return known;
    const { roles } = this.run.recorder;
    if (roles.length >= noIndex) {
      throw new InvariantViolation(
        `cannot add address "${address}": a run supports at most ${noIndex} addresses`,
      );
    }
    this.indices.set(address, roles.length);
    this.instances.push(undefined);
    return roles.push(address) - 1;
  }

  private put(spec: RoleInstanceSpec, machine: Machine, crashesBefore = 0): RoleInstance {
    const index = this.indexOf(spec.address);
    const instance = new RoleInstance(
      index,
      spec,
      machine,
      this.run,
      crashesBefore,
      this.instances[index],
    );
    this.instances[index] = instance;
    machine.instances.push(instance);
    return instance;
  }
}
