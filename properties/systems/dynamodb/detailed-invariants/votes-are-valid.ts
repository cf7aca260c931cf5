import type { World } from "../../../../sim/kernel/observer.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { AppendAck } from "../../../../sim/parts/consensus/messages.ts";
import { isLeading } from "../../../../sim/parts/consensus/state.ts";
import { type Ballot, formatBallot } from "../../../../sim/parts/replication/ballot.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { DiskRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { ReplicaView } from "../groups/replication-groups.ts";

/** Finds a bad vote when it is sent, without waiting for the rare crash that would make it harmful. */
export const votesAreValid = defineInvariant({
  name: "votes-are-valid",
  label: "votes are valid",
  aspect: "other",
  violation: "a replica sent an invalid promise or acknowledgment",
  statement:
    "A replica sends a promise only after it is on disk, and acknowledges only records that match the leader's log.",
  source: "Lamport 2001, §2.2 and §2.5",
  watches: [replica],
  subscriptions: [
    subscribe(replica, { sends: ["promised", "prepare", "append-ack", "heartbeat-ack"] }),
  ],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    return ({ actor, effects }) => {
      for (const effect of effects) {
        if (effect.kind !== "send") continue;
        const { message, to } = effect;
        if (message.kind === "promised" || message.kind === "prepare") {
          count();
          if (actor.disk.some((record) => storesBallot(record, message.ballot))) continue;
          return `${actor.address} sent "${message.kind}" for ballot ${formatBallot(message.ballot)} before the ballot was on its disk`;
        }
        if (message.kind !== "append-ack" && message.kind !== "heartbeat-ack") continue;
        const problem = checkAcknowledgment(world, actor, to, message, count);
        if (problem !== undefined) return problem;
      }
      return undefined;
    };
  },
});

const storesBallot = (record: DiskRecord, ballot: Ballot): boolean =>
  (record.kind === "promise" && record.ballot >= ballot) ||
  (record.kind === "checkpoint" && record.promised >= ballot);

function checkAcknowledgment(
  world: World,
  { address, state }: ReplicaView,
  to: Address,
  { ballot, upTo }: Omit<AppendAck, "kind">,
  count: () => void,
): string | undefined {
  if (ballot < state.promised) {
    return `${address} acknowledged ballot ${formatBallot(ballot)} after it promised ${formatBallot(state.promised)}`;
  }
  const leader = world.at(to, replica)?.state;
  if (leader === undefined || !isLeading(leader) || leader.promised !== ballot) return undefined;
  for (let lsn = Math.max(state.committed + 1, leader.log.first); lsn <= upTo; lsn += 1) {
    count();
    const [followerRecord, expected] = [recordAt(state.log, lsn), recordAt(leader.log, lsn)];
    if (followerRecord?.request === expected?.request && followerRecord?.key === expected?.key)
      continue;
    return `${address} acknowledged position ${lsn}, where its log differs from that of the leader ${to}`;
  }
  return undefined;
}
