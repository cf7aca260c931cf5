import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { GroupDisks } from "../groups/group-disks.ts";
import { getGroupName } from "../groups/replica-filters.ts";
import { type LogCursors, readNewlyCommitted } from "../recorders/committed-records.ts";

/**
 * Extends `acknowledged-is-durable` to the records that no response names, such as prepares,
 * membership changes and inherited records.
 */
export const commitsReachAQuorum = defineInvariant({
  name: "commits-reach-a-quorum",
  label: "commits reach a quorum",
  aspect: "other",
  violation: "a record was committed before it was durable",
  statement: "A record is committed only after a majority of the current members has it on disk.",
  source: "ATC '22, §3; Ongaro 2014, §4.1",
  watches: [replica],
  subscriptions: [subscribe(replica, { events: ["persisted"], changes: ["committed"] })],
  skipIfNothingChecked: true,
  groupBy: getGroupName,
  createCheck({ count }) {
    const disks = new GroupDisks();
    const cursors: LogCursors = new Map();
    return (step) => {
      const { address, state } = step.actor;
      disks.observe(step);
      const record = readNewlyCommitted(cursors, state).at(-1);
      if (record === undefined) return undefined;
      count();
      const gap = disks.describeDurabilityGap(state, record);
      return gap && `${address} committed position ${record.lsn} ${gap}`;
    };
  },
});
