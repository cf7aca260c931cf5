import test from "ava";
import { renderAnimation } from "../../reports/film/film-section.ts";
import { checkAnimation, recordCases } from "./animation-oracle.test-helper.ts";

test("an isolated client's timeout is shown at its time, with its retry", async (t) => {
  const file = {
    systems: ["dynamo:R1W1"],
    workload: { rate: "20/s", keys: 4, writes: "50%" },
    faults: [{ at: "2s", isolate: "b", for: "4s" }],
    duration: "7s",
  };
  const recording = (await recordCases({ file, seed: 54 }))[0]!;
  const incident = recording.result.facts!.incidents!.find(({ kind }) => kind === "outage")!;
  const animation = recording.films![incident.id]!;
  const step = animation.steps.at(-1)!;
  t.is(step.at, step.from + 1e6);
  t.regex(step.text, /times out after 1\ss.* retries, and is served/);
  t.deepEqual([...checkAnimation(animation, incident, recording)], []);

  const steps = [{ ...step, at: 0, client: "other", text: step.text.split(".")[0]! }];
  t.deepEqual(
    [...checkAnimation({ ...animation, steps }, { ...incident, until: 0 }, recording)].map(
      (each) => each.split(":")[0],
    ),
    ["no overlap", "order", "client not drawn", "caption", "time"],
  );
  const { markup } = renderAnimation({ animation, operations: [] }, { id: "film" });
  t.true(markup.includes('<rect class="film-cut"'));
  t.false(markup.includes('<path class="film-cut"'));
});

test("PostgreSQL's outage shows the promotion that ended it [long]", async (t) => {
  const file = {
    systems: ["postgres"],
    workload: { rate: "10/s", keys: 20 },
    faults: [{ at: "4s", crash: "leader", for: "40s" }],
    duration: "50s",
  };
  const { films, postures } = (await recordCases({ file, seed: 54 }))[0]!;
  t.is(
    films!["outage-1"]!.steps.find(({ name }) => name === "promotion")?.from,
    postures.find(({ as }) => as === "being promoted")!.from,
  );
});
