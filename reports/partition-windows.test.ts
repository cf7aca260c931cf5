import test from "ava";
import type { DrawnMessage, Window } from "../properties/result.ts";
import { splitWindowByPartition } from "./partition-windows.ts";

const message = (from: string, to: string, partition?: string): DrawnMessage => ({
  sentAt: 1,
  arrivedAt: 2,
  from,
  to,
  kind: "append",
  text: "",
  ...(partition !== undefined && { partition }),
  fate: "delivered",
  event: 1,
});

const mark = (role: string) => ({ at: 1, role, kind: "timer", text: "" }) as const;

const window: Window = {
  from: 0,
  until: 10,
  why: "",
  roles: ["one@a", "one@b", "two@a", "two@b", "three@a", "router", "node"],
  messages: [
    message("router", "node", "one"),
    message("one@a", "one@b", "one"),
    message("node", "router"),
    message("router", "two@a", "two"),
    message("two@a", "two@b", "two"),
    message("router", "three@a", "three"),
  ],
  marks: [mark("one@a"), mark("two@a"), mark("router")],
  hidden: 3,
  partitions: {
    about: "one",
    replicas: {
      "one@a": "one",
      "one@b": "one",
      "two@a": "two",
      "two@b": "two",
      "three@a": "three",
    },
  },
};

test("the main partition includes messages of no partition, and the others are sorted by message count", (t) => {
  const { main, others } = splitWindowByPartition(window);
  t.deepEqual(main.roles, ["one@a", "one@b", "router", "node"]);
  t.deepEqual(main.messages, window.messages.slice(0, 3));
  t.deepEqual(
    main.marks.map(({ role }) => role),
    ["one@a", "router"],
  );
  t.deepEqual(
    others.map((other) => [other.name, other.window.messages.length]),
    [
      ["two", 2],
      ["three", 1],
    ],
  );
  t.deepEqual(others[0]!.window.roles, ["two@a", "two@b", "router"]);
  t.deepEqual(others[0]!.window.marks, [mark("two@a")]);
});

test("a window with only one active partition is not split", (t) => {
  const { partitions: _, ...plain } = window;
  t.deepEqual(splitWindowByPartition(plain), { main: plain, others: [] });
});
