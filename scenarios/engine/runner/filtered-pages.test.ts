/**
 * Tests filters, projections and segments. Every item that is read is counted and billed (developer
 * guide, Scan and Query).
 */

import test from "ava";
import { queriesAreCorrect } from "../../../properties/checks/histories/queries-are-correct.ts";
import { scansAreComplete } from "../../../properties/checks/histories/scans-are-complete.ts";
import { readUnits } from "../../../properties/history-analysis/rules/capacity-units.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { runScenario } from "../run.ts";
import { holds, scenario } from "../scenario.ts";

const puts = {
  keys: uniformKeys({ keys: 20 }),
  sort: drawnSorts({ of: 5 }),
  table: "t",
  attributes: [{ name: "state", values: { kind: "numbers", below: 10 } }],
  valueBytes: 4_000,
} as const;

/** Returns the pages of these scans or queries, run alongside puts to 100 items. */
function pagesOf(load: Partial<Load>) {
  const { cases } = runScenario(
    scenario({
      ...{ name: "filtered", question: "What does a filter save?", source: "developer guide" },
      claims: [],
      topology: {
        zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
        ...region,
      },
      workload: openLoop({
        arrivals: poisson({ perSecond: 100 }),
        reads: "strong",
        ...puts,
        ...load,
      }),
      faults: [],
      duration: seconds(5),
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({
            tables: [{ name: "t", capacity: { mode: "on-demand" }, partitions: 4, sorted: true }],
          }),
          expect: [holds(queriesAreCorrect), holds(scansAreComplete)],
        },
      ],
    }),
    { seed: 1, mode: "fast", record: true },
  ).recording;
  const { operations, result } = cases[0]!;
  const broken = result.properties.filter(({ verdict }) => verdict === "broken");
  const pages = operations.filter(({ page, invoked }) => page !== undefined && invoked > 3e6);
  const sum = (of: (page: (typeof pages)[number]) => number): number =>
    pages.reduce((total, page) => total + of(page), 0) / pages.length;
  return {
    broken: broken.map(({ name }) => name),
    items: sum(({ page }) => page!.items.length),
    pages,
  };
}

for (const kind of ["scan", "query"] as const) {
  test(`a filtered ${kind} returns a tenth of the items but consumes capacity for all that it read [slow]`, (t) => {
    const asks = (paging: object) =>
      pagesOf({
        mix: { put: 0.9, [kind]: 0.1 },
        ...(kind === "scan"
          ? { scans: paging }
          : { queries: { wants: { kind: "all" }, ...paging } }),
      });
    const whole = asks({});
    const some = asks({ filterBy: "state", projection: 100 });
    t.deepEqual([whole.broken, some.broken], [[], []]);
    t.true(some.items > 0 && some.items < whole.items / 4, `${some.items} of ${whole.items}`);
    for (const { units, page, consistency } of [...whole.pages, ...some.pages]) {
      const bytes = page!.read?.bytes ?? page!.items.reduce((sum, item) => sum + item.bytes, 0);
      t.is(units, readUnits(bytes, consistency!));
    }
  });
}

test("the limit counts items read, so a filter can produce an empty page that is not the last [slow]", (t) => {
  const { pages } = pagesOf({
    mix: { put: 0.9, scan: 0.1 },
    scans: { filterBy: "state", limit: 3 },
  });
  t.true(pages.some(({ page }) => page!.items.length === 0 && page!.last !== undefined));
  t.true(pages.every(({ page }) => page!.read!.items <= 3));
});

test("scan segments are read in parallel and together cover the table [slow]", (t) => {
  const { pages, broken } = pagesOf({ mix: { put: 0.98, scan: 0.02 }, scans: { segments: 4 } });
  t.deepEqual(broken, []);
  const scans = new Map<string, typeof pages>();
  for (const page of pages) {
    const asked = `${page.client} ${page.invoked}`;
    scans.set(asked, [...(scans.get(asked) ?? []), page]);
  }
  t.true(scans.size > 0);
  for (const parts of scans.values()) {
    t.is(parts.length, 4);
    const items = parts.flatMap(({ page }) => page!.items.map(({ key, sort }) => `${key} ${sort}`));
    t.is(new Set(items).size, items.length);
    t.true(items.length > 90, `${items.length} of 100`);
  }
});
