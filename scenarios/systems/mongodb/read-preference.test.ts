/** The real figures are from MongoDB 8.3.7 and the Node.js driver 7.10.1. */

import test from "ava";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { type Scenario, scenario } from "../../engine/scenario.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { runEachSystem } from "../../scenario-file/run-file.test-helper.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import { mongodb } from "../mongodb.ts";

async function measureFailures(readPreference: string, file: string, seed: number) {
  const text = `systems: [{ system: mongodb, settings: { readPreference: ${readPreference} } }]${file}`;
  const { verdict, facts } = simulate(await parseScenario(text), { seed }).cases[0]!;
  const { total, served, failures } = facts!.requests!;
  return { verdict, failures, percent: 100 * (1 - served / total) };
}

const pausedSecondary = `
client: { timeout: 2s }
topology: { zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }
workload: { rate: 20/s, writes: 0%, reads: eventual, keys: 20 }
faults: [{ at: 1s, pause: follower, for: 15s }]
duration: 16s`;

const pausedPrimary = `
client: { timeout: 3s }
topology: { zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }
workload: { rate: 10/s, writes: 0%, reads: eventual, keys: 20 }
faults: [{ at: 2s, pause: primary, for: 30s }]
duration: 32s`;

const noPrimary = `
workload: { rate: 10/s, writes: 20% }
faults: [{ at: 3s, kill: [primary, follower] }]
duration: 20s`;

for (const [fault, file, preference, real, min, max] of [
  ["a hung secondary", pausedSecondary, "secondary", "2.4 to 5.9", 1.5, 6],
  ["a hung secondary", pausedSecondary, "secondaryPreferred", "0 to 6.6", 1.5, 6],
  ["a hung secondary", pausedSecondary, "nearest", "2.4 to 4.6", 1.5, 5],
  ["a hung primary", pausedPrimary, "nearest", "2.0", 0.8, 3],
  ["a hung primary", pausedPrimary, "primary", "44", 30, 45],
  ["a hung primary", pausedPrimary, "primaryPreferred", "37", 30, 45],
  ["no primary", noPrimary, "primary", "88 to 89", 80, 92],
  ["no primary", noPrimary, "primaryPreferred", "15 to 19", 12, 22],
] as const) {
  test(`with ${fault}, ${preference} fails about the real ${real}% of requests [slow]`, async (t) => {
    for (const seed of [1, 2, 3]) {
      const { percent, failures, verdict } = await measureFailures(preference, file, seed);
      t.true(percent >= min && percent <= max, `seed ${seed}: ${percent}%`);
      t.is(verdict, "holds");
      if (file === noPrimary && preference !== "primary")
        t.true(failures.every(({ access }) => access === "write"));
    }
  });
}

test("a router avoids a hung secondary too", async (t) => {
  const file = `${pausedSecondary}\nsettings: { shards: 1 }`;
  const { percent } = await measureFailures("secondary", file, 1);
  t.true(percent > 1.5 && percent < 6, `${percent}%`);
});

for (const [name, keys] of Object.entries({
  "at a fixed rate": "workload: { rate: 30/s, writes: 0%, reads: eventual, keys: 20 }",
  "from a worker's first read": "workload: { workers: 1, thinkTime: 100ms, writes: 0% }",
  "through a router": "workload: { rate: 30/s, writes: 0% }\nsettings: { shards: 1 }",
})) {
  test(`nearest reads only from the local data center, ${name}`, async (t) => {
    const [run] = await runEachSystem(`
systems: [{ system: mongodb, settings: { readPreference: nearest } }]
topology: { dataCenters: { x: { nodes: 1 }, y: { nodes: 1 }, z: { nodes: 1 } }, roundTrip: 80ms }
duration: 4s
${keys}`);
    t.true(run!.attempts.length > 90);
    t.true(run!.metric("eventualReadLatencyMax") < 20);
  });
}

/** Returns the types of the reads that ran, or the error. */
function describeRun(source: Scenario, settings = {}) {
  try {
    const { measures } = simulate(source, { seed: 1, settings }).cases[0]!;
    return ["strong", "eventual"].filter((type) => measures[`${type}ReadLatencyP50`]).join(" and ");
  } catch (error) {
    return (error as RangeError).message;
  }
}

const secondary = { readPreference: "secondary" };
const isStrong = /^readPreference=secondary has no effect, because only the primary serves/;

for (const [name, keys, workload, settings, expected] of [
  ["a file's preference", "settings: { readPreference: secondary }", "", {}, /^eventual$/],
  ["a preference from --set", "", "", secondary, /^eventual$/],
  ["no preference", "", "", {}, /^eventual$/],
  ["the preference primary", "", "reads: strong", { readPreference: "primary" }, /^strong$/],
  ["strong reads", "", "reads: strong", secondary, isStrong],
  ["100% strong reads", "", "strongReads: 100%", secondary, isStrong],
  ["some strong reads", "", "strongReads: 50%", secondary, /^strong and eventual$/],
  [
    "another level",
    "",
    "reads: strong",
    { ...secondary, strongReadLevel: "majority" },
    /^eventual$/,
  ],
  ["no weak level", "", "", { ...secondary, eventualReadLevel: "linearizable" }, isStrong],
  ["no reads", "", "writes: 100%", secondary, /no effect, because no request reads/],
  ["increments", "", "requests: read-then-put", secondary, /^eventual$/],
  ["strong increments", "", "requests: read-then-put, reads: strong", secondary, isStrong],
  [
    "a check of strong reads",
    "expect: { holds: strong-reads-linearizable }",
    "",
    secondary,
    /^eventual$/,
  ],
] as const) {
  test(`the read level, with ${name}`, async (t) => {
    const text = `systems: [mongodb]\nworkload: { rate: 20/s, keys: 2, ${workload} }\nduration: 1s\n${keys}`;
    t.regex(describeRun(await parseScenario(text), settings), expected);
  });
}

test("a preference also applies to queries of an index [slow]", async (t) => {
  const [run] = await runEachSystem(`
systems: [mongodb]
settings: { readPreference: secondary }
table: { name: orders, indexes: [{ name: state, partitionKey: state }] }
workload: { rate: 20/s, requests: { put: 1, query: 1 }, index: state }
duration: 1s`);
  const levels = run!.attempts.flatMap((each) => (each.kind === "query" ? each.consistency : []));
  t.deepEqual([...new Set(levels)], ["eventual"]);
});

test("a workload in code must choose reads that can follow a preference", (t) => {
  const run = (level: { reads?: string }) =>
    describeRun(
      scenario({
        name: "library",
        topology: {
          ...region,
          zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
        },
        workload: openLoop({
          arrivals: poisson({ perSecond: 20 }),
          writes: 0.5,
          keys: uniformKeys({ keys: 2 }),
          reads: "strong",
          ...level,
        }),
        duration: seconds(1),
        cases: [{ system: mongodb({ readPreference: "secondary" }), expect: [] }],
      }),
    );
  t.regex(run({}), isStrong);
  t.is(run({ reads: "eventual" }), "eventual");
});
