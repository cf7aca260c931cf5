import test from "ava";
import type {
  ComparedCheck,
  ComparedSystem,
  Comparison,
} from "../../properties/results/comparison.ts";
import { renderScorecard } from "../layout/scorecard-table.ts";
import { withResults } from "./columns.test-helper.ts";
import { createScorecard } from "./scorecard.ts";

const survives: ComparedCheck = {
  name: "acknowledged-writes-survive",
  statement: "",
  verdict: "holds",
  reason: "",
};
const violated = { verdict: "broken", reason: "", operations: [] } as const;

const createSystem = (
  figures: Readonly<Record<string, number>>,
  changes: Partial<ComparedSystem> = {},
): ComparedSystem => ({
  name: "db",
  figures: Object.fromEntries(
    Object.entries(figures).map(([name, value]) => [
      name,
      { value, unit: /vailability|stale/.test(name) ? "share" : "count" },
    ]),
  ),
  linearizable: { verdict: "holds", result: "guaranteed", reason: "", operations: [] },
  checks: [survives],
  unsupported: [],
  broken: [],
  course: [],
  ...changes,
});

const createComparison = (...systems: ComparedSystem[]): Comparison =>
  withResults({
    tool: "quorate",
    version: "1",
    scenario: "s",
    question: "",
    seed: 7,
    requests: { count: 2 },
    faults: [],
    loadEnds: 1_000_000,
    deadline: 1_000,
    window: 1_000_000,
    systems,
  });

const score = (...systems: ComparedSystem[]) => createScorecard(createComparison(...systems));
const listTexts = (system: ComparedSystem) => score(system).rows[0]!.cells.map((one) => one?.text);

test("the headline names only the databases that ran the workload", (t) => {
  const createSides = (minority: number) => ({
    writeAvailabilityMinority: minority,
    writeAvailabilityMajority: 1,
  });
  const { headline, rows } = score(
    createSystem(createSides(0), { name: "one" }),
    createSystem({ ...createSides(1), lost: 2 }, { name: "two", linearizable: violated }),
    createSystem({}, { notComparable: "it has no transactions" }),
  );
  t.is(headline, "two returned inconsistent results. two lost writes. one showed no problem.");
  t.deepEqual(rows[2]!.cells, Array(2).fill(undefined));
});

test("a violation of any check outweighs linearizability, and an assumption is marked", (t) => {
  const checks = [{ ...survives, ...violated, name: "transactions-serializable" }];
  t.deepEqual(listTexts(createSystem({}, { checks })), ["Not serializable"]);
  const control = { setting: "skew", assumed: "10ms", value: "0s", figures: {} };
  const { rows, notes } = score(
    createSystem(
      {},
      { linearizable: violated, control: { ...control, decides: ["linearizable"] } },
    ),
  );
  t.is(rows[0]!.cells[0]!.text, "Not linearizable*");
  t.regex(notes.at(-1)!, /^\* Assumes skew=10ms/);
});

test("an unknown check does not count as consistent", (t) => {
  const unknown = createSystem({}, { linearizable: { ...violated, verdict: "unknown" } });
  t.is(score(createSystem({})).headline, "db showed no problem.");
  t.is(score(unknown).headline, "db had an unknown result.");
});

test("rolled-back writes count as lost, and a loss that was not measured is absent", (t) => {
  const { rows } = score(
    createSystem({ lost: 120, acknowledgedRolledBack: 120 }),
    createSystem({ acknowledged: 1 }),
    createSystem({}, { checks: [] }),
  );
  t.deepEqual(
    rows.map(({ cells }) => cells.at(-1)?.text),
    ["120 writes lost", "None seen", undefined],
  );
});

test("the table names the settings as text, and has no check mark", (t) => {
  const settings = { commit: "local", hints: "<off>" };
  const setup = { machines: {}, faults: [], notes: [], writes: "local", writeSetting: "commit" };
  const { markup } = renderScorecard(
    score(createSystem({ lost: 1 }, { setup: { ...setup, settings } })),
  );
  t.true(markup.includes(">commit=local; hints=&lt;off&gt;<"));
  t.notRegex(markup, /✔|✓/);
});

test("only a guarantee is blue, and an anomaly that the level allows is amber", (t) => {
  const notGuaranteed = "reads can be stale";
  const { rows, headline } = score(
    ...(
      [
        { verdict: "holds", result: "guaranteed" },
        { verdict: "holds", result: "not-seen", notGuaranteed },
        { verdict: "broken", result: "violated", notGuaranteed },
        { verdict: "broken", result: "violated" },
      ] as const
    ).map((outcome) => createSystem({}, { linearizable: { ...violated, ...outcome } })),
  );
  t.deepEqual(
    rows.map(({ cells: [cell] }) => [cell?.tone, cell?.text, cell?.detail]),
    [
      ["good", "Linearizable", undefined],
      [undefined, "No violation seen", "not guaranteed"],
      ["degraded", "Not linearizable", "not guaranteed"],
      ["bad", "Not linearizable", undefined],
    ],
  );
  t.is(headline, "Of 4 configurations, 2 returned inconsistent results and 2 showed no problem.");
});

test("a failed check of the outage's length is not a violation of consistency", (t) => {
  const checks = [{ ...survives, ...violated, name: "outage", aspect: "availability" } as const];
  t.deepEqual(listTexts(createSystem({}, { checks })), ["Linearizable"]);
});

test("throttling and GSI lag have cells only in the rows that measured them", (t) => {
  const { rows } = score(
    createSystem({ availability: 0.02, throttledRequestShare: 0.98, indexLagP50: 10 }),
    createSystem({ availability: 1 }),
  );
  t.deepEqual(
    rows.map(({ cells }) => cells.slice(1).map(Boolean)),
    [
      [true, true, true],
      [true, false, false],
    ],
  );
});

test("stale index reads and conflicts between Regions are shown, with what a database lacks", (t) => {
  t.deepEqual(listTexts(createSystem({ indexOwnWriteMissRate: 1, writeConflicts: 2 })), [
    "Stale reads",
    "2 writes overwritten by another Region",
  ]);
  const missingFeatures = [{ feature: "TTL", reason: "TTL not modeled" }];
  t.is(
    score(createSystem({}, { missingFeatures })).notes.at(-1),
    "Left out on db: TTL not modeled.",
  );
});
