import type { Operation } from "../../sim/client/history.ts";
import { get, period, put, timedOut } from "./attempts.test-helper.ts";
import {
  countDivergentKeys,
  findPartitionSide,
  type NetworkPartition,
} from "./client-partitions.ts";
import { testRule } from "./rule-table.test-helper.ts";

const cut = {
  ...period(100, 500),
  groupOf: new Map([
    ["east", 0],
    ["west", 1],
  ]),
  majority: 0,
};
const places = new Map([
  ["a", "east"],
  ["b", "west"],
]);
const west = { process: "b" };

testRule("a place has a side only if there is a majority", findPartitionSide, [
  [cut, "east", "majority"],
  [cut, "west", "minority"],
  [cut, "north", undefined],
  [{ ...cut, majority: undefined }, "east", undefined],
]);

testRule(
  "a key diverges if two sides acknowledged a write within one network partition",
  (second: Operation, cuts: NetworkPartition[]) =>
    countDivergentKeys([put(200, 201), second], cuts, places),
  [
    [put(100, 499, west), [], undefined],
    [put(100, 499, west), [cut, cut], 1],
    [put(99, 499, west), [cut], 0],
    [put(100, 500, west), [cut], 0],
    [put(300, 301), [cut], 0],
    [put(300, 301, { process: "c" }), [cut], 0],
    [put(300, 301, west, { key: "other" }), [cut], 0],
    [put(300, 301, west, timedOut), [cut], 0],
    [get(300, 301, west), [cut], 0],
  ],
);
