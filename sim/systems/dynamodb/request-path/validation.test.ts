import test from "ava";
import type { LocalTime } from "../../../kernel/time.ts";
import type { RequestId, TransactAction, Update } from "../../../parts/requests/operation.ts";
import { configure } from "../config.ts";
import { encodeKeyAttribute } from "../documents/key-text.ts";
import type { TableSpec } from "../tables.ts";
import { requestRouter } from "./request-router.ts";
import { createRoleHarness, get, halves, mapOf, put, sent } from "./role-harness.test-helper.ts";
import { findValidationFailure } from "./validation.ts";

const at = (time: number) => time as LocalTime;

const table: TableSpec = {
  name: "t",
  capacity: { mode: "on-demand" },
  indexes: [{ name: "by-city", key: "city", sort: "street", until: at(10) as never }],
};
const tables = new Map([["t", table]]);

const evaluate = (request: Parameters<typeof findValidationFailure>[0], when = 0) =>
  findValidationFailure(request, tables, at(when));

test("a put of 409,600 bytes succeeds, and one byte more is rejected", (t) => {
  t.is(evaluate({ ...put(1), bytes: 409_600 }), undefined);
  t.is(evaluate({ ...put(1), bytes: 409_601 }), "item-too-large");
});

const update = (key: string, bytes: number): Update => ({
  kind: "update",
  request: 1 as RequestId,
  table: "t",
  key,
  add: 1,
  bytes,
  condition: undefined,
});

test("an update's limit is 19 bytes lower with a one-character key, and the same with a long key", (t) => {
  t.is(evaluate(update("k", 409_581)), undefined);
  t.is(evaluate(update("k", 409_582)), "item-too-large");
  t.is(evaluate(update("k".repeat(20), 409_600)), undefined);
  t.is(evaluate(update("k".repeat(20), 409_601)), "item-too-large");
});

test("the size of a conditional update is not checked before its condition", (t) => {
  t.is(evaluate({ ...update("k", 500_000), condition: { kind: "exists" } }), undefined);
});

test("every operation limits the partition key to 2,048 bytes and the sort key to 1,024", (t) => {
  for (const ask of [get, put]) {
    t.is(evaluate(ask(1, "k".repeat(2_048))), undefined);
    t.is(evaluate(ask(1, "k".repeat(2_049))), "key-too-long");
    t.is(evaluate(ask(1, "\u20ac".repeat(683))), "key-too-long", "2,049 bytes of 683 signs");
    t.is(evaluate({ ...ask(1), sort: "s".repeat(1_024) }), undefined);
    t.is(evaluate({ ...ask(1), sort: "s".repeat(1_025) }), "key-too-long");
  }
});

test("document keys are validated by the API layer, because their encoded form is longer", (t) => {
  const ofDocuments = new Map([["t", { ...table, documents: true } as const]]);
  const binary = encodeKeyAttribute({ B: Buffer.alloc(2_048).toString("base64") });
  t.is(findValidationFailure(get(1, binary), ofDocuments, at(0)), undefined);
  t.is(evaluate(get(1, binary)), "key-too-long");
  const items = [{ table: "t", key: binary }];
  const request = { kind: "transact-get", request: 1 as RequestId, key: "", items } as const;
  t.is(findValidationFailure(request, ofDocuments, at(0)), undefined);
});

test("index key attributes have the key length limits while the index exists", (t) => {
  const withCity = (length: number) => ({ ...put(1), attributes: { city: "c".repeat(length) } });
  t.is(evaluate(withCity(2_048)), undefined);
  t.is(evaluate(withCity(2_049)), "key-too-long");
  t.is(evaluate(withCity(2_049), 10), undefined);
  t.is(evaluate({ ...put(1), attributes: { street: "s".repeat(1_025) } }), "key-too-long");
  t.is(evaluate({ ...put(1), attributes: { other: "o".repeat(9_000) } }), undefined);
});

test("a transaction with an oversized put is rejected up front, but its updates are checked later", (t) => {
  const write = (action: Partial<TransactAction>) => {
    const plain = { table: "t", key: "k", condition: undefined, bytes: 409_601 };
    const actions = [{ ...plain, ...action } as TransactAction];
    return evaluate({ kind: "transact-write", request: 1 as RequestId, key: "", actions });
  };
  t.is(write({ kind: "put", value: 1 }), "item-too-large");
  t.is(write({ kind: "update", add: 1 }), undefined);
  t.is(write({ kind: "delete", key: "k".repeat(2_049) }), "key-too-long");
});

test("an invalid request is rejected immediately and never reaches a partition", (t) => {
  const router = createRoleHarness(requestRouter, {
    config: configure(),
    routes: mapOf(halves),
    metadata: [],
  });
  const asked = router.deliver("client", { ...put(1), bytes: 500_000 });
  t.deepEqual(
    sent(asked, "rejected").map(({ message }) => message.reason),
    ["item-too-large"],
  );
  t.deepEqual(sent(asked, "forward"), []);
  t.is(router.state.pending.size, 0);
});
