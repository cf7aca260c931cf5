/**
 * Crosses expectations that cannot be met with the places where a user can write them, with flags,
 * and with commands. Every cell must fail, be refused, or name the expectation in its verdict.
 */

import { rmSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { ExecutionContext } from "ava";
import * as fc from "fast-check";
import * as library from "../../../api/index.ts";
import {
  createProject,
  failingCheck,
  formatModule,
  formatProtocol,
  formatSpread,
  idleInvariant,
  rollbackFields,
  rollbackFile,
  weakMongoDb,
} from "./project.test-helper.ts";

const plain = {
  systems: ["dynamodb"],
  duration: "2s",
  topology: { roundTrip: "60ms" },
  workload: { rate: "12/s", keys: 1, writes: "60%" },
  controls: { lease: { set: "leaderLease", values: ["4s"] } },
};
const increments = { ...plain, workload: { rate: "12/s", keys: 1, requests: "read-then-put" } };

interface FalseExpectation {
  /** Matches its label. */
  readonly label: RegExp;
  readonly code: string;
  readonly expect?: object;
  readonly file?: object;
  readonly fields?: string;
  readonly system?: string;
  readonly protocol?: object;
}

const kinds: Record<string, FalseExpectation> = {
  "a bound": {
    label: /write p99/,
    expect: { metrics: { writeLatencyP99: { max: "0.001ms" } } },
    code: `q.holds(q.metricWithin("writeLatencyP99", { max: 1 }))`,
  },
  "a failing check": {
    label: /no lost updates/,
    expect: { holds: ["no-lost-updates"] },
    file: increments,
    code: "q.holds(q.noLostUpdates)",
    fields: `workload: q.openLoop({ arrivals: q.poisson({ perSecond: 12 }), keys: q.uniformKeys({ keys: 1 }), mix: { increment: 1 }, reads: "strong" }),
      topology: (({ topology, cases }) => cases[0].topology ?? topology)(q.buildScenario(${JSON.stringify(plain)})),`,
  },
  "a check that is not guaranteed": {
    label: /acknowledged writes survive/,
    expect: { holds: ["acknowledged-writes-survive"] },
    file: {
      ...rollbackFile,
      settings: { writeConcern: 1 },
      controls: { lease: { set: "client.timeout", values: ["4s"] } },
    },
    code: "q.holds(q.acknowledgedWritesSurvive)",
    fields: rollbackFields,
    system: weakMongoDb,
  },
  "a check with nothing to examine": {
    label: /no lost updates/,
    expect: { holds: ["no-lost-updates"] },
    code: "q.holds(q.noLostUpdates)",
    protocol: { guarantee: "q.noLostUpdates" },
  },
  "an expected failure": {
    label: /acknowledged writes survive is violated/,
    expect: { violated: ["acknowledged-writes-survive"] },
    code: `q.breaks(q.acknowledgedWritesSurvive, "expected")`,
  },
  "a custom check": {
    label: /"mine"/,
    code: `q.holds(${failingCheck})`,
    protocol: { guarantee: failingCheck },
  },
  "an idle invariant": {
    label: /"mine"/,
    code: `q.holds(${idleInvariant})`,
    protocol: { invariant: idleInvariant },
  },
  "an event": { label: /split-started/, code: `q.reached("split-started")` },
};

interface Subject {
  /** A scenario file's data, or a module's text. */
  readonly content: object | string;
  readonly flags?: string;
}

function listPlaces(kind: FalseExpectation): Record<string, Subject> {
  const { expect, code, fields, protocol, file = plain, system = "q.dynamodb()" } = kind;
  const own = `system: ${system}, expect: [${code}]`;
  const first = { name: "one", client: { timeout: "7s" } };
  const answered = { ...file, demonstration: true, answer: "It depends." };
  return {
    ...(expect && {
      "a file": { content: { ...file, expect } },
      "a file's second case": { content: { ...file, cases: [first, { name: "two", expect }] } },
      "a copy": { content: { ...file, demonstration: true, expect } },
      "a copy with an answer": { content: { ...answered, expect } },
      "a path": { content: answered, flags: `--set expect=${JSON.stringify(expect)}` },
    }),
    "a module": { content: formatModule(`{ ${own} }`, fields) },
    "a module's second case": {
      content: formatModule(
        `{ name: "one", system: ${system}, expect: [] }, { name: "two", ${own} }`,
        fields,
      ),
    },
    "a spread": { content: formatSpread(own, fields) },
    ...(protocol && { "a protocol": { content: formatProtocol(protocol) } }),
  };
}

/** The flags of each modifier, and the library's options if it has any. The bug has no effect here. */
const listModifiers = (setting: string): Record<string, [string, object?]> => ({
  none: ["", {}],
  set: [`--set ${setting}=4s`, { settings: { [setting]: "4s" } }],
  unlisted: [`--set ${setting}=5s`, { settings: { [setting]: "5s" } }],
  control: ["--set lease=4s"],
  vary: [`--vary ${setting}=4s,5s`, { vary: { [setting]: ["4s", "5s"] } }],
  system: ["--system postgres"],
  rate: ["--rate 15/s"],
  duration: [`--duration ${setting === "leaderLease" ? 3 : 28}s`],
  random: ["--faults random:2", { randomFaults: 2 }],
  noFaults: ["--faults none"],
  bug: ["--bug old-entry-stays", { bug: "old-entry-stays" }],
  seeds: ["--seeds 1..2"],
  mainOnly: ["--main-only"],
});

export const everyModifier = Object.keys(listModifiers(""));
const except = (...names: string[]) => everyModifier.filter((name) => !names.includes(name));
const basic = ["none", "set", "unlisted", "random", "bug"];

type Call = (q: typeof library, scenario: library.Scenario, options?: object) => unknown;

/** The modifiers that each runner accepts, and its command or call. */
const runners: Record<string, [string[], string | Call]> = {
  run: [everyModifier, "run FILE --seed 1 --no-shrink --no-report"],
  overview: [
    except("control", "vary", "seeds"),
    "run plain.yaml FILE --seed 1 --no-shrink --no-report",
  ],
  compare: [
    ["none", "set", "control", "rate", "duration", "random", "seeds"],
    "compare FILE --seed 1 --no-report SYSTEMS",
  ],
  sweep: [except("seeds"), "sweep FILE --seeds 1..2 --no-shrink --out out"],
  fuzz: [basic, "fuzz FILE --seeds 1..2 --no-shrink --out out"],
  simulate: [basic, (q, scenario, options) => q.simulate(scenario, options)],
  study: [
    [...basic, "vary"],
    (q, scenario, options) => q.study(scenario, { seeds: 2, ...options }),
  ],
  everySeedHolds: [
    basic,
    (q, scenario, options) => q.everySeedHolds(scenario, { seeds: 2, shrinkBudget: 0, ...options }),
  ],
  everyScenarioHolds: [
    ["none"],
    (q, scenario) =>
      q.everyScenarioHolds(fc.constant(scenario), { seed: 1, runs: 1, shrinkBudget: 0 }),
  ],
};

async function callLibrary(call: () => unknown) {
  const { warn } = console;
  let printed = "";
  console.warn = (line) => (printed += line);
  try {
    const { verdict = "holds", checkSummary = "" } = Object(await call());
    return { code: verdict === "holds" ? 0 : 1, text: printed + checkSummary };
  } catch (error) {
    if (error instanceof TypeError) throw error;
    return { code: (error as Error).name === "RangeError" ? 254 : 1, text: `${error}` };
  } finally {
    console.warn = warn;
  }
}

/** Without the network partition, or on another database, no acknowledged write is lost. */
const canBeMet = ({ system }: FalseExpectation, runner: string, modifier: string) =>
  system !== undefined && (runner === "fuzz" || modifier === "noFaults" || modifier === "system");

export const subjects = Object.entries(kinds)
  .flatMap(([name, kind]) =>
    Object.entries(listPlaces(kind)).map(([place, subject]) => ({ name, kind, place, ...subject })),
  )
  .map((subject, index) => ({
    ...subject,
    /** The modifiers of `run` in the check: a third of them, except in a place with few subjects. */
    checkedModifiers: everyModifier.filter(
      (name, at) => name === "none" || subject.place === "a protocol" || at % 3 === index % 3,
    ),
  }));

export async function checkCells(
  t: ExecutionContext,
  { kind, place, content, flags = "" }: (typeof subjects)[number],
  selectModifiers: (runner: string, accepted: string[], position: number) => Iterable<string>,
): Promise<void> {
  const isModule = typeof content === "string";
  const [file, text] = isModule ? ["./mine.mjs", content] : ["mine.yaml", JSON.stringify(content)];
  const { type, path } = createProject(t, { [file]: text, "plain.yaml": JSON.stringify(plain) });
  const { q, default: scenario } = isModule
    ? await import(pathToFileURL(path(file)).href)
    : { q: library, default: await library.parseScenario(text) };
  const modifiers = listModifiers(kind.system ? "client.timeout" : "leaderLease");
  const ownSystem = place === "a protocol" ? "store" : kind.system ? "mongodb" : "dynamodb";
  const systems = place === "a file's second case" ? "" : `--systems ${ownSystem},postgres`;
  const runCell = (runner: string | Call, modifier: string) => {
    const [modifierFlags, options] = modifiers[modifier]!;
    if (typeof runner !== "string") return callLibrary(() => runner(q, scenario, options));
    rmSync(path("out"), { recursive: true, force: true });
    const command = modifier === "seeds" ? runner.replace("--seed 1", "") : runner;
    return type(
      `${command.replace("FILE", file).replace("SYSTEMS", systems)} --jobs 1 ${flags} ${modifierFlags}`,
    );
  };
  const wrong: string[] = [];
  for (const [position, [runnerName, [accepted, runner]]] of Object.entries(runners).entries()) {
    if (flags && typeof runner !== "string") continue;
    for (const modifier of selectModifiers(runnerName, accepted, position)) {
      if (canBeMet(kind, runnerName, modifier)) continue;
      const { code, text: said } = await runCell(runner, modifier);
      const named = said.match(/The expectations? .*? not checked/g)?.join() ?? "";
      // A refusal proves nothing if the scenario itself is invalid.
      const isRefused = code === 254 && (modifier !== "none" || runnerName === "fuzz");
      if (!(code === 1 || code === 2 || isRefused || (code === 0 && kind.label.test(named))))
        wrong.push(`${runnerName} with ${modifier}: exit code ${code}, ${said}`);
    }
  }
  t.deepEqual(wrong, [], wrong.join("\n"));
}
