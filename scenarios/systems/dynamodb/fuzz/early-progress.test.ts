import test from "ava";
import type { Invariant, Step } from "../../../../properties/contracts/property.ts";
import { acknowledgedRecordsWereReceived } from "../../../../properties/systems/dynamodb/detailed-invariants/acknowledged-records-were-received.ts";
import { indexWritesStayPending } from "../../../../properties/systems/dynamodb/detailed-invariants/index-writes-stay-pending.ts";
import type { ReplicaView } from "../../../../properties/systems/dynamodb/groups/replication-groups.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { checkBackfillRun } from "./backfill-run.test-helper.ts";

type Move = { actor: ReplicaView; effects: unknown };

/** The verdicts of an invariant on a run with a GSI, and on the same run with each step altered. */
function checkBothWays(invariant: Invariant, alter: (move: Move) => object) {
  const altered: Invariant = {
    ...invariant,
    name: "altered",
    watch(world) {
      const watcher = invariant.watch(world);
      const after = (step: Step) => {
        const fields = alter(step.by(replica)!);
        return watcher.after({ ...fields, by: () => fields } as unknown as Step);
      };
      return Object.create(watcher, { after: { value: after } });
    },
  };
  return checkBackfillRun([invariant, altered]);
}

test("acknowledging a record that was never received is a violation", (t) => {
  const hideEvent = ({ actor, effects }: Move) => ({ actor, effects });
  t.deepEqual(checkBothWays(acknowledgedRecordsWereReceived, hideEvent), ["holds", "broken"]);
});

test("a GSI write that is in flight but no longer pending is a violation", (t) => {
  const clearPending = ({ actor: { address, state } }: Move) => {
    const feeds = state.propagating?.feeds.map((feed) => ({ ...feed, open: new Map() }));
    return { actor: { address, state: { propagating: feeds && { ...state.propagating, feeds } } } };
  };
  t.deepEqual(checkBothWays(indexWritesStayPending, clearPending), ["holds", "broken"]);
});
