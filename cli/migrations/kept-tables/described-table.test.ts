import test from "ava";
import { defineIndex, defineTable } from "../../../aws/storage/store.test-helper.ts";
import { convertDescription } from "./described-table.ts";

test("a table that an earlier release saved with a repeated projected name is imported", async (t) => {
  const Projection = { ProjectionType: "INCLUDE", NonKeyAttributes: ["rent", "rent"] };
  const GlobalSecondaryIndexes = [{ ...defineIndex("by-id", "id"), Projection }];
  const table = await convertDescription(defineTable("shops", { GlobalSecondaryIndexes }), 0);
  t.deepEqual(table.globals[0]?.Projection.NonKeyAttributes, ["rent"]);
});
