import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { findTokenServer } from "./token-server.ts";

const servers = ["gac-1", "gac-2", "gac-3", "gac-4"] as Address[];
const tables = Array.from({ length: 400 }, (_, index) => `table-${index}`);

test("tables are spread over all servers", (t) => {
  const counts = servers.map(
    (server) => tables.filter((table) => findTokenServer(table, servers) === server).length,
  );
  for (const count of counts) t.true(count > 60 && count < 140, `${counts}`);
});

test("removing a server moves only its own tables", (t) => {
  const fewer = servers.slice(0, 3);
  for (const table of tables) {
    const before = findTokenServer(table, servers)!;
    if (fewer.includes(before)) t.is(findTokenServer(table, fewer), before);
  }
});

test("the order of the servers does not matter, and the list can be empty", (t) => {
  const turned = [...servers].reverse();
  for (const table of tables) t.is(findTokenServer(table, turned), findTokenServer(table, servers));
  t.is(findTokenServer("t", []), undefined);
});
