import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { formatOpTime } from "../entry-times.ts";
import { type OplogTree, oplogFields, trackOplogs } from "../oplog-tree.ts";

/**
 * Checks the oplog entries themselves, not the session records that the primary consults. A write
 * may run again only if its earlier entry is not in the oplog of the newest primary. Each replica set
 * has one tree of all its entries, and `at` and `last` are optimes, which identify entries.
 */
export const mongodbWritesApplyOnce = defineInvariant({
  name: "mongodb-writes-apply-once",
  label: "writes apply once",
  aspect: "consistency",
  violation: "writes applied twice",
  statement:
    "No write is applied twice, even if its driver retries it after a timeout, a failover or a range migration.",
  source: "MongoDB's manual, retryable writes",
  watches: [member],
  subscriptions: [subscribe(member, { changes: oplogFields, during: { role: ["primary"] } })],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const updateTree = trackOplogs(world);
    const entriesByRequest = new Map<RequestId, { tree: OplogTree; at: number }[]>();
    /** By replica set and term: the newest entry that has been checked. */
    const checkedByTerm = new Map<OplogTree, Map<number, number>>();
    const newestEntry = new Map<OplogTree, number>();
    const primaryTerms = new Map<string, number>();
    return ({ actor }) => {
      const { primaryState, last } = actor.state;
      const tree = updateTree(actor);
      // A primary can write an entry and step down in the same step.
      const term = primaryState === undefined ? primaryTerms.get(actor.address) : actor.state.term;
      if (term === undefined) return undefined;
      if (primaryState === undefined) primaryTerms.delete(actor.address);
      else primaryTerms.set(actor.address, term);
      if (!checkedByTerm.has(tree)) checkedByTerm.set(tree, new Map());
      const checkedUpTo = checkedByTerm.get(tree)!.get(term) ?? 0;
      checkedByTerm.get(tree)!.set(term, last);
      newestEntry.set(tree, Math.max(last, newestEntry.get(tree) ?? 0));
      for (let at: number = last; at > checkedUpTo; at = tree.previous(at)) {
        const entry = tree.entryAt(at);
        if (entry?.term !== term) break;
        const request = entry.changes[0]?.request;
        if (request === undefined) continue;
        count();
        const entries = entriesByRequest.get(request) ?? [];
        // A deposed primary cannot know of a later migration, and its entry will be rolled back.
        const isDeposed = last < newestEntry.get(tree)!;
        const earlier = entries.find((each) =>
          each.tree === tree
            ? tree.contains(last, each.at)
            : !isDeposed && each.tree.contains(newestEntry.get(each.tree)!, each.at),
        );
        if (earlier !== undefined) {
          return `${actor.address} applied r${request} at ${formatOpTime(at)}, although it was already applied at ${formatOpTime(earlier.at)}${earlier.tree === tree ? "" : " on another shard"}`;
        }
        entriesByRequest.set(request, [...entries, { tree, at }]);
      }
      return undefined;
    };
  },
});
