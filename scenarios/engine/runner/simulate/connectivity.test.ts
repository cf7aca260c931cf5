import test from "ava";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { findCores } from "./connectivity.ts";

const machines = ["A", "B", "C"].map((name) => ({ name, zone: name.toLowerCase() }));
const oneWay = (senders: string, receivers: string) => ({
  kind: "one-way-cut",
  senders: [...senders],
  receivers: [...receivers],
});
const slowDisk = { kind: "slow-disk", machine: "A" };

for (const [title, faults, expected] of [
  ["a crash", [{ kind: "crash", machine: "A" }], "BC"],
  ["a complete partition", [{ kind: "cut", groups: [["A"], ["a", "b", "c"]] }], "A BC"],
  ["a partition that omits a zone", [{ kind: "cut", groups: [["a"], ["b"]] }], "AC BC"],
  ["a bridge", [{ kind: "bridge", sides: [["a"], ["b", "c"]], bridge: "C" }], "AC BC"],
  ["a one-way link", [oneWay("a", "b")], "AC BC"],
  ["a machine that cannot receive", [oneWay("abc", "A")], "A BC"],
  ["a ring of one-way links", [oneWay("a", "b"), oneWay("b", "c"), oneWay("c", "a")], "A B C"],
  ["a clogged link", [{ kind: "clog", between: [["a"], ["b"]] }], "AC BC"],
  ["partial packet loss", [{ kind: "packet-loss", share: 0.5 }], ""],
  ["a slow disk", [slowDisk], ""],
  ["a slow disk on a machine that cannot send", [slowDisk, oneWay("a", "bc")], "BC"],
] as const) {
  test(`the cores during ${title}`, (t) => {
    const { cores } = findCores(faults as unknown as FaultSpec[], machines);
    const names = cores.map((core) => [...core].join(""));
    t.is(names.sort().join(" "), expected);
  });
}
