import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "@jest/globals";
import { everySeedPasses } from "quorate/aws";
import app from "./app.js";
import fixtures from "./tables.js";

test("named imports of Node.js modules are virtual", async () => {
  const ids = [];
  const program = async () => {
    await sleep(60_000);
    ids.push(randomUUID());
    expect(await app.countVisit("home")).toBe(1);
  };
  await everySeedPasses(program, { tables: fixtures.tables, seeds: [7, 7], faults: "none" });
  expect(ids.at(-1)).toBe(ids.at(-2));
});
