import test from "ava";
import type { DrawnMessage, Window } from "../properties/result.ts";
import { interpolateRowY, layOutRows, selectMessageWindow } from "./message-window.ts";
import { createOutageWindow } from "./sample/outage-window.ts";

const message = (sentAt: number, rest: Partial<DrawnMessage> = {}): DrawnMessage => ({
  sentAt,
  arrivedAt: sentAt + 500,
  from: "a",
  to: "b",
  kind: "append",
  group: "replication",
  text: "append",
  fate: "delivered",
  event: undefined,
  ...rest,
});

const window = (messages: readonly DrawnMessage[], rest: Partial<Window> = {}): Window => ({
  from: 0,
  until: 1_000_000,
  why: "",
  roles: ["a", "b"],
  messages,
  marks: [],
  hidden: 0,
  ...rest,
});

test("a small window is drawn in full", (t) => {
  const recorded = createOutageWindow(1);
  const drawn = selectMessageWindow(recorded, new Set());
  t.is(drawn.messages.length, recorded.messages.length);
  t.is(drawn.hidden.messages, 0);
});

test("sampling keeps the messages nearest to the middle and all messages of rare classes", (t) => {
  const appends = Array.from({ length: 400 }, (_, index) => message(index * 2_500));
  const membership = { kind: "vote", group: "membership" } as const;
  const votes = [message(1_000, membership), message(999_000, membership)];
  const drawn = selectMessageWindow(window([...votes, ...appends]), new Set());
  t.is(drawn.messages.length, 70);
  t.is(drawn.hidden.messages, 402 - 70);
  const kept = drawn.messages.filter(({ kind }) => kind === "append").map(({ sentAt }) => sentAt);
  t.is(kept.length, 68);
  t.true(Math.min(...kept) > 400_000 && Math.max(...kept) < 600_000);
});

test("with more roles than columns, the busiest roles are kept in the window's order", (t) => {
  const roles = ["z", "y", "x", "w", "v", "u", "t", "s", "a", "b", "c"];
  const messages = roles.slice(2).map((from, index) => message(index, { from, to: "b" }));
  const crowd = window([...messages, message(9, { from: "z", to: "y" })], { roles });
  const drawn = selectMessageWindow(crowd, new Set());
  t.is(drawn.roles.length, 7);
  t.deepEqual(
    drawn.roles,
    roles.filter((role) => drawn.roles.includes(role)),
  );
  t.true(drawn.roles.includes("b"));
  t.is(drawn.hidden.roles, 4);
  t.true(drawn.hidden.messages > 0);
});

test("a role that only sends heartbeats is dropped in favor of other roles", (t) => {
  const roles = [..."abcdefgh"];
  const beats = roles
    .slice(1)
    .flatMap((from) => [1, 2, 3].map((at) => message(at, { from, to: "b", group: "background" })));
  const asked = message(4, { from: "a", to: "b", kind: "put" });
  t.true(selectMessageWindow(window([...beats, asked], { roles }), new Set()).roles.includes("a"));
});

test("a replica is drawn even when it sends few messages", (t) => {
  const roles = ["quiet", ..."abcdefgh"];
  const messages = [..."abcdefgh"].map((from, index) => message(index, { from, to: "a" }));
  t.false(selectMessageWindow(window(messages, { roles }), new Set()).roles.includes("quiet"));
  t.is(selectMessageWindow(window(messages, { roles }), new Set(["quiet"])).roles[0], "quiet");
});

test("rows are in time order, and a long pause is compressed and labeled", (t) => {
  const rows = layOutRows({
    ...selectMessageWindow(window([message(0), message(500), message(900_000)]), new Set()),
  });
  t.deepEqual(
    rows.map(({ at }) => at),
    [0, 500, 1_000, 900_000, 900_500],
  );
  t.deepEqual(
    rows.map(({ skipped }) => skipped),
    [0, 0, 0, 899_000, 0],
  );
  t.true(rows.every(({ y }, index) => index === 0 || y > rows[index - 1]!.y));
  t.true(rows[3]!.y - rows[2]!.y < 60);
});

test("a time between two rows is interpolated, and a time outside them is clamped", (t) => {
  const rows = [
    { at: 100, y: 0, skipped: 0 },
    { at: 200, y: 40, skipped: 0 },
  ];
  t.is(interpolateRowY(150, rows), 20);
  t.is(interpolateRowY(0, rows), 0);
  t.is(interpolateRowY(900, rows), 40);
  t.is(interpolateRowY(900, []), 0);
});
