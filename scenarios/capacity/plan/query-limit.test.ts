import test from "ava";
import type { DescribedTable } from "../../engine/described-table.ts";
import { runEvents, sumUnits } from "./compare-models.test-helper.ts";
import { planCapacity } from "./plan.ts";

type Flags = Record<string, string>;

const table: Partial<DescribedTable> = {
  sortKey: "sk",
  indexes: [
    {
      name: "by-shop",
      kind: "global",
      partitionKey: "shop",
      projection: "all",
      capacity: { mode: "on-demand" },
    },
    { name: "by-date", kind: "local", sortKey: "date", projection: "keys-only" },
  ],
};

const queries = { requests: "query", rate: "5/s", length: "2s", keys: "3", sortKeys: "60" };

/** A query's items are added up and rounded to 4 KB. An eventually consistent read costs half. */
const cases: readonly (readonly [Flags, units: number])[] = [
  [{}, 7.5],
  [{ limit: "1" }, 0.5],
  [{ limit: "20" }, 2.5],
  [{ limit: "20", reads: "strong" }, 5],
  [{ limit: "20", filter: "shop" }, 2.5],
  [{ limit: "100" }, 7.5],
  [{ limit: "20", index: "by-shop", attributes: "shop=2" }, 2.5],
  [{ limit: "20", index: "by-date" }, 0.5],
  // The page ends with the 11th item, which brings it to 1 MB.
  [{ limit: "20", itemBytes: "100KB", rate: "2/s" }, 137.5],
];

function planQueryUnits(flags: Flags): number {
  const { usage, requests } = planCapacity({ table, load: { ...queries, ...flags } });
  return Math.round((100 * sumUnits(usage, "read")) / requests) / 100;
}

test("a query with a limit pays for the items of one page", (t) => {
  for (const [flags, units] of cases) t.is(planQueryUnits(flags), units, JSON.stringify(flags));
});

test("the event simulation charges the same for a query with a limit", (t) => {
  for (const [flags, units] of cases) {
    const { usage, served } = runEvents({ table, load: { ...queries, ...flags } });
    t.is(sumUnits(usage, "read") / served.length, units, JSON.stringify(flags));
  }
});

test("queries of generated sort keys find the stored items", (t) => {
  const flags = { sortKeys: "time", keys: "1000", limit: "20" };
  t.is(planQueryUnits(flags), 0.5);
  t.is(planQueryUnits({ ...flags, stored: "1GB" }), 2.5);
});

test("a limit must be positive, and requires queries", (t) => {
  t.throws(() => planCapacity({ load: { limit: "20" } }), { message: /add --requests query/ });
  t.throws(() => planQueryUnits({ limit: "0" }), { message: /--limit.*from 1 to 1M/ });
});
