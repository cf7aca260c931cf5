import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { getSystemChecks } from "../../../properties/contracts/system-checks.ts";
import { fillPageTemplate } from "../../../scripts/page-template.test-helper.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import { fuzzGenerators } from "../../systems/registry/fuzz-generators.ts";

const page = new URL("../../../docs/generated/guarantees.md", import.meta.url);

const declared = () =>
  [...fuzzGenerators].map(([name, draw]) => ({
    name,
    guarantees: getSystemChecks(draw(createStreams(1)("fuzz")).system).guarantees ?? [],
  }));

test("every database declares durability, convergence, recovery and progress", (t) => {
  for (const { name, guarantees } of declared()) {
    for (const wanted of ["durability", "convergence", "recovery", "progress"]) {
      t.true(
        guarantees.some(({ kind }) => kind === wanted),
        `${name}: ${wanted}`,
      );
    }
  }
});

test("the manual lists the declared guarantees [golden]", (t) => {
  const tables = declared().map(({ name, guarantees }) => {
    const rows = guarantees.map(
      ({ kind, property, scope }) => `| ${kind} | \`${property.name}\` | ${scope} |\n`,
    );
    return `\n## ${name}\n\n| guarantee | check | levels and faults |\n| --- | --- | --- |\n${rows.join("")}`;
  });
  const expected = fillPageTemplate("guarantees", { tables: tables.join("") });
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(page, expected);
  t.is(readFileSync(page, "utf8"), expected);
});
