/** Classifies every request field. Adding or renaming a field causes a compile error here. */

import test from "ava";
import type { Request } from "../../../sim/parts/requests/operation.ts";
import { dynamodbDriver } from "../../../sim/systems/dynamodb/driver.ts";

type FieldOf<Kind> = Kind extends unknown ? keyof Kind : never;

/**
 * For each request field, whether it describes the operation or selects the replicas that respond.
 */
const says: Readonly<Record<FieldOf<Request>, "what" | "which copies">> = {
  kind: "what",
  request: "what",
  retryOf: "what",
  table: "what",
  key: "what",
  sort: "what",
  condition: "what",
  requires: "what",
  returnsOld: "what",
  sets: "what",
  value: "what",
  bytes: "what",
  add: "what",
  wanted: "what",
  fetches: "what",
  backwards: "what",
  limit: "what",
  startAfter: "what",
  attributes: "what",
  context: "what",
  index: "what",
  segment: "what",
  actions: "what",
  items: "what",
  token: "what",
  transaction: "what",
  batch: "what",
  filter: "what",
  projection: "what",
  consistency: "which copies",
};

test("read consistency is the only request field that selects replicas", (t) => {
  const knobs = Object.entries(says).filter(([, about]) => about === "which copies");
  t.deepEqual(
    knobs.map(([field]) => field),
    ["consistency"],
  );
  // Other stores also accept a consistency level for writes. DynamoDB does not.
  t.is(dynamodbDriver.writes, undefined);
  t.deepEqual(Object.keys(dynamodbDriver.reads), ["strong", "eventual"]);
});
