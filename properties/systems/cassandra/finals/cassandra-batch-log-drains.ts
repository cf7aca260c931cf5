import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";

export const cassandraBatchLogDrains = defineFinalCheck({
  name: "cassandra-batch-log-drains",
  label: "batch log drains",
  aspect: "other",
  violation: "logged batches left unfinished",
  statement: "After all faults have healed, every unfinished logged batch is replayed.",
  source: "Cassandra's manual, BATCH; BatchlogManager",

  check(world) {
    const views = world.instancesOf(node);
    const checked = views.reduce(
      (sum, { disk }) => sum + disk.filter(({ kind }) => kind === "logged").length,
      0,
    );
    const stuck = views.find(({ state }) => state.batchLog.size > 0);
    if (stuck !== undefined) {
      return {
        verdict: "broken",
        checked,
        reason: `${stuck.address} has not replayed ${counted(stuck.state.batchLog.size, "batch", "batches")}`,
      };
    }
    if (checked === 0) return { verdict: "unknown", checked, reason: "no batch was logged" };
    return {
      verdict: "holds",
      checked,
      reason: `${counted(checked, "batch log entry", "batch log entries")} removed`,
    };
  },
});
