import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { LocalTime } from "../../../../sim/kernel/time.ts";
import {
  areDisjoint,
  describeRange,
  type KeyRange,
} from "../../../../sim/parts/items/key-range.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleView, World } from "../../../contracts/property.ts";
import { RangeIndex } from "../groups/range-index.ts";

type ReplicaView = RoleView<ReplicaState, unknown>;

/** The key range that a leader was last seen serving. */
interface ServedRange {
  readonly range: KeyRange;
  readonly address: ReplicaView["address"];
  /** The served ranges of the same table. */
  readonly index: RangeIndex<ServedRange>;
  leaseEnd: LocalTime;
}

/**
 * Compares the ranges of leaders that hold a lease: in a split, the parent must give up keys before
 * the child serves them. A leader's range can grow only in its own step, so only such steps are
 * compared with the leaders whose last seen ranges overlap it.
 */
export const keysHaveOneOwner = defineInvariant({
  name: "keys-have-one-owner",
  label: "each key has one owner",
  aspect: "consistency",
  violation: "two partitions served one key",
  statement:
    "At any time, at most one replication group can serve writes and strongly consistent reads of a key.",
  source: "ATC '22, §3 (a partition is a contiguous part of the key range), §4.4; claim W5",
  watches: [replica],
  subscriptions: [subscribe(replica, { changes: ["role"], during: { role: ["leader"] } })],
  createCheck({ world, count }) {
    const serving = new Map<ReplicaView["address"], ServedRange>();
    const indexes = new Map<string | undefined, RangeIndex<ServedRange>>();
    return ({ actor }) => {
      const view = actor;
      if (view === undefined) return undefined;
      const previous = serving.get(view.address);
      if (!isServing(view)) {
        if (previous === undefined) return undefined;
        serving.delete(view.address);
        previous.index.delete(previous);
        return undefined;
      }
      const { state } = view;
      if (
        previous !== undefined &&
        previous.leaseEnd > view.clock &&
        isWithin(state, previous.range)
      ) {
        previous.leaseEnd = state.leaseEnd;
        return undefined;
      }
      count();
      const { table } = state.setup;
      const index = indexes.get(table) ?? new RangeIndex();
      indexes.set(table, index);
      previous?.index.delete(previous);
      const { address } = view;
      const served = { range: getServedRange(state), address, index, leaseEnd: state.leaseEnd };
      serving.set(address, served);
      if (findOverlap(world, view, index.add(served)) === undefined) return undefined;
      // Of several overlapping leaders, report the one that has served longest.
      return findOverlap(
        world,
        view,
        [...serving.values()].filter((each) => each.index === index),
      );
    };
  },
});

const isServing = ({ state, clock }: ReplicaView): boolean =>
  state.role === "leader" && state.successor === undefined && clock < state.leaseEnd;

/**
 * Returns the replica's key range without the keys that a split is transferring to a child
 * partition. `leaving` is the first of those keys.
 */
const getServedRange = ({ range, leaving }: Readonly<ReplicaState>): KeyRange =>
  leaving === undefined ? range : { from: range.from, to: leaving };

function isWithin(state: Readonly<ReplicaState>, range: KeyRange): boolean {
  const { from, to } = getServedRange(state);
  return from === range.from && (to === range.to || (to !== undefined && range.to === undefined));
}

function findOverlap(
  world: World,
  view: ReplicaView,
  candidates: readonly ServedRange[],
): string | undefined {
  const ownRange = getServedRange(view.state);
  for (const { address } of candidates) {
    if (address === view.address) continue;
    const other = world.at(address, replica);
    if (other === undefined || !isServing(other)) continue;
    // `lease-exclusion` checks two leaders of the same group.
    if (other.state.setup.partition === view.state.setup.partition) continue;
    const otherRange = getServedRange(other.state);
    if (areDisjoint(ownRange, otherRange)) continue;
    return `${view.address} serves ${describeRange(ownRange)} while ${address} serves the overlapping range ${describeRange(otherRange)}`;
  }
  return undefined;
}
