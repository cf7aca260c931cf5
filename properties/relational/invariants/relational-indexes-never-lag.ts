import { recordAt } from "../../../sim/parts/replicated-log.ts";
import { server } from "../../../sim/systems/relational/server.ts";
import type { ServerState } from "../../../sim/systems/relational/state.ts";
import type { Invariant } from "../../property.ts";
import { readAcknowledged } from "../acknowledged.ts";
import { lsnOf } from "../places.ts";

/** Looks at the rows that a commit has changed, at the moment at which its client is told. */
export const relationalIndexesNeverLag: Invariant = {
  kind: "invariant",
  name: "relational-indexes-never-lag",
  statement:
    "When a commit is acknowledged, each index has its rows under their new values and no others.",
  source: "MySQL manual, clustered and secondary indexes; claim K8",
  watches: [server],
  // Where there is an index.
  onOccasion: true,

  watch() {
    let checked = 0;
    const acknowledged = readAcknowledged();
    /** By index and row: the value under which it was last seen. */
    const known = new Map<string, string>();
    const faultOf = ({ database }: ServerState, name: string): string | undefined => {
      const row = database.rows.get(name);
      for (const { spec, entries } of database.indexes) {
        if (row?.of?.table !== spec.table) continue;
        const value = row?.value === undefined ? undefined : row.attributes?.[spec.key];
        const now = value === undefined ? undefined : String(value);
        const place = `${spec.name} ${name}`;
        const before = known.get(place);
        checked += 1;
        if (now !== undefined && entries.get(now)?.has(name) !== true) {
          return `${spec.name} does not have ${name} under ${now}`;
        }
        if (before !== undefined && before !== now && entries.get(before)?.has(name) === true) {
          return `${spec.name} still has ${name} under ${before}, though it is under ${now ?? "nothing"} now`;
        }
        if (now === undefined) known.delete(place);
        else known.set(place, now);
      }
      return undefined;
    };
    return {
      get checked() {
        return checked;
      },
      after(step) {
        const { state } = step.by(server)!.who;
        if (state.database.indexes.length === 0) return undefined;
        for (const { position } of acknowledged(step)) {
          for (const { key } of recordAt(state.wal.log, lsnOf(position))?.changes ?? []) {
            const fault = faultOf(state, key);
            if (fault !== undefined) return fault;
          }
        }
        return undefined;
      },
    };
  },
};
