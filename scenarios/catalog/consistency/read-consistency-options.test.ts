/** What a request can say at all. A field that is added or renamed does not compile here. */

import test from "ava";
import type { Request } from "../../../sim/client/operation.ts";
import { dynamodbDriver } from "../../../sim/systems/dynamodb/driver.ts";

type FieldOf<Kind> = Kind extends unknown ? keyof Kind : never;

/** Of every field of every request: does it say what is asked, or which copies answer? */
const says: Readonly<Record<FieldOf<Request>, "what" | "which copies">> = {
  kind: "what",
  request: "what",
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

test("of all that a request says, only a read's consistency is about copies", (t) => {
  const knobs = Object.entries(says).filter(([, about]) => about === "which copies");
  t.deepEqual(
    knobs.map(([field]) => field),
    ["consistency"],
  );
  // Writes of other stores name one too; DynamoDB's cannot.
  t.is(dynamodbDriver.writes, undefined);
  t.deepEqual(Object.keys(dynamodbDriver.reads), ["strong", "eventual"]);
});
