import test from "ava";
import type { Ballot } from "../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { Item, LogRecord } from "../messages/records.ts";
import { toStreamRecord } from "./stream-record.ts";

const item = (value: number, bytes = 100): Item => ({ value, bytes, lsn: 1 as Lsn });

const written = (value: number | undefined, more: Partial<LogRecord> = {}): LogRecord => ({
  lsn: 7 as Lsn,
  ballot: 1 as Ballot,
  key: "k",
  value,
  bytes: value === undefined ? 0 : 100,
  request: 3 as RequestId,
  ...more,
});

const both = "new-and-old-images";

test("a record says whether the item was inserted, modified or removed", (t) => {
  t.is(toStreamRecord(written(1), both)?.event, "INSERT");
  t.is(toStreamRecord(written(2, { before: item(1) }), both)?.event, "MODIFY");
  t.is(toStreamRecord(written(undefined, { before: item(1) }), both)?.event, "REMOVE");
});

test("a write that does not change the item has no record", (t) => {
  t.is(toStreamRecord(written(1, { before: item(1) }), both), undefined);
  t.is(toStreamRecord(written(undefined), both), undefined);
  const named = { extras: { attributes: { status: "paid" } } };
  t.is(toStreamRecord(written(1, { ...named, before: { ...item(1), ...named } }), both), undefined);
  t.is(toStreamRecord(written(1, { ...named, before: item(1) }), both)?.event, "MODIFY");
});

test("each stream view type includes the matching images", (t) => {
  const record = written(2, { before: item(1) });
  const shown = (view: Parameters<typeof toStreamRecord>[1]) => {
    const { before, after } = toStreamRecord(record, view) ?? {};
    return [before?.value, after?.value];
  };
  t.deepEqual(shown("keys-only"), [undefined, undefined]);
  t.deepEqual(shown("new-image"), [undefined, 2]);
  t.deepEqual(shown("old-image"), [1, undefined]);
  t.deepEqual(shown(both), [1, 2]);
});

test("group commands and a leader's first record produce no stream record", (t) => {
  t.is(toStreamRecord(written(undefined, { key: "" }), both), undefined);
  t.is(
    toStreamRecord(written(undefined, { key: "\u0000", order: { kind: "scrub" } }), both),
    undefined,
  );
});
