import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { readAcknowledged } from "../acknowledged.ts";
import { type EntryName, formatOpTime, getEntryName, toOpTime } from "../entry-times.ts";
import { type OplogTree, trackOplogs } from "../oplog-tree.ts";

export const mongodbMajorityWritesSurvive = defineInvariant({
  name: "mongodb-majority-writes-survive",
  label: "majority writes survive",
  aspect: "loss",
  violation: "majority-committed writes lost",
  statement:
    "A write that was acknowledged or read with concern majority is never rolled back, and every later primary has it.",
  source: "MongoDB's manual, rollbacks during replica set failover, and read concern majority",
  watches: [member],
  // Omit this invariant from runs with nothing to check, such as those that use only weaker
  // concerns.
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const acknowledged = readAcknowledged();
    const updateTree = trackOplogs(world);
    const majorityWrites = new Set<EntryName>();
    /**
     * By replica set: the newest write that a client saw as majority-committed, and the term in
     * which that client received the response.
     */
    const newest = new Map<OplogTree, { readonly at: number; readonly term: number }>();
    return (step) => {
      const { effects, actor } = step;
      const { address, state } = actor;
      const tree = updateTree(actor);
      for (const { concern, at } of acknowledged(step)) {
        if (!finalConcerns.has(concern) || at === 0) continue;
        count();
        majorityWrites.add(getEntryName(state, at));
        const known = newest.get(tree)?.at ?? 0;
        if (tree.lacksDurable(Math.max(at, known), Math.min(at, known))) {
          return `${address} reported ${formatOpTime(at)} as majority-committed, but no oplog has both it and the majority-committed ${formatOpTime(known)}`;
        }
        if (at > known) newest.set(tree, { at, term: state.term });
      }
      const newestWrite = newest.get(tree);
      if (newestWrite === undefined) return undefined;
      const isLaterPrimary =
        state.primaryState?.isWritable === true && state.term > newestWrite.term;
      if (isLaterPrimary && tree.lacksDurable(state.last, newestWrite.at)) {
        return `${address} is the primary of term ${state.term} but lacks ${formatOpTime(newestWrite.at)}, which a client saw as majority-committed`;
      }
      for (const effect of effects) {
        if (effect.kind !== "persist" || effect.record.kind !== "undone") continue;
        const lost = effect.record.entries
          .map(toOpTime)
          .find(
            (at) =>
              majorityWrites.has(getEntryName(state, at)) && tree.lacksDurable(state.last, at),
          );
        if (lost !== undefined) {
          return `${address} rolled back ${formatOpTime(lost)}, which a client saw as majority-committed`;
        }
      }
      return undefined;
    };
  },
});

const finalConcerns: ReadonlySet<string> = new Set(["majority", "snapshot", "linearizable"]);
