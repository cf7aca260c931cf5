import test from "ava";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { Value } from "../../../parts/requests/condition.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { Replicate } from "../messages/internal-requests.ts";
import type { CurrentItem } from "../replication-group/outcome.ts";
import { resolveReplicatedWrite } from "./last-writer-wins.ts";

const found = (value: Value | undefined, stamp: number): CurrentItem => ({
  value,
  bytes: value === undefined ? 0 : 100,
  lsn: 3 as Lsn,
  extras: { global: { stamp, region: "us" } },
});

const replicate = (value: Value | undefined, stamp: number): Replicate => ({
  kind: "replicate",
  request: 1 as RequestId,
  key: "k",
  table: "us:orders",
  value,
  bytes: value === undefined ? 0 : 100,
  version: { stamp, region: "eu" },
  attributes: undefined,
});

test("a newer write from another Region replaces the item", (t) => {
  t.deepEqual(resolveReplicatedWrite(replicate(2, 9), found(1, 8)), {
    kind: "write",
    value: 2,
    bytes: 100,
    extras: { global: { stamp: 9, region: "eu" } },
  });
});

test("an older or duplicate write changes nothing", (t) => {
  t.is(resolveReplicatedWrite(replicate(2, 7), found(1, 8)).kind, "nothing");
  const again = { value: 2, bytes: 100, lsn: 4 as Lsn };
  const there = { ...again, extras: { global: { stamp: 9, region: "eu" } } };
  t.is(resolveReplicatedWrite(replicate(2, 9), there).kind, "nothing");
});

test("an older write does not bring back a deleted item", (t) => {
  t.is(resolveReplicatedWrite(replicate(2, 7), found(undefined, 8)).kind, "nothing");
  t.is(resolveReplicatedWrite(replicate(2, 9), found(undefined, 8)).kind, "write");
});

test("a delete leaves a tombstone with its version", (t) => {
  const outcome = resolveReplicatedWrite(replicate(undefined, 9), found(1, 8));
  t.deepEqual(outcome, {
    kind: "write",
    value: undefined,
    bytes: 0,
    extras: { global: { stamp: 9, region: "eu" } },
  });
});
