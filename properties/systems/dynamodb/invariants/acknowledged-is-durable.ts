import type { Effect } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { DiskRecord, LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { GroupDisks } from "../groups/group-disks.ts";
import { getGroupName } from "../groups/replica-filters.ts";
import { formatRequestLabel } from "../request-label.ts";

/** Checks replicas in every role, because a leader can respond and step down in the same step. */
export const acknowledgedIsDurable = defineInvariant({
  name: "acknowledged-is-durable",
  label: "acknowledged writes are durable",
  aspect: "other",
  violation: "writes acknowledged before they were durable",
  statement:
    "When a write is acknowledged to the client, a majority of its replication group has the log record on disk. In a fleet, those disks are in at least two zones (two Regions with multi-Region strong consistency).",
  source: "ATC '22, §3: acknowledged once a quorum of peers persists the log record",
  watches: [replica],
  subscriptions: [
    subscribe(replica, { events: ["persisted"], sends: ["done"], changes: ["members"] }),
  ],
  groupBy: getGroupName,
  createCheck({ count }) {
    const disks = new GroupDisks();
    const trackEarlierQuorum = createEarlierQuorumTracker(disks);
    return (step) => {
      const { address, state } = step.actor;
      disks.observe(step);
      const durableUpTo = trackEarlierQuorum(address, state);
      for (const effect of step.effects) {
        const record = findAcknowledgedRecord(effect, state);
        if (record === undefined) continue;
        count();
        if (record.lsn <= durableUpTo) continue;
        const gap = disks.describeDurabilityGap(state, record);
        if (gap !== undefined)
          return `${address} acknowledged ${formatRequestLabel(record.request)} at position ${record.lsn} ${gap}`;
      }
      return undefined;
    };
  },
});

/**
 * A response can wait after its commit, for example for a synchronous GSI, and the group can grow
 * meanwhile. The tracker returns the position that the replica had committed before its members
 * changed, provided that a majority of the earlier members had it on disk.
 */
function createEarlierQuorumTracker(disks: GroupDisks) {
  const replicas = new Map<string, { members: ReplicaState["members"]; durableUpTo: number }>();
  return (address: string, { members, setup, log, committed }: Readonly<ReplicaState>): number => {
    const known = replicas.get(address);
    if (known === undefined) replicas.set(address, { members, durableUpTo: 0 });
    else if (known.members !== members) {
      const record = recordAt(log, committed);
      const earlier = { members: known.members, setup };
      if (record !== undefined && disks.describeDurabilityGap(earlier, record) === undefined)
        known.durableUpTo = committed;
      known.members = members;
    }
    return known?.durableUpTo ?? 0;
  };
}

/** Returns the record of the write that this effect acknowledges, if any. */
function findAcknowledgedRecord(
  effect: Effect<DynamoMessage, DiskRecord>,
  { log }: Readonly<ReplicaState>,
): LogRecord | undefined {
  if (effect.kind !== "send" || effect.message.kind !== "done") return undefined;
  const { request, version = 0, parts } = effect.message;
  // A single-partition transaction reports one version for each item.
  const record = recordAt(
    log,
    parts?.reduce((last, part) => Math.max(last, part.version ?? 0), 0) ?? version,
  );
  // Ignore a read response, whose version points to the record of another request.
  return record?.request === request ? record : undefined;
}
