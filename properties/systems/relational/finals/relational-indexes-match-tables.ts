import { server } from "../../../../sim/systems/relational/server.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";

export const relationalIndexesMatchTables = defineFinalCheck({
  name: "relational-indexes-match-tables",
  label: "indexes match their tables",
  aspect: "consistency",
  violation: "index does not match the table",
  statement: "On every server, each secondary index exactly matches the rows of its table.",
  source: "MySQL manual, clustered and secondary indexes; claim K8",

  check(world) {
    let checked = 0;
    for (const { address, state } of world.instancesOf(server)) {
      const { rows, indexes } = state.database;
      for (const { spec, entries } of indexes) {
        const expected = new Set<string>();
        for (const [name, { value, of: rowKey, attributes }] of rows) {
          const indexKey = attributes?.[spec.key];
          if (value === undefined || indexKey === undefined || rowKey?.table !== spec.table)
            continue;
          expected.add(`row ${name} under key ${indexKey}`);
        }
        const actual = new Set<string>();
        for (const [indexKey, names] of entries) {
          for (const name of names) actual.add(`row ${name} under key ${indexKey}`);
        }
        checked += actual.size;
        const mismatch =
          [...expected].find((each) => !actual.has(each)) ??
          [...actual].find((each) => !expected.has(each));
        if (mismatch === undefined) continue;
        const reason = `on ${address}, index ${spec.name} ${actual.has(mismatch) ? "has an extra entry for" : "is missing"} ${mismatch}`;
        return { verdict: "broken", checked, reason };
      }
    }
    return checked === 0
      ? { verdict: "unknown", checked, reason: "no index has an entry" }
      : { verdict: "holds", checked, reason: `all ${checked} index entries match their rows` };
  },
});
