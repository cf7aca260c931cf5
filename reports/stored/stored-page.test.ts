import test from "ava";
import { storedPage } from "./stored-page.ts";

test("names are text, and a list of very many runs says how many it leaves out", (t) => {
  const entry = {
    kind: "run",
    name: "<i>one</i>",
    seeds: "7",
    options: "",
    verdict: "holds",
  } as const;
  const entries = Array(20_000).fill({ ...entry, sentence: "It holds. ".repeat(30) });
  const page = storedPage({ name: "store", entries });
  t.true(page.length < 2_000_000, `${page.length}`);
  t.false(page.includes("<i>"));
  t.regex(page, /1\d,\d{3} older ones not listed/);
});
