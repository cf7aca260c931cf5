import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { member } from "../../../../sim/systems/mongodb/member.ts";
import { mapDocumentName } from "../../../../sim/systems/mongodb/sharding/cluster-map.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { oplogFields, trackOplogs } from "../oplog-tree.ts";

/**
 * Checks the messages directly, because clients would see a violation only if a failover followed
 * within milliseconds. "move-part" is one batch of a migration, and "part-kept" confirms it.
 */
export const mongodbMigrationsUseCommittedData = defineInvariant({
  name: "mongodb-migrations-use-committed-data",
  label: "migrations use committed data",
  aspect: "other",
  violation: "a range migration used uncommitted data",
  statement:
    "Config servers publish only majority-committed routing tables, and a recipient shard confirms only majority-committed documents.",
  source: "MongoDB's manual, config servers, and range migration procedure",
  watches: [member],
  subscriptions: [
    subscribe(member, {
      receives: ["move-part"],
      sends: ["part-kept", "cluster-map"],
      changes: oplogFields,
    }),
  ],
  appliesTo: (first) => first.by(member)!.actor.state.setup.cluster !== undefined,
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const updateTree = trackOplogs(world);
    /** By member, migration and batch: the end of the oplog after the batch first arrived. */
    const arrivals = new Map<string, number>();
    return ({ actor, event, effects }) => {
      const { address, state } = actor;
      const tree = updateTree(actor);
      if (event?.kind === "message" && event.message.kind === "move-part") {
        const batch = `${address} ${event.message.id} ${event.message.part}`;
        if (!arrivals.has(batch)) arrivals.set(batch, state.last);
      }
      for (const effect of effects) {
        if (effect.kind !== "send") continue;
        const { message } = effect;
        if (message.kind === "part-kept") {
          count();
          if (arrivals.get(`${address} ${message.id} ${message.part}`)! <= state.committed)
            continue;
          return `${address} confirmed batch ${message.part} of migration ${message.id} before a majority had it`;
        }
        if (message.kind !== "cluster-map") continue;
        count();
        const committed = tree.read(mapDocumentName, state.committed)?.change.value;
        if (
          committed === undefined ||
          JSON.parse(String(committed)).version < message.map.version
        ) {
          return `${address} published version ${message.map.version} of the routing table before a majority had it`;
        }
      }
      return undefined;
    };
  },
});
