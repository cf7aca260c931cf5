import type { Address } from "../../../../sim/kernel/role.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import {
  findViolation,
  formatContent,
  isSameContent,
} from "../../../history-analysis/rules/expected-write.ts";
import { formatOpTime } from "../entry-times.ts";
import { trackOplogs } from "../oplog-tree.ts";

/**
 * Checks each member as it changes, because a later write or a restart can repair a wrong document.
 * A step without an event is a start or restart.
 */
export const mongodbDocumentsMatchOplog = defineInvariant({
  name: "mongodb-documents-match-oplog",
  label: "documents match the oplog",
  aspect: "consistency",
  violation: "a member's documents do not match its oplog",
  statement:
    "Each member's documents are exactly the result of the oplog entries that it has applied, and a restart loses no journaled entry.",
  source: "MongoDB's manual, replica set oplog, journaling and rollbacks",
  watches: [member],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const updateTree = trackOplogs(world);
    const lastCompared = new Map<Address, number>();
    const journaled = new Map<Address, number>();
    return ({ actor, event }) => {
      const { address, state } = actor;
      const { applied, last, documents } = state;
      const tree = updateTree(actor);
      const durable = journaled.get(address) ?? 0;
      journaled.set(address, state.role === "initial-sync" ? 0 : state.journal.durableUpTo);
      if (event === undefined && actor.disk.length > 0 && !tree.contains(last, durable)) {
        return `${address} restarted at ${formatOpTime(last)}, although it had journaled ${formatOpTime(durable)}`;
      }
      if (!tree.contains(last, applied) || !tree.contains(last, state.journal.durableUpTo)) {
        return `${address} counts an entry as applied or journaled that is not in its oplog, which ends at ${formatOpTime(last)}`;
      }
      const before = lastCompared.get(address) ?? 0;
      const isReloaded =
        event === undefined || (event.kind === "message" && event.message.kind === "copy");
      if (before === applied && !isReloaded) return undefined;
      lastCompared.set(address, applied);
      const isIncremental = !isReloaded && tree.contains(applied, before);
      const keys = isIncremental ? tree.listChangedKeys(before, applied) : tree.keys();
      return findViolation(keys, (key) => {
        count();
        const actual = documents.get(key)?.at(-1);
        const expected = tree.read(key, applied)?.change;
        if (isSameContent(actual, expected)) return undefined;
        return `${address} has ${formatContent(actual)} for ${key}, but its oplog up to ${formatOpTime(applied)} gives ${formatContent(expected)}`;
      });
    };
  },
});
