import test from "ava";
import { renderStoredPage } from "./stored-page.ts";

test("names are escaped, and a very long list reports how many runs it omits", (t) => {
  const entry = {
    kind: "run",
    name: "<i>one</i>",
    seeds: "7",
    options: "",
    verdict: "holds",
  } as const;
  const entries = Array(20_000).fill({ ...entry, sentence: "It holds. ".repeat(30) });
  const page = renderStoredPage({ name: "store", entries });
  t.true(page.length < 2_000_000, `${page.length}`);
  t.false(page.includes("<i>"));
  t.regex(page, /1\d,\d{3} older results not listed/);
});
