import test from "ava";
import type { FaultBand } from "../results/run-result.ts";
import { formatSetupLine, type LabeledSetup, summarizeFaults } from "./setup-line.ts";

const crash = (summary: string, from = 1e6) =>
  ({ name: "crash", about: "storage-a-1", summary, from, until: from + 2e6 }) as FaultBand;

const createCase = (label: string, database: string, ...faults: FaultBand[]): LabeledSetup => ({
  label,
  database,
  faults: summarizeFaults(faults),
});

const format = (...input: Parameters<typeof formatSetupLine>) =>
  formatSetupLine(...input)?.replace(/\s/g, " ");

test("databases that describe one fault in their own terms share a sentence", (t) => {
  const cases = [
    createCase("a", "A", crash("the leader (storage-a-1) crashed")),
    createCase("b", "B", crash("the primary (storage-b-1) crashed")),
  ];
  t.is(format(cases), "A and B. From 1 s to 3 s, the leader crashed.");
});

test("the detail decides how many of the cases' different faults are described", (t) => {
  const cases = [
    createCase("calm", "A"),
    createCase("early", "A", crash("x crashed")),
    createCase("late", "A", crash("x crashed", 5e6)),
  ];
  const early = 'A. In "early", from 1 s to 3 s, x crashed.';
  t.is(format(cases, "brief"), "A. Faults of 2 s.");
  t.is(format(cases), `${early} Other cases have other faults.`);
  t.is(format(cases, "full"), `${early} In "late", from 5 s to 7 s, x crashed.`);
});

test("a study of an earlier release has no setups, and so no line", (t) => {
  t.is(format([]), undefined);
});

test("a role is named in place of its zone only if the cases have it in different zones", (t) => {
  const outage = (zone: string) => ({
    ...crash(`zone ${zone} failed`),
    roleSummary: "the leader's zone failed",
  });
  const createCases = (zone: string) => [
    createCase("x", "A", outage("a")),
    createCase("y", "B", outage(zone)),
  ];
  t.is(format(createCases("a")), "A and B. From 1 s to 3 s, zone a failed.");
  t.is(format(createCases("b")), "A and B. From 1 s to 3 s, the leader's zone failed.");
  t.regex(format(createCases("b"), "full")!, /"x", .* zone a failed\. In "y", .* zone b failed\.$/);
});

test("the duration of a constant load does not follow another case's phases", (t) => {
  const phases = "10 requests/s for 1 s, then 80 for 1 s";
  const cases = [
    { ...createCase("a", "A"), load: "40 requests/s", duration: "2 s" },
    { ...createCase("b", "A"), load: phases },
  ];
  t.is(format(cases), `A, 40 requests/s for 2 s, or ${phases}. No faults.`);
});
