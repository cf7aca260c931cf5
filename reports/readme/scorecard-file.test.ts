import test from "ava";
import type { ComparedSystem } from "../../properties/results/comparison-result.ts";
import { renderScorecardFile } from "./scorecard-file.ts";

const createSystem = (name: string, verdict: "holds" | "broken"): ComparedSystem => ({
  name,
  figures: {},
  linearizable: {
    verdict,
    result: verdict === "holds" ? "guaranteed" : "violated",
    reason: "",
    operations: [],
  },
  checks: [],
  unsupported: [],
  broken: [],
  course: [],
});

test("the scorecard picture has one row per database, colored by its outcome", (t) => {
  const picture = renderScorecardFile({
    ...{ tool: "quorate", version: "1", scenario: "s", question: "", seed: 1, faults: [] },
    ...{ requests: { count: 2 }, loadEnds: 1e6, deadline: 1_000, window: 1e6 },
    systems: [createSystem("<one>", "holds"), createSystem("two", "broken")],
  });
  t.regex(picture, />&lt;one&gt;<.*"cell good".*>Linearizable</);
  t.regex(picture, />two<.*"cell bad".*>Not linearizable</);
});
