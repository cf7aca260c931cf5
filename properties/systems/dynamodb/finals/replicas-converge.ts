import {
  hasSameEntries,
  listSortedEntries,
} from "../../../../sim/parts/collections/ordered-map.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { Item } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import {
  listReplicationGroups,
  type ReplicationGroup,
  type ReplicaView,
} from "../groups/replication-groups.ts";
import { formatRequestLabel } from "../request-label.ts";

/**
 * A liveness check for DynamoDB only: after all faults have healed, every replica of a group holds
 * the same items, including rebuilt replicas. A log replica holds no items, so its log is compared
 * instead. For your own protocol, adapt the check in `docs/example/gossip.mjs`.
 */
export const replicasConverge = defineFinalCheck({
  name: "replicas-converge",
  label: "replicas converge",
  aspect: "consistency",
  violation: "replicas diverged",
  statement: "After all faults have healed, all replicas have applied the same writes.",
  source: "ATC '22, §5.3 (scrub: replicas agree with each other); claim F5",

  check(world) {
    const groups = listReplicationGroups(world);
    const active = groups.filter(({ idle }) => !idle);
    if (groups.length === 0) {
      const reason =
        "this check reads only DynamoDB's replicas, and none is running; for your own protocol, adapt the check in docs/example/gossip.mjs";
      return { verdict: "unknown", checked: 0, reason };
    }
    const checked = active.reduce((sum, { views }) => sum + views.length, 0);
    // Idle groups are skipped, because the members of a group that was never written to may not
    // have started.
    for (const group of active) {
      const reason = findDivergence(group);
      if (reason !== undefined) return { verdict: "broken", checked, reason };
    }
    return {
      verdict: active.length === 0 ? "unknown" : "holds",
      checked,
      reason: summarize(active),
    };
  },
});

function summarize(active: readonly ReplicationGroup[]): string {
  const [only] = active;
  if (only === undefined) return "nothing was ever written";
  if (active.length > 1)
    return `all replicas hold the same items in ${counted(active.length, "replication group")}`;
  const { committed, items } = only.views[0]!.state;
  return `${counted(only.views.length, "replica")} hold the same ${counted(items.size, "item")} at log position ${committed}`;
}

function findDivergence({ members, logMembers, views }: ReplicationGroup): string | undefined {
  if (views.length < members.length) {
    const missing = members.filter((member) => views.every(({ address }) => address !== member));
    return `only ${views.length} of ${counted(members.length, "replica")} are running; missing: ${missing.join(", ")}`;
  }
  const [first, ...others] = views.filter(({ address }) => !logMembers.includes(address));
  if (first === undefined) return `none of ${members.join(", ")} is a storage replica`;
  for (const view of views) {
    const compareContents = others.includes(view) ? compareItems : compareLogs;
    const reason = compareCommitPositions(first, view) ?? compareContents(first, view);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

function compareCommitPositions(left: ReplicaView, right: ReplicaView): string | undefined {
  const { committed } = left.state;
  return committed === right.state.committed
    ? undefined
    : `${left.address} has applied ${committed} records, but ${right.address} has applied ${right.state.committed}`;
}

function compareItems(left: ReplicaView, right: ReplicaView): string | undefined {
  if (hasSameEntries(left.state.items, right.state.items, isSame)) return undefined;
  const leftItems = listSortedEntries(left.state.items);
  const rightItems = listSortedEntries(right.state.items);
  if (leftItems.length !== rightItems.length) {
    return `${left.address} holds ${counted(leftItems.length, "item")}, but ${right.address} holds ${rightItems.length}`;
  }
  for (const [index, [key, item]] of leftItems.entries()) {
    const [otherKey, other] = rightItems[index]!;
    if (key !== otherKey || !isSame(item, other)) {
      return `${left.address} has ${key}=${item.value}, but ${right.address} has ${otherKey}=${other.value}`;
    }
  }
  return undefined;
}

/** Compares the positions that both logs still contain. */
function compareLogs({ state: left, address }: ReplicaView, right: ReplicaView) {
  for (let lsn: number = left.committed; lsn > 0; lsn -= 1) {
    const leftRecord = recordAt(left.log, lsn);
    const rightRecord = recordAt(right.state.log, lsn);
    if (leftRecord === undefined || rightRecord === undefined) return undefined;
    if (
      leftRecord.request === rightRecord.request &&
      leftRecord.key === rightRecord.key &&
      leftRecord.value === rightRecord.value
    ) {
      continue;
    }
    return `at log position ${lsn}, ${address} has ${formatRequestLabel(leftRecord.request)} ${leftRecord.key}, but ${right.address} has ${formatRequestLabel(rightRecord.request)} ${rightRecord.key}`;
  }
  return undefined;
}

const isSame = (left: Item, right: Item): boolean =>
  left.value === right.value && left.lsn === right.lsn && left.bytes === right.bytes;
