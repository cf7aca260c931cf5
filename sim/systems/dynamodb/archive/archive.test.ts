import test from "ava";
import { archiveIsWhole } from "../../../../properties/dynamodb/finals/archive-is-whole.ts";
import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import { checksumLogRecords } from "../replication-group/healing/checksum.ts";
import { type ArchiveState, archive } from "./archive.ts";

const segmentOf = (from: number, to: number) => {
  const records = Array.from({ length: to - from + 1 }, (_, index) => ({
    lsn: from + index,
    key: "k",
    value: index,
    request: index,
  })) as never;
  const segment = {
    partition: "orders",
    table: "orders",
    from,
    to,
    checksum: checksumLogRecords(records),
  };
  return { kind: "message", from: "agent", message: { kind: "archive-segment", segment, records } };
};

function archived(...segments: readonly (readonly [from: number, to: number])[]) {
  const state: ArchiveState = { segments: new Map() };
  for (const [from, to] of segments) {
    archive.handle(state, segmentOf(from, to) as never, new EffectBuffer() as never);
  }
  const world = { playing: (role: unknown) => (role === archive ? [{ state }] : []) };
  return {
    stored: state.segments.get("orders")!,
    ...archiveIsWhole.judge(world as never, new Map()),
  };
}

/**
 * Creates twelve segments of 5,000 records each, with a gap of `hole` positions after the first.
 */
const twelve = (hole = 0) =>
  Array.from({ length: 12 }, (_, index) => {
    const before = index * 5_000 + (index > 0 ? hole : 0);
    return [before + 1, before + 5_000] as const;
  });

test("a long archive retains the records of its newest segments and can still detect missing ones", (t) => {
  const { stored, verdict, checked } = archived(...twelve());
  t.is(verdict, "holds");
  t.is(checked, 60_000);
  t.deepEqual(
    stored.map(({ records }) => records.length),
    [...Array(8).fill(0), 5_000, 5_000, 5_000, 5_000],
  );
});

test("a gap is detected among segments whose records were discarded", (t) => {
  const { verdict, reason } = archived(...twelve(3));
  t.is(verdict, "broken");
  t.is(reason, "the archive of orders continues at position 5004, expected 5001");
});
