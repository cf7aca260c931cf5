// This test must fail. The script `check` replays the seed that it reports.
const { test, expect } = require("@jest/globals");
const { everySeedPasses } = require("quorate/aws");
const { countVisit } = require("./app.js");
const { tables } = require("./tables.js");

test("a visit is counted once", () =>
  everySeedPasses(async () => expect(await countVisit("home")).toBe(1), { tables }));
