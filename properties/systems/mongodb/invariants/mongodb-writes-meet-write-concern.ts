import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { readAcknowledged, responseKinds } from "../acknowledged.ts";
import { formatOpTime } from "../entry-times.ts";
import { oplogFields, trackOplogs } from "../oplog-tree.ts";
import { ReplicationProgress } from "../replication-progress.ts";
import { satisfiesWriteConcern } from "../rules/write-concern.ts";

/** Checks what members have stored, not what they have reported to the primary. */
export const mongodbWritesMeetWriteConcern = defineInvariant({
  name: "mongodb-writes-meet-write-concern",
  label: "writes reach their write concern",
  aspect: "other",
  violation: "writes acknowledged by too few members",
  statement:
    "When a write is acknowledged, as many members as its write concern requires have it in their journals.",
  source: "MongoDB's manual, write concern",
  watches: [member],
  subscriptions: [
    subscribe(member, {
      receives: ["ask"],
      events: ["persisted"],
      sends: responseKinds,
      changes: oplogFields,
    }),
  ],
  // Omit this invariant from runs with nothing to check: faults can keep a short run from
  // acknowledging any write.
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const acknowledged = readAcknowledged();
    const updateTree = trackOplogs(world);
    const progress = new ReplicationProgress();
    return (step) => {
      const { address, state } = step.actor;
      const { members, config } = state.setup;
      const tree = updateTree(step.actor);
      progress.record(step, tree);
      for (const { concern, at, isWrite } of acknowledged(step)) {
        if (!isWrite) continue;
        count();
        const where = config.majorityJournaled || concern === "journaled" ? "journal" : "memory";
        const holders = progress.findHolders(where, at, state, tree);
        const counts = { journals: holders.length, isOnPrimarysDisk: holders.includes(address) };
        if (satisfiesWriteConcern({ concern, members, ...counts })) continue;
        return `write ${formatOpTime(at)} was acknowledged as ${concern} when it was in the ${where} of ${holders.length} of ${counted(members.length, "member")}`;
      }
      return undefined;
    };
  },
});
