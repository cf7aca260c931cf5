import test from "ava";
import { migrateRunFile } from "./run-files.ts";

for (const [load, start] of [
  [{ wcu: "5" }, "new"],
  [{ wcu: "5..9" }, "in-service"],
  [{ wcu: "5", start: "in-service" }, "in-service"],
  [{ rate: "5/s" }, undefined],
] as const)
  test(`an old run of my-table with ${JSON.stringify(load)} starts as ${start}`, (t) => {
    const run = migrateRunFile({ version: "0.9.0", scenario: "my-table", cases: [], load });
    t.is(Object(run.load).start, start);
  });
