import type { Address } from "../../../sim/kernel/role.ts";
import type { MongoMessage, MongoRecord } from "../../../sim/systems/mongodb/messages.ts";
import type { MemberState } from "../../../sim/systems/mongodb/state.ts";
import { listDurableRecords } from "../../checks/durable-records.ts";
import type { RoleStep } from "../../contracts/property.ts";
import { toOpTime } from "./entry-times.ts";
import type { OplogTree } from "./oplog-tree.ts";

/** One step of a member: the event that it handled, its effects, and the member itself. */
export type MemberStep = RoleStep<MemberState, MongoMessage, MongoRecord>;

/**
 * Tracks which members have received an entry and which have journaled it, regardless of what they report.
 * A member that loses the entry later still counts, because its acknowledgment may be in flight.
 */
export class ReplicationProgress {
  /** By member: the last entry of each oplog branch that it has had. */
  private readonly ends = {
    memory: new Map<Address, number[]>(),
    journal: new Map<Address, number[]>(),
  };

  record(step: MemberStep, tree: OplogTree): void {
    const { address, state } = step.actor;
    extend(this.ends.memory, address, state.last, tree);
    for (const record of listDurableRecords(step)) {
      if (record.kind === "checkpoint") extend(this.ends.journal, address, record.data.at, tree);
      if (record.kind !== "checkpoint" && record.kind !== "entries") continue;
      const last = record.entries.at(-1);
      if (last !== undefined) extend(this.ends.journal, address, toOpTime(last), tree);
    }
  }

  /** The members of this member's replica set that have had the entry. */
  findHolders(
    where: "memory" | "journal",
    time: number,
    { setup }: Readonly<MemberState>,
    tree: OplogTree,
  ): readonly Address[] {
    return setup.members
      .map(({ address }) => address)
      .filter((address) => this.ends[where].get(address)?.some((end) => tree.contains(end, time)));
  }
}

function extend(all: Map<Address, number[]>, member: Address, last: number, tree: OplogTree): void {
  const ends = all.get(member);
  if (ends === undefined) all.set(member, [last]);
  else if (tree.contains(last, ends.at(-1)!)) ends[ends.length - 1] = last;
  else ends.push(last);
}
