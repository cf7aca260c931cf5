import { counted } from "../../../../sim/parts/text/counted.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { formatOpTime, getOpTimeTerm } from "../entry-times.ts";
import { type OplogTree, trackOplogs } from "../oplog-tree.ts";
import { ReplicationProgress } from "../replication-progress.ts";
import { isWriteMajority } from "../rules/write-concern.ts";

/** Checks what every member believes to be committed, before any client depends on it. */
export const mongodbCommitPointIsSafe = defineInvariant({
  name: "mongodb-commit-point-is-safe",
  label: "commit point is safe",
  aspect: "other",
  violation: "unsafe commit point",
  statement:
    "Each member's commit point is in its own oplog, has reached a majority in the term that wrote it, and is in the oplog of every later primary.",
  source: "MongoDB's manual, read concern majority; Ongaro and Ousterhout 2014, §5.4",
  watches: [member],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const updateTree = trackOplogs(world);
    const progress = new ReplicationProgress();
    const newestCommitBySet = new Map<OplogTree, number>();
    return (step) => {
      const { address, state } = step.actor;
      const { committed, last, term, primaryState, setup } = state;
      const tree = updateTree(step.actor);
      progress.record(step, tree);
      const newestCommit = newestCommitBySet.get(tree) ?? 0;
      if (
        primaryState !== undefined &&
        term > getOpTimeTerm(newestCommit) &&
        tree.lacksDurable(last, newestCommit)
      ) {
        return `${address} was elected in term ${term} without the committed entry ${formatOpTime(newestCommit)}`;
      }
      // The initial documents, at optime 1, were committed before the run.
      if (committed <= (setup.initialDocuments?.length ? 1 : 0)) return undefined;
      count();
      const report = (problem: string): string =>
        `${address} has the commit point ${formatOpTime(committed)}, but ${problem}`;
      if (!tree.contains(last, committed)) return report("that entry is not in its oplog");
      if (tree.lacksDurable(Math.max(newestCommit, committed), Math.min(newestCommit, committed))) {
        return report(`${formatOpTime(newestCommit)} was committed on another branch of the oplog`);
      }
      if (committed <= newestCommit) return undefined;
      newestCommitBySet.set(tree, committed);
      if (getOpTimeTerm(committed) !== term)
        return report("the primary of that term did not commit it");
      const where = setup.config.majorityJournaled ? "journal" : "memory";
      const holders = progress.findHolders(where, committed, state, tree);
      if (isWriteMajority(holders.length, setup.members)) return undefined;
      return report(
        `it is in the ${where} of only ${holders.length} of ${counted(setup.members.length, "member")}`,
      );
    };
  },
});
