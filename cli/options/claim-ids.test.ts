import test from "ava";
import { claimGroups, claims } from "../../scenarios/catalog/claims.ts";
import { claimGroupLetter, readClaimIds } from "./claim-ids.ts";

test("an ID selects one claim, and a letter selects its whole group", (t) => {
  t.deepEqual(readClaimIds(["W2"]), [{ id: "W2", byId: true }]);
  t.deepEqual(
    readClaimIds(["R"]).map(({ id, byId }) => [id, byId]),
    [
      ["R1", false],
      ["R2", false],
      ["R3", false],
    ],
  );
});

test('"all" selects every claim', (t) => {
  t.deepEqual(
    readClaimIds(["all"]).map(({ id }) => id),
    Object.keys(claims),
  );
});

test("each claim is returned once and in table order, however it was selected", (t) => {
  t.deepEqual(readClaimIds([" r2 ,R", "W7"]), [
    { id: "W7", byId: true },
    { id: "R1", byId: false },
    { id: "R2", byId: true },
    { id: "R3", byId: false },
  ]);
});

for (const [given, near] of [
  ["W0", "W1"],
  ["W99", "W7"],
  ["WW2", "W2"],
  ["2", "W2"],
] as const) {
  test(`the suggestion for ${given} is ${near}`, (t) => {
    t.throws(() => readClaimIds([given]), {
      name: "UsageError",
      message: `unknown claim "${given}": did you mean ${near}? \`quorate list --claims\` shows all 50`,
    });
  });
}

test("every claim is one sentence and belongs to a named group", (t) => {
  for (const [id, statement] of Object.entries(claims)) {
    t.regex(id, /^[A-Z][1-9]$/);
    t.truthy(claimGroups[claimGroupLetter(id)], id);
    t.regex(statement, /^[A-Z].{20,99}[^.]\.$/, id);
  }
});

test("the claims of a group are numbered consecutively from 1", (t) => {
  for (const letter of Object.keys(claimGroups)) {
    const ids = Object.keys(claims).filter((id) => claimGroupLetter(id) === letter);
    t.deepEqual(
      ids,
      [...ids.keys()].map((index) => `${letter}${index + 1}`),
    );
    t.true(ids.length > 0, letter);
  }
});
