import { counted } from "../../../sim/parts/counted.ts";
import { member } from "../../../sim/systems/mongodb/member.ts";
import { countingWatcher } from "../../counting-watcher.ts";
import type { Invariant } from "../../property.ts";
import { readAcknowledged } from "../acknowledged.ts";
import { opTimeText } from "../entry-times.ts";
import { trackOplogs } from "../oplog-tree.ts";
import { ReplicationProgress } from "../replication-progress.ts";
import { areEnough } from "../rules/enough-members.ts";

/** Checks what members have stored, not what they have reported to the primary. */
export const mongodbWritesReachTheirConcern: Invariant = {
  kind: "invariant",
  name: "mongodb-writes-reach-their-concern",
  statement:
    "When a client is told that a write is done, as many members as its write concern names have it in their journals.",
  source: "MongoDB's manual, write concern",
  watches: [member],
  // Faults can keep a short run from acknowledging any write.
  onOccasion: true,
  watch(world) {
    const acknowledged = readAcknowledged();
    const updateTree = trackOplogs(world);
    const progress = new ReplicationProgress();
    return countingWatcher((step, count) => {
      const move = step.by(member)!;
      const { address, state } = move.who;
      const { members, config } = state.setup;
      const tree = updateTree(move.who);
      progress.record(move, tree);
      for (const { concern, at, isWrite } of acknowledged(step)) {
        if (!isWrite) continue;
        count();
        const where = config.majorityJournaled || concern === "journaled" ? "journal" : "memory";
        const holders = progress.findHolders(where, at, state, tree);
        const seen = { journals: holders.length, isOnPrimarysDisk: holders.includes(address) };
        if (areEnough({ concern, members: members.length, ...seen })) continue;
        return `write ${opTimeText(at)} was acknowledged as ${concern} when it was in the ${where} of ${holders.length} of ${counted(members.length, "member")}`;
      }
      return undefined;
    });
  },
};
