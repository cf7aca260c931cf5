import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { formatBallot } from "../../../../sim/parts/replication/ballot.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/**
 * Dropping a record loses a write only if the record was committed and the candidate wins. This
 * check also covers uncommitted records and failed elections.
 */
export const candidatesKeepReportedRecords = defineInvariant({
  name: "candidates-keep-reported-records",
  label: "candidates keep reported records",
  aspect: "other",
  violation: "a candidate counted a promise but dropped its records",
  statement:
    "A candidate that counts a promise keeps each record in it, unless it has a record with a higher ballot at that position.",
  source: "Lamport 2001, §2.2 and §3",
  watches: [replica],
  subscriptions: [subscribe(replica, { receives: ["promised"], changes: ["candidacy"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    /** Each replica's election after its previous step, because the deciding promise ends it. */
    const candidacies = new Map<string, ReplicaState["candidacy"]>();
    return ({ actor, event }) => {
      const candidacy = candidacies.get(actor.address);
      candidacies.set(actor.address, actor.state.candidacy);
      if (event?.kind !== "message" || event.message.kind !== "promised") return undefined;
      const { from, message } = event;
      if (message.ballot !== actor.state.promised || !candidacy?.promises.includes(from))
        return undefined;
      for (const { lsn, ballot } of message.records) {
        count();
        if ((candidacy.reported.get(lsn)?.ballot ?? -1) >= ballot) continue;
        return `${actor.address} counted the promise of ${from}, but dropped its record of ballot ${formatBallot(ballot)} at position ${lsn}`;
      }
      return undefined;
    };
  },
});
