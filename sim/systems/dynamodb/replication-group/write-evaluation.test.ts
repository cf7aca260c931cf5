import test from "ava";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { RequestId, Update } from "../../../parts/requests/operation.ts";
import { evaluateWrite } from "./write-evaluation.ts";

const update = (bytes: number): Update => ({
  kind: "update",
  request: 1 as RequestId,
  key: "k",
  add: 1,
  bytes,
  condition: { kind: "exists" },
});
const item = { value: 1, bytes: 100, lsn: 1 as Lsn };
const none = { value: undefined, bytes: 0, lsn: 0 as Lsn };

test("an update that exceeds 400 KB is rejected for its size only if its condition is true", (t) => {
  const refused = (reason: string) => ({ kind: "refused", reason });
  t.deepEqual(
    evaluateWrite(update(500_000), none, undefined) as unknown,
    refused("condition-failed"),
  );
  t.deepEqual(
    evaluateWrite(update(500_000), item, undefined) as unknown,
    refused("item-too-large"),
  );
  t.is(evaluateWrite(update(400_000), item, undefined).kind, "write");
});

test("an update sets some attributes, keeps the others, and can require several", (t) => {
  const open = { state: "open", owner: 7 };
  const found = { ...item, extras: { attributes: open } };
  const closes = { ...update(100), sets: { state: "closed" } };
  const done = evaluateWrite({ ...closes, requires: open }, found, undefined);
  t.like(done, { kind: "write", extras: { attributes: { state: "closed", owner: 7 } } });
  const refused = evaluateWrite({ ...closes, requires: { ...open, owner: 8 } }, found, undefined);
  t.like(refused, { kind: "refused", reason: "condition-failed" });
});
