import test from "ava";
import { fleet } from "../fleet.ts";
import type { TableSpec } from "../tables.ts";
import { expandGlobalTables, groupZonesByRegion } from "./regions.ts";

const orders: TableSpec = {
  name: "orders",
  capacity: { mode: "on-demand" },
  stream: { view: "new-and-old-images" },
  regions: ["us", "eu"],
};

const zones = (...names: readonly string[]) => names.map((name) => ({ name, machines: 1 }));
const two = zones("us-a", "us-b", "us-c", "eu-a", "eu-b", "eu-c");

test("a global table expands to one table per Region", (t) => {
  const tables = expandGlobalTables([orders]);
  t.deepEqual(
    tables.map(({ name }) => name),
    ["us:orders", "eu:orders"],
  );
  t.deepEqual(tables[1]?.replica, { region: "eu", of: "orders", regions: ["us", "eu"] });
});

test("a zone belongs to the Region in its name prefix", (t) => {
  const found = groupZonesByRegion(two, expandGlobalTables([orders]));
  t.deepEqual(
    found.map(({ name, zones: own }) => [name, own.map((zone) => zone.name)]),
    [
      ["us", ["us-a", "us-b", "us-c"]],
      ["eu", ["eu-a", "eu-b", "eu-c"]],
    ],
  );
});

test("without global tables, all zones form one deployment regardless of their names", (t) => {
  t.deepEqual(groupZonesByRegion(two, []), [{ name: undefined, zones: two }]);
});

test("a global table requires a stream with images and at least two distinct Regions", (t) => {
  const { stream: _, ...bare } = orders;
  t.throws(() => expandGlobalTables([bare]), {
    message: "global table orders: replication requires a stream with new and old images, got none",
  });
  t.throws(() => expandGlobalTables([{ ...orders, regions: ["us", "us"] }]), {
    message: "global table orders: expected at least two Regions with no duplicates, got us, us",
  });
});

test("global tables cannot be mixed with single-Region tables", (t) => {
  const other: TableSpec = { name: "books", capacity: { mode: "on-demand" } };
  t.throws(() => expandGlobalTables([orders, other]), {
    message:
      "table books lists no Regions: if one table is a global table, every table must list its Regions",
  });
});

test("errors name a Region that has no zones and a zone that has no Region", (t) => {
  const system = fleet({ tables: [{ ...orders, regions: ["us", "ap"] }] });
  t.throws(() => system.deploy({ zones: two, clients: 1 }), {
    message: 'unknown Region "ap": the plan only has zones in us, eu',
  });
  t.throws(() => system.deploy({ zones: zones("a", "b", "c"), clients: 1 }), {
    message: 'invalid zone name "a": expected "<Region>-<zone>"',
  });
});

test("each Region has a control plane, an archive and one replicator per other Region", (t) => {
  const { machines, entry } = fleet({ tables: [orders] }).deploy({ zones: two, clients: 1 });
  const names = new Set(machines.map(({ name }) => name));
  for (const name of ["control-us", "archive-eu", "replicator-orders-us-eu", "storage-eu-c-1"]) {
    t.true(names.has(name), name);
  }
  t.is(names.size, machines.length);
  t.deepEqual(
    Object.keys(entry),
    two.map(({ name }) => name),
  );
});
