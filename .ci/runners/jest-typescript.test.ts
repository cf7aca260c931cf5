import "quorate/aws/register";
import { everySeedPasses, type Program } from "quorate/aws";

const { db } = require("./app.js");
const { tables } = require("./tables.js");

test("a failure names the line of the TypeScript source", async () => {
  const program: Program = async () => {
    const { Item } = await db.get({ TableName: "things", Key: { id: "missing" } });
    expect(Item).toBeDefined();
  };
  await expect(everySeedPasses(program, { tables, page: false })).rejects.toThrow(
    "jest-typescript.test.ts:9",
  );
});
