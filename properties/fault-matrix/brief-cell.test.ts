import test from "ava";
import { abbreviateCell } from "./brief-cell.ts";
import type { MatrixCell } from "./matrix-types.ts";

/** Zone a is cut off. `blocked` lists the requests that fail, such as "a write". */
function createCell(blocked: readonly string[], fields: Partial<MatrixCell> = {}): MatrixCell {
  const clients = ["a", "b"].flatMap((zone) =>
    ["read", "write"].map((access) =>
      blocked.includes(`${zone} ${access}`)
        ? { zone, access, state: "unavailable", share: 1 }
        : { zone, access, state: "no-effect" },
    ),
  );
  const facts = { zones: [{ zone: "a", isCutOff: true }] };
  return { verdict: "holds", summary: "", impact: { clients }, facts, ...fields } as MatrixCell;
}

const minority = ["a read", "a write"];

test("a short cell keeps lost data, a wrong result and a failed check beside any outage", (t) => {
  const scorecard = {
    lost: { tone: "bad", text: "3 writes lost" },
    consistency: { tone: "bad", text: "Not linearizable" },
  } as const;
  for (const blocked of [[], minority, [...minority, "b write"]])
    for (const stored of [{}, { facts: undefined }]) {
      const cell = createCell(blocked, { scorecard, verdict: "broken", ...stored });
      for (const omitsMinority of [true, false])
        t.regex(
          abbreviateCell(cell, omitsMinority).text,
          /3 writes lost; not linearizable;.* check failed$/,
        );
    }
  t.is(
    abbreviateCell(createCell([], { verdict: "unknown" }), false).text,
    "none seen; check unknown",
  );
});

test("a short cell omits only the unavailability that the note on partitions states", (t) => {
  const cell = createCell(minority, { cap: { text: "CP" } });
  const omitted = "until the fault ends in zone a";
  t.deepEqual(abbreviateCell(cell, true), { text: "only in zone a", omitted });
  t.deepEqual(abbreviateCell(cell, false), {
    text: "until the fault ends in zone a; reads unavailable in zone a; CP",
  });
  t.deepEqual(abbreviateCell(createCell([...minority, "b read"]), true), {
    text: "only in zone a; reads unavailable in zone b",
    omitted,
  });
  t.deepEqual(abbreviateCell(createCell([...minority, "b write"]), true), {
    text: "until the fault ends",
  });
});
