import test from "ava";
import { claims } from "../../../scenarios/catalog/claims.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import type { ListedClaim } from "./list-claims.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

test("claims are listed by group, with the scenarios that demonstrate them", async (t) => {
  const { code, out, err } = await createTestCli(t).type("list", "--claims");
  t.is(code, 0);
  t.is(err, "");
  t.true(out.startsWith("W   write path\nW1  "));
  t.regex(out, /\nF3 {2}.+ {2}all-well\n {4}.* +two-cases\n/);
  t.regex(out, /\nW1 .+ {2}no scenario\n/);
  t.true(
    out.endsWith("\ndemonstrated: 5 of 50 claims; `quorate run --claims ID` checks one\n"),
    out.slice(-80),
  );
  for (const line of out.split("\n")) t.true(line.length <= 100, line);
});

test("--json lists the same claims", async (t) => {
  const { out } = await createTestCli(t).type("list", "--claims", "--json");
  const listed: readonly ListedClaim[] = JSON.parse(out);
  t.deepEqual(
    listed.map(({ id }) => id),
    Object.keys(claims),
  );
  t.deepEqual(
    listed.find(({ id }) => id === "F3"),
    {
      id: "F3",
      group: "leader failure, CAP and PACELC",
      statement: claims.F3!,
      scenarios: ["all-well", "two-cases"],
    },
  );
});

test("every claim that a scenario names is in the table, and every metric belongs to one of its claims [slow]", async (t) => {
  const { out } = await createTestCli(t).with({ scenarios }).type("list", "--json");
  const listed: readonly {
    readonly name: string;
    readonly claims: readonly string[];
    readonly figures: Readonly<Record<string, readonly string[]>>;
  }[] = JSON.parse(out);
  t.true(listed.length > 8);
  for (const { name, claims: named, figures } of listed) {
    for (const id of named) t.truthy(claims[id], `${name}: ${id}`);
    for (const id of Object.keys(figures)) {
      t.true(named.includes(id) || (id === "–" && named.length === 0), `${name}: ${id}`);
    }
  }
});
