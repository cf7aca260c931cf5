import test from "ava";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import type { Expectation } from "../expectation.ts";
import { breaks, holds, reached } from "../testing/user-expectations.ts";
import { decideExpectation } from "./expectation-rule.ts";

const changes = ["setup", "workload", "faults", "baseline", "system"] as const;
const [check, event] = [holds(linearizable), reached("split-started")];

const table: [string, Expectation, string][] = [
  [
    "a required check",
    { ...check, isRequired: true },
    "required required required if-guaranteed required",
  ],
  [
    "a required bound",
    { ...event, isRequired: true },
    "required required required skipped required",
  ],
  ["a check in code", check, "required applies if-guaranteed if-guaranteed skipped"],
  ["an event in code", event, "required skipped skipped skipped skipped"],
  ["a failure in code", breaks(linearizable, "a test"), "required skipped skipped skipped skipped"],
  [
    "a copied check",
    { ...check, origin: "demonstration" },
    "if-guaranteed if-guaranteed if-guaranteed if-guaranteed skipped",
  ],
  ["a built-in bound", { ...event, origin: "built-in" }, "skipped skipped skipped skipped skipped"],
];

for (const [name, expectation, expected] of table)
  test(`each change has its documented effect on ${name}`, (t) => {
    t.is(decideExpectation(expectation, "none"), "required");
    t.is(changes.map((change) => decideExpectation(expectation, change)).join(" "), expected);
  });
