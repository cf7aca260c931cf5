import test from "ava";
import { fromEntries } from "../../../../parts/collections/ordered-map.ts";
import type { Ballot } from "../../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../../parts/requests/operation.ts";
import type { Item, LogRecord } from "../../messages/records.ts";
import { checksumItems, checksumLogRecords } from "./checksum.ts";

type Entries = readonly (readonly [key: string, value: string | number, lsn: number])[];

const sum = (entries: Entries): number =>
  checksumItems(
    fromEntries<Item>(
      entries.map(([key, value, lsn]) => [key, { value, bytes: 1, lsn: lsn as Lsn }]),
    ),
  );

test("replicas with the same items have the same checksum regardless of insertion order", (t) => {
  const items: Entries = [
    ["a", 1, 1],
    ["b", "x", 2],
    ["c", 2.5, 3],
  ];
  t.is(sum(items), sum(items.toReversed()));
  t.is(sum([]), 0);
});

test("a difference in one key, value, type or position changes the checksum", (t) => {
  const others: readonly Entries[] = [
    [["a", 1, 1]],
    [["b", 1, 1]],
    [["a", 2, 1]],
    [["a", "1", 1]],
    [["a", 1.5, 1]],
    [["a", 1, 2]],
    [["a", 1, 2 ** 32 + 1]],
    [["ab", 1, 1]],
    [["ba", 1, 1]],
  ];
  t.is(new Set(others.map(sum)).size, others.length);
});

const record = (changes: Partial<LogRecord> = {}): LogRecord => ({
  lsn: 7 as Lsn,
  ballot: 1 as Ballot,
  key: "a",
  value: 1,
  bytes: 1,
  request: 9 as RequestId,
  ...changes,
});

test("a segment's checksum depends on its contents and their order, but not on ballots", (t) => {
  const [first, second] = [record(), record({ lsn: 8 as Lsn, value: "x" })];
  t.is(
    checksumLogRecords([first, second]),
    checksumLogRecords([record({ ballot: 5 as Ballot }), second]),
  );
  const others = [
    [first, second],
    [second, first],
    [first],
    [first, record({ lsn: 8 as Lsn, value: "y" })],
    [record({ request: -9 as RequestId }), second],
    [record({ value: undefined }), second],
  ];
  t.is(new Set(others.map(checksumLogRecords)).size, others.length);
});
