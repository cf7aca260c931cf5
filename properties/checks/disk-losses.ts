/**
 * Detects restarts that lost flushed records, because the disk was wiped or had falsely reported a
 * flush. It works only for roles that never delete records from disk.
 */

import type { Address } from "../../sim/kernel/role.ts";
import type { RoleStep } from "../contracts/property.ts";

export class DiskLosses {
  private readonly flushed = new Map<Address, number>();
  private readonly losses: Address[] = [];

  get count(): number {
    return this.losses.length;
  }

  /** Makes an empty disk count as a loss even at the machine's first start. */
  notePreloaded(address: Address): void {
    this.flushed.set(address, 1);
  }

  countFlushed(address: Address): number {
    return this.flushed.get(address) ?? 0;
  }

  /**
   * Call with every step. Returns true if this step is a restart that lost records. A step without
   * an event is a start or restart.
   */
  observe({ event, actor }: RoleStep<unknown, unknown, unknown>): boolean {
    if (event !== undefined && event.kind !== "persisted") return false;
    const flushed = this.countFlushed(actor.address);
    this.flushed.set(actor.address, event === undefined ? actor.disk.length : flushed + 1);
    const isLoss = event === undefined && actor.disk.length < flushed;
    if (isLoss) this.losses.push(actor.address);
    return isLoss;
  }

  /** The number of distinct machines that lost records since `count` had the given value. */
  countMachinesSince(count: number): number {
    return count === this.losses.length ? 0 : new Set(this.losses.slice(count)).size;
  }
}
