/** Programs for the compiler, which also reports an `@ts-expect-error` line that has no error. */

export const arbitraryTypes = `import * as fc from "fast-check";
import * as q from "quorate";

const scenario = q.buildScenario({ systems: "dynamodb" });
const faults = q.randomFaults(scenario);
q.everyScenarioHolds(fc.constant(scenario));
fc.property(faults, (list) => list.every((fault) => fault.from >= 0));
fc.tuple(faults, fc.nat()).map(([list, index]) => list[index]?.kind);
fc.record({ faults }).map((drawn) => drawn.faults.map((fault) => fault.kind));
fc.oneof(faults, fc.constant([])).map((list) => list.length);
fc.nat().chain(() => faults).map((list) => list.length);
fc.array(faults.chain((list) => fc.nat(list.length)).filter((count) => count > 0));
export const annotated: fc.Arbitrary<q.Scenario> = q.generatedScenarios({
  system: q.dynamodb(),
  checks: [],
  topology: fc.constant(scenario.topology),
  workload: (context) => fc.oneof(q.scriptedWorkloads(context), q.randomWorkloads()),
});
// @ts-expect-error
fc.property(faults, (list) => list.size > 0);
// @ts-expect-error
faults.chain(() => fc.nat()).map((count) => count.length);
// @ts-expect-error
q.everyScenarioHolds(fc.nat());
`;

export const drawnTypes = `import * as fc from "fast-check";
import { everyScenarioHolds, type ScenarioDescription } from "quorate";

const at = fc.nat().map((n) => n + "ms");
everyScenarioHolds(fc.record({
  systems: fc.constant("dynamodb"),
  faults: fc.array(fc.record({ at, crash: fc.constantFrom("leader") })),
}));
const computed = fc.tuple(at, fc.constantFrom("crash", "pause")).map(([at, kind]) => ({
  systems: "dynamodb",
  table: { stream: true, indexes: [{ partitionKey: "state", projection: "all" }] },
  workload: { reads: "strong" },
  faults: [{ at, [kind]: "leader" }, { at: 0, partition: [["a"], ["b", "c"]] }, { at, heal: true }],
  expect: { metrics: { longestOutage: { max: "1s" } } },
}));
everyScenarioHolds(computed);
const action = fc.constantFrom({ crash: "leader" }, { pause: "leader" }, { "packet-loss": 0.1 });
const entry = fc.tuple(at, action).map(([at, fault]) => ({ at, for: "1s", ...fault }));
everyScenarioHolds(fc.array(entry).map((faults) => ({ systems: ["dynamodb", "mongodb"], faults })));
everyScenarioHolds(at.chain((duration) => fc.record({
  systems: fc.constantFrom("dynamodb", "cassandra:ONE"),
  duration: fc.option(fc.constant(duration), { nil: undefined }),
  workload: fc.record({ writes: fc.double(), keys: fc.nat() }, { requiredKeys: [] }),
  faults: fc.tuple(fc.oneof(entry, fc.record({ at, "slow-link": at }))),
})));
declare const annotated: fc.Arbitrary<ScenarioDescription>;
everyScenarioHolds(annotated);
// @ts-expect-error
everyScenarioHolds(fc.nat().map((crash) => ({ systems: "dynamodb", faults: [{ at: "1s", crash }] })));
// @ts-expect-error
everyScenarioHolds(fc.record({ systems: fc.constant("dynamodb"), duration: fc.nat() }));
`;

export const validDescriptions = `import { buildScenario, crash, seconds } from "quorate";
import type { ScenarioDescription, TimelineEntry } from "quorate";

const systems = "dynamodb";
declare const text: string;
declare const kind: "crash" | "pause";
declare const part: Omit<TimelineEntry, "at">;
declare const texts: Record<string, string>;
declare const description: ScenarioDescription;
const widened = [{ at: "1s", "slow-link": "5ms", jitter: 0 }, { at: "2s", heal: true }];
buildScenario(description);
buildScenario({ cases: [{ name: "a", system: systems }], randomFaults: { kinds: [text] } });
buildScenario({ ...description, duration: text, settings: texts, faults: widened });
buildScenario({ systems, faults: [{ at: text, ...part }, { at: "1s", [kind]: "leader" }, ...widened] });
buildScenario({ systems, faults: [{ at: "1s", for: "1s", ...texts }, { at: "1s", "packet-loss": true }] });
buildScenario({ systems, faults: [{ at: "1s", ...(text ? { crash: "a" } : { "slow-disk": "a", factor: 3 }) }] });
buildScenario({ systems, faults: [{ at: "1s", crash: "leader", factor: undefined }] });
buildScenario({ systems, faults: text ? [{ at: "1s", crash: "a" }] : [] });
buildScenario({ systems, faults: [crash({ machine: "a", from: seconds(1), until: seconds(2) })] });
buildScenario({ systems, settings: { nodeFailureTimeout: "9s", bug: text, "client.timeout": "1s", [text]: 1 } });
buildScenario({ systems, settings: { leaderLease: "1s" }, client: { timeout: "1s" }, duration: "5 seconds" });
buildScenario({ systems, duration: JSON.parse(text), faults: [JSON.parse(text)], settings: JSON.parse(text) });
buildScenario({ systems, faults: JSON.parse(text) });
buildScenario<"dynamodb", string>({ systems, duration: "1s" });
[description].map((each) => buildScenario(each));
export const setting = description.settings?.[text];
export const generic = <Text extends string, Entry extends TimelineEntry, List extends TimelineEntry[], Settings extends typeof texts>(
  value: Text, entry: Entry, list: List, settings: Settings,
) => [
  buildScenario({ systems, duration: value, settings: { leaderLease: value } }),
  buildScenario({ systems, faults: [{ at: value, crash: value }] }),
  buildScenario({ systems, faults: [entry, { ...entry, at: "1s" }] }),
  buildScenario({ systems, faults: list, settings }),
];
`;

export const invalidDescriptions = `import { buildScenario, type TimelineEntries } from "quorate";
${[
  'faults: [{ at: "1s", crash: 5 }]',
  'faults: [{ at: "1s", "slow-link": 50 }]',
  'faults: [{ at: "1s", "packet-loss": ["a"] }]',
  'faults: [{ at: "1s", crash: "leader", factor: 3 }]',
  'faults: [{ at: "1s", crash: "leader", pause: "leader" }]',
  'faults: [{ at: "1s", crash: "leader" }, { at: "2s", heal: "all", for: "1s" }]',
  'faults: [{ at: "1s", crsh: "leader" }]',
  'duration: "5"',
  'settings: { leaderLeese: "1s" }',
  'client: { timeot: "1s" }',
]
  .map((keys) => `// @ts-expect-error\nbuildScenario({ systems: "dynamodb", ${keys} });`)
  .join("\n")}
// @ts-expect-error
buildScenario({ duration: "1s" });
export const exact: TimelineEntries["slow-disk"] = { at: "1s", "slow-disk": "leader", factor: 3 };
// @ts-expect-error
export const empty: TimelineEntries["crash"] = { at: "1s" };
`;

export const documentedKeys = `import type * as q from "quorate";
export type File = q.ScenarioDescription;
export type Entries = q.TimelineEntries[keyof q.TimelineEntries];
`;
