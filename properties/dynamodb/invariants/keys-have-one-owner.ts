import type { LocalTime } from "../../../sim/kernel/time.ts";
import { areDisjoint, describeRange, type KeyRange } from "../../../sim/parts/key-range.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../sim/systems/dynamodb/replication-group/state.ts";
import type { Invariant, RoleView, World } from "../../property.ts";

type View = RoleView<ReplicaState, unknown>;

/** The key range that a leader was last seen serving. */
interface ServedRange {
  readonly range: KeyRange;
  readonly table: string | undefined;
  leaseEnd: LocalTime;
}

/**
 * Compares the ranges of leaders that hold a lease: in a split, the parent must give up keys before
 * the child serves them. A leader's range can grow only in its own step, so only such steps are
 * compared with the other leaders.
 */
export const keysHaveOneOwner: Invariant = {
  kind: "invariant",
  name: "keys-have-one-owner",
  statement:
    "At any time, at most one replication group can serve writes and strongly consistent reads of a key.",
  source: "ATC '22, §3 (a partition is a contiguous part of the key range), §4.4; claim W5",
  watches: [replica],

  watch(world) {
    const serving = new Map<View["address"], ServedRange>();
    let checked = 0;
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const view = step.by(replica)?.who;
        if (view === undefined) return undefined;
        const known = serving.get(view.address);
        if (!isServing(view)) {
          if (known !== undefined) serving.delete(view.address);
          return undefined;
        }
        const { state } = view;
        if (known !== undefined && known.leaseEnd > view.clock && isWithin(state, known.range)) {
          known.leaseEnd = state.leaseEnd;
          return undefined;
        }
        checked += 1;
        const { table } = state.setup;
        serving.set(view.address, {
          range: getServedRange(state),
          table,
          leaseEnd: state.leaseEnd,
        });
        return findOverlap(world, view, serving);
      },
    };
  },
};

const isServing = ({ state, clock }: View): boolean =>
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
  view: View,
  serving: ReadonlyMap<View["address"], ServedRange>,
): string | undefined {
  const ownRange = getServedRange(view.state);
  for (const [address, { table }] of serving) {
    if (address === view.address || table !== view.state.setup.table) continue;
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
