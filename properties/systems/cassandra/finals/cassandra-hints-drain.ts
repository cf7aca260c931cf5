import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { defineFinalCheck, type World } from "../../../contracts/property.ts";

export const countHints = (world: World): number =>
  world
    .instancesOf(node)
    .flatMap(({ state }) => [...state.hints.values()])
    .reduce((sum, { size }) => sum + size, 0);

/** Counts the writes that become hints unless a replica still responds. */
export const countOpenWrites = (world: World): number =>
  world.instancesOf(node).reduce((sum, { state }) => sum + state.writes.size, 0);

/** Without a guarantee of convergence, this makes a run wait until hints have done what they can. */
export const cassandraHintsDrain = defineFinalCheck({
  name: "cassandra-hints-drain",
  label: "remaining hints are sent",
  aspect: "other",
  violation: "hints left undelivered",
  statement:
    "After all faults have healed, every hint that a node still has is delivered or expires.",
  source: "Cassandra's manual, hints",

  check(world, marks) {
    const checked = marks.get("hint-kept") ?? 0;
    const remaining = countHints(world) + countOpenWrites(world);
    if (remaining > 0) {
      const reason = `coordinators still hold ${counted(remaining, "write")} for other replicas`;
      return { verdict: "broken", checked: Math.max(checked, remaining), reason };
    }
    if (checked === 0) return { verdict: "unknown", checked, reason: "no hint was stored" };
    return { verdict: "holds", checked, reason: `none of ${counted(checked, "hint")} remains` };
  },
});
