import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { isOnDisk } from "../groups/group-disks.ts";

/**
 * Checks each follower on its own, because the other replicas hide a lost record unless one of them
 * fails too. It covers restarts, snapshots and recovery from the loss of a disk.
 */
export const acknowledgedRecordsAreKept = defineInvariant({
  name: "acknowledged-records-are-kept",
  label: "followers keep acknowledged records",
  aspect: "other",
  violation: "a follower lacked a record that it had acknowledged",
  statement:
    "A follower acknowledges only records that are on its disk, and keeps them while it follows the same ballot.",
  source: "Lamport 2001, §2.2; Liskov and Cowling 2012, §4.3",
  watches: [replica],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const acknowledged = new Map<string, { readonly ballot: number; readonly upTo: number }>();
    return ({ actor, effects }) => {
      const { address, state, disk } = actor;
      // A joining replica is a new member, even at the address of a former one.
      if (state.role === "joining") acknowledged.delete(address);
      for (const effect of effects) {
        if (effect.kind !== "send") continue;
        const { message } = effect;
        if (message.kind !== "append-ack" && message.kind !== "heartbeat-ack") continue;
        const record = recordAt(state.log, message.upTo);
        const last = acknowledged.get(address);
        if (
          record?.ballot !== message.ballot ||
          (last?.ballot === message.ballot && last.upTo >= message.upTo)
        )
          continue;
        count();
        acknowledged.set(address, message);
        if (!isOnDisk(disk, record))
          return `${address} acknowledged position ${message.upTo} before it was on its disk`;
      }
      const last = acknowledged.get(address);
      if (
        state.role === "recovering" ||
        last?.ballot !== state.promised ||
        state.log.last >= last.upTo
      )
        return undefined;
      return `${address} had acknowledged position ${last.upTo}, but its log now ends at position ${state.log.last}`;
    };
  },
});
