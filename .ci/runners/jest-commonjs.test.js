const { randomUUID } = require("node:crypto");
const { setTimeout: sleep } = require("node:timers/promises");
const { expect, test } = require("@jest/globals");
const { nanoid } = require("nanoid");
const { everySeedPasses, FailedSeed } = require("quorate/aws");
const { db } = require("./app.js");
const { tables } = require("./tables.js");

test("the clock and randomness are virtual inside the sandbox", async () => {
  const seen = [];
  const program = async () => {
    await sleep(60_000);
    await new Promise((resolve) => setTimeout(resolve, 60_000));
    expect(new Date().toISOString()).toBe("2026-01-01T00:02:00.000Z");
    seen.push([randomUUID(), nanoid(), Math.random()]);
  };
  await everySeedPasses(program, { seeds: [7, 7], faults: "none", page: false });
  expect(seen.at(-1)).toEqual(seen.at(-2));
});

test("a rejection that is not awaited fails the seed", async () => {
  const Item = { id: "a" };
  const program = async () => {
    db.put({ TableName: "things", Item, ConditionExpression: "attribute_exists(id)" });
    await sleep(100);
  };
  await expect(everySeedPasses(program, { tables, page: false })).rejects.toThrow(FailedSeed);
});
