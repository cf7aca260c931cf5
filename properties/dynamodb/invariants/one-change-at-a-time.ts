import { counted } from "../../../sim/parts/counted.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { Invariant } from "../../property.ts";
import { watchEachGroup } from "../groups/per-group-watcher.ts";

/**
 * Majorities of consecutive memberships overlap only if the group changes by one member at a time,
 * and each change waits for the previous one to commit. The check reads the memberships in the log.
 */
export const oneChangeAtATime: Invariant = {
  kind: "invariant",
  name: "one-change-at-a-time",
  label: "one membership change at a time",
  aspect: "other",
  violation: "membership changes overlapped",
  statement:
    "A leader adds or removes one member at a time, and only after the previous membership change has committed.",
  source: "Ongaro 2014, §4.1 (single-server changes, and the correction of 2015); claim F5",
  watches: [replica],
  onOccasion: true,

  watch: watchEachGroup(() => {
    const lastChecked = new Map<string, number>();
    let checked = 0;
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const move = step.by(replica);
        if (move === undefined) return undefined;
        const { address, state } = move.who;
        const { memberships, committed, role } = state;
        const newest = memberships[memberships.length - 1]!;
        if (lastChecked.get(address) === newest.lsn) return undefined;
        lastChecked.set(address, newest.lsn);
        const previous = memberships[memberships.length - 2];
        if (role !== "leader" || previous === undefined) return undefined;
        checked += 1;
        if (previous.lsn > committed) {
          return `${address} changed the membership at position ${newest.lsn} before the change at position ${previous.lsn} had committed`;
        }
        const added = newest.members.filter((member) => !previous.members.includes(member));
        const removed = previous.members.filter((member) => !newest.members.includes(member));
        return added.length + removed.length === 1
          ? undefined
          : `${address} changed ${counted(added.length + removed.length, "member")} at position ${newest.lsn}, expected exactly one`;
      },
    };
  }),
};
