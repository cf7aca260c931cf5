/** The real figures are from MongoDB 8.3.7 and the Node.js driver 7.10.1. */

import test from "ava";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { holds, type Scenario, scenario } from "../../engine/scenario.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { listColumns } from "../../fault-matrix/columns.ts";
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

/** Returns the types of the reads that ran, and the warnings. */
function describeRun(source: Scenario, settings = {}) {
  const { measures, warnings = [], verdict } = simulate(source, { seed: 1, settings }).cases[0]!;
  const types = ["strong", "eventual", "index"].filter(
    (type) => measures[`${type}ReadLatencyP50`] !== undefined,
  );
  return `${verdict}, ${types.join(" and ")}: ${warnings.join()}`;
}

const parse = (keys: string, workload = "") =>
  parseScenario(`
systems: [mongodb]
workload: { rate: 20/s, keys: 2, ${workload} }
duration: 1s
${keys}`);

const secondary = { readPreference: "secondary" };
const usesLocal = /^holds, eventual: with readPreference=secondary, .* default read concern local/;
const hasNoEffect = /^holds, strong: readPreference=secondary has no effect, because all reads/;
const keptFor = (check: string) => new RegExp(`^holds, strong: .*no effect, because ${check}`);

for (const [name, keys, workload, settings, expected] of [
  ["a file's preference", "settings: { readPreference: secondary }", "", {}, usesLocal],
  ["a preference from --set", "", "", secondary, usesLocal],
  ["no preference", "", "", {}, /^holds, strong: $/],
  ["the preference primary", "", "", { readPreference: "primary" }, /^holds, strong: $/],
  ["eventual reads", "", "reads: eventual", secondary, /^holds, eventual: $/],
  ["strong reads", "", "reads: strong", secondary, hasNoEffect],
  ["100% strong reads", "", "strongReads: 100%", secondary, hasNoEffect],
  ["some strong reads", "", "strongReads: 50%", secondary, /^holds, strong and eventual: $/],
  ["a chosen default", "settings: { strongReadLevel: linearizable }", "", secondary, hasNoEffect],
  ["its old name", "", "", { ...secondary, strongReads: "linearizable" }, hasNoEffect],
  ["another level", "", "", { ...secondary, strongReadLevel: "majority" }, /^holds, eventual: $/],
  ["no weak level", "", "", { ...secondary, eventualReadLevel: "linearizable" }, hasNoEffect],
  ["no reads", "", "writes: 100%", secondary, /no effect, because no request reads/],
  ["increments", "", "requests: read-then-put", secondary, /no effect, because all reads/],
  ["linearizable", "expect: { holds: [linearizable] }", "", secondary, usesLocal],
  ["no-stale-reads", "expect: { holds: [no-stale-reads] }", "", secondary, usesLocal],
  [
    "a metric of strong reads",
    "expect: { metrics: { strongReadLatencyP50: { max: 1s } } }",
    "",
    secondary,
    keptFor("strongReadLatencyP50"),
  ],
  ["another check", "expect: { holds: [all-served] }", "", secondary, usesLocal],
  [
    "expected stale reads",
    "settings: { maxApplyDelay: 300ms }\nexpect: { violated: { no-stale-reads: it lags } }",
    "",
    secondary,
    usesLocal,
  ],
] as const) {
  test(`the read level and its warning, with ${name}`, async (t) => {
    t.regex(describeRun(await parse(keys, workload), settings), expected);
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

test("a preference replaces only the default level of the library's workloads", (t) => {
  const run = (level: { reads?: string }, expect = [] as ReturnType<typeof holds>[]) =>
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
          ...level,
        }),
        duration: seconds(1),
        cases: [{ system: mongodb({ readPreference: "secondary" }), expect }],
      }),
    );
  t.regex(run({}), usesLocal);
  t.regex(run({ reads: "strong" }), hasNoEffect);
  t.regex(run({}, [holds(linearizable)]), keptFor("linearizable"));
});

test("the cells of a fault matrix share the read level that the file's expectations need", async (t) => {
  const listSettings = async (expect: string) => {
    const text = `systems: [mongodb]\nsettings: { readPreference: secondary }\n${expect}`;
    return (await listColumns({ name: "f.yaml", text, tables: [] }, {})).columns[0]!.description
      .settings;
  };
  t.deepEqual(await listSettings(""), secondary);
  t.deepEqual(await listSettings("expect: { holds: [strong-reads-linearizable] }"), {
    ...secondary,
    strongReadLevel: "linearizable",
  });
});
