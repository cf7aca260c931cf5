import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { logOrderIsLinearizable } from "../../../properties/checks/histories/log-order-is-linearizable.ts";
import { indexesConverge } from "../../../properties/systems/dynamodb/finals/indexes-converge.ts";
import { replicasConverge } from "../../../properties/systems/dynamodb/finals/replicas-converge.ts";
import { ms, seconds } from "../../kernel/time.ts";
import { documentRegion } from "./document-region.test-helper.ts";
import type { DocumentChange } from "./documents/change.ts";
import type { Document } from "./documents/document.ts";
import type { TableSpec } from "./tables.ts";

const orders: TableSpec = {
  name: "orders",
  documents: true,
  capacity: { mode: "on-demand" },
  partitions: 2,
};
const byColour = {
  name: "by-colour",
  documents: { partition: [{ name: "colour", type: "S" }], sort: [], projection: ["id", "colour"] },
} as const;

const colours = ["red", "green", "blue"];

/** Builds a request from numbers that select its kind and one of four items. */
function createRequest(kind: number, item: number, number: number): object {
  const key = `key-${item}`;
  const id: Document = { id: { S: key } };
  const colour = { S: colours[number % colours.length]! };
  const whole: Document = { ...id, colour, count: { N: `${number}` } };
  const change = (how: DocumentChange) => ({
    kind: "change-document",
    table: "orders",
    key,
    change: how,
    bytes: 50,
  });
  const add = change({
    write: {
      kind: "update",
      key: id,
      actions: [{ kind: "add", path: ["count"], value: { N: "1" } }],
    },
  });
  const isNew = { kind: "attribute_not_exists", path: ["id"] } as const;
  switch (kind) {
    case 0:
      return { kind: "get", table: "orders", key, consistency: "strong" };
    case 1:
      return change({ write: { kind: "put", item: whole } });
    case 2:
      return change({ condition: isNew, write: { kind: "put", item: whole } });
    case 3:
      return change({ write: { kind: "delete" } });
    case 4: {
      const other = { ...add, key: `key-${(item + 1) % 4}` };
      return { kind: "transact-write", key: "", actions: [add, other] };
    }
    default:
      return add;
  }
}

testProp(
  "documents are changed one after the other, whatever fails, while their table is changed too [slow]",
  [
    fc.integer({ min: 1, max: 1_000_000 }),
    fc.array(fc.tuple(fc.nat(7), fc.nat(3), fc.nat(99)), { minLength: 250, maxLength: 300 }),
  ],
  (t, seed, asked) => {
    const region = documentRegion({
      system: { transactions: true },
      randomFaults: seconds(10),
      seed,
    });
    const { setTable, run, ask, answer, runChecks, simulation } = region;
    setTable("orders", orders);
    run(ms(100));
    for (const [place, [kind, item, number]] of asked.entries()) {
      if (place === 80) setTable("orders", { ...orders, indexes: [byColour] });
      if (place === 160) {
        setTable("orders", { ...orders, indexes: [byColour], stream: { view: "new-image" } });
      }
      ask(createRequest(kind, item, number));
      run(ms(20));
    }
    simulation.endFaults();
    run(seconds(20));
    for (const item of [0, 1, 2, 3]) answer(createRequest(0, item, 0));
    const { broken, checked } = runChecks([
      linearizable,
      logOrderIsLinearizable,
      replicasConverge,
      indexesConverge,
    ]);
    t.deepEqual(broken, []);
    t.true(checked.get("linearizable")! > 0);
  },
  { numRuns: 4, endOnFailure: true },
);

test("the checks detect changes that are acknowledged before they are durable on a quorum", (t) => {
  const bugs = ["follower-acks-before-persist"] as const;
  const { ask, run, runChecks } = documentRegion({ system: { tables: [orders], bugs } });
  for (let number = 0; number < 400; number += 1) {
    ask(createRequest(1, number % 4, number));
    run(ms(2));
  }
  t.regex(runChecks().broken.join(), /acknowledged-is-durable/);
});
