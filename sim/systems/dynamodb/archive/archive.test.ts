import test from "ava";
import { logArchiveIsComplete } from "../../../../properties/systems/dynamodb/finals/log-archive-is-complete.ts";
import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import { checksumLogRecords } from "../replication-group/healing/checksum.ts";
import { archive } from "./archive.ts";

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

/** Uploads the segments and restarts the archive. The last `unflushed` uploads overlap on the disk. */
function upload(segments: readonly (readonly [from: number, to: number])[], unflushed = 0) {
  const buffer = new EffectBuffer();
  let disk: unknown[] = [];
  const start = () =>
    archive.start("archive" as never, {}, { records: disk } as never, 0 as never, buffer as never);
  const state = start();
  const writes: { kind: string; record: unknown }[] = [];
  const handle = (event: unknown): void => {
    buffer.clear();
    archive.handle(state, event as never, buffer as never);
    for (const effect of buffer.effects())
      if (effect.kind === "persist" || effect.kind === "checkpoint") writes.push({ ...effect });
  };
  const flush = (): void => {
    for (let write = writes.shift(); write !== undefined; write = writes.shift()) {
      disk = write.kind === "checkpoint" ? [write.record] : [...disk, write.record];
      handle({ kind: "persisted", record: write.record });
    }
  };
  for (const [index, [from, to]] of segments.entries()) {
    handle(segmentOf(from, to));
    if (index < segments.length - unflushed) flush();
  }
  flush();
  return { state, disk, restarted: start() };
}

function archived(...segments: readonly (readonly [from: number, to: number])[]) {
  const { state } = upload(segments);
  const world = { instancesOf: (role: unknown) => (role === archive ? [{ state }] : []) };
  return {
    stored: state.segments.get("orders")!,
    ...logArchiveIsComplete.check(world as never, new Map()),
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

test("a restarted archive has the first upload of every position", (t) => {
  const { restarted } = upload(
    [
      [1, 2],
      [3, 7],
      [3, 5],
    ],
    2,
  );
  t.deepEqual(
    restarted.segments.get("orders")?.map(({ segment }) => segment.to as number),
    [2, 7],
  );
});

test("a checkpoint frees the discarded records and loses no overlapping upload", (t) => {
  const { disk, restarted } = upload(twelve(), 3);
  t.is(disk.length, 1);
  t.deepEqual(
    restarted.segments.get("orders")?.map(({ records }) => records.length),
    [...Array(8).fill(0), 5_000, 5_000, 5_000, 5_000],
  );
});
