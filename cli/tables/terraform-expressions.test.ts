import { isDeepStrictEqual } from "node:util";
import test from "ava";
import { propertySeed } from "../../scripts/seed-properties.js";
import { createTestCli } from "../commands.test-helper.ts";
import {
  evaluateWithReader,
  evaluateWithTerraform,
  generateExpressions,
} from "./terraform-expressions.test-helper.ts";

const equalToFive = [
  'lookup(local.wcu, "dev", 500)',
  `lookup(local.named, "\${var.env}-orders", 500)`,
  'merge({ dev = 500 }, local.wcu)["dev"]',
  'contains(keys(local.wcu), "dev") ? 5 : 500',
  'var.flags["small"] == "true" ? 5 : 500',
  "var.obj.on == true ? 5 : 500",
  "try(var.obj.wcu, 5)",
  'lookup(var.tables["orders"], "write_capacity", 5)',
  'contains(var.accounts, "111122223333") ? 5 : 500',
  'var.any["on"] == true ? 500 : 5',
  "var.empty == [] ? 500 : 5",
  "try(length(var.nothing), 1) > 0 ? 5 : 500",
  "values(local.m)[0]",
  "[for k, v in local.m : v][0]",
  'coalesce(lookup(local.nul, "w", 500), 5)',
  "element([500, 5], 3)",
  "max(1, 10 / 2)",
  "one([for v in local.m : v if v < 9])",
  "flatten([[5], [500]])[0]",
  "try(local.m.c, 5)",
  '(true ? 1 : "a") == "1" ? 5 : 500',
  'coalesce(var.no_text, 1) == "1" ? 5 : 500',
  "{ a = 1, b = 2 } == { b = 2, a = 1 } ? 5 : 500",
  'lookup(var.units, "b", "5")',
  'merge({ "é" = 1, (local.stage) = 500, dev = 5 }).dev',
  `try("x\${var.no_text}", 5)`,
  // Terraform 1.11 panics on a negative index into a tuple.
  "element(tolist([500, 5]), -1)",
  String.raw`jsonencode({ b = ["<", null, 1.5], a = true }) == "{\"a\":true,\"b\":[\"\\u003c\",null,1.5]}" ? 5 : 500`,
  "try([for v in [] : v if v != local.m.c], 5)",
  'try(true ? "a" : [], 5)',
  "try(contains([1], var.no_number), 5)",
  'one(false ? var.sizes : ["5"])',
  'length({ for v in [1, 2, 3, 4, 5] : "a" => v... }.a)',
];

test("expressions convert types and evaluate keys as Terraform does [slow]", (t) => {
  for (const [at, value] of evaluateWithReader(equalToFive).entries())
    t.is(value, 5, equalToFive[at]);
});

test("an unknown part makes only the results that depend on it unknown [slow]", (t) => {
  const unknown = [
    'lookup({ (data.a.b) = 5 }, "dev", 500)',
    "merge({ dev = 500 }, { (data.a.b) = 5 }).dev",
    '[data.a.b] == ["x"]',
    'length(toset([data.a.b, "x"]))',
    "try(data.a.b, 500)",
    "can(data.a.b)",
    "tostring(1 / 3)",
  ];
  for (const [at, value] of evaluateWithReader(unknown).entries())
    t.is(value, undefined, unknown[at]);
  const known = [
    "true ? 5 : data.a.b",
    'lookup(local.m, "a", data.a.b)',
    "coalesce(5, data.a.b)",
    "[data.a.b] == [] ? 500 : 5",
    "100 * 1.1 - 105",
  ];
  for (const [at, value] of evaluateWithReader(known).entries()) t.is(value, 5, known[at]);
});

test("[needs terraform] 200 generated expressions have Terraform's value, and few are unknown", (t) => {
  const expressions = [...generateExpressions(propertySeed, 200), ...equalToFive];
  const expected = evaluateWithTerraform(expressions, createTestCli(t).directory);
  const results = evaluateWithReader(expressions).map((actual, at) => ({
    expression: expressions[at],
    actual,
    expected: expected[at],
  }));
  const decided = results.filter(({ actual }) => actual !== undefined);
  t.deepEqual(
    decided.filter((each) => !isDeepStrictEqual(each.actual, each.expected)),
    [],
  );
  t.true(results.length - decided.length <= 5, "at most 5 are unknown");
  t.true(expected.filter((value) => value === "error").length <= 70, "most are valid");
});
