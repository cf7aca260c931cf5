import { measureText, valueText } from "./measure-text.ts";
import { testRule } from "./rule-table.test-helper.ts";

testRule(
  "each unit has its own format",
  (value: number, unit: string) => measureText({ value, unit }),
  [
    [Number.NaN, "ms", "none"],
    [900_000, "µs", "900 ms"],
    [9_000, "ms", "9 s"],
    [0.9, "s", "900 ms"],
    [0.25, "share of reads", "25 % of reads"],
    [1_234, "count", "1,234"],
    [12, "1/s", "12 /s"],
    [2.5, "$", "$2.50"],
    [2_500_000, "µ$", "$2.50"],
    [1, "shards", "1 shard"],
    [2, "shards", "2 shards"],
    [1, "loss", "1 loss"],
  ],
);

testRule("an exact value omits a unit that its name has", valueText, [
  ["pagesPerQuery", { value: 5, unit: "pages" }, "5"],
  ["depth", { value: 5, unit: "pages" }, "5 pages"],
  ["hitShare", { value: 0.5, unit: "share" }, "50 %"],
  ["pagesPerQuery", { value: 5, unit: "pages", lower: 5, upper: 9 }, "5 pages to 9 pages"],
]);
