import { node } from "../../../sim/systems/cassandra/node.ts";
import { getReplicas } from "../../../sim/systems/cassandra/placement.ts";
import { defineReplicaLag } from "../../metrics/replica-lag.ts";

/** The position of a row is its latest timestamp, or 0 for an initial item. */
export const recordReplicaLag = defineReplicaLag(
  node,
  { events: ["persisted"] },
  ({ actor: { state }, event }, report, now) => {
    const reportRow = (key: string): void => {
      const { tombstone, cells = [] } = state.rows.get(key) ?? {};
      const latest = cells.reduce((max, { stamp }) => Math.max(max, stamp), tombstone?.stamp ?? 0);
      report(key, latest, getReplicas(state, key));
    };
    if (event === undefined && now > 0) for (const key of state.rows.keys()) reportRow(key);
    if (event?.kind !== "persisted") return;
    if (event.record.kind === "row") reportRow(event.record.key);
    if (event.record.kind === "rows") for (const { key } of event.record.rows) reportRow(key);
  },
);
