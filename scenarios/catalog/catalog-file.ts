/**
 * Turns a scenario file of the catalog into a named scenario. It runs as the file does, but has the
 * shape of a scenario in code, on which flags, `compare` and programs rely.
 */

import { resolveClientSettings } from "../engine/runner/prepare/client-settings.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import {
  type SystemFactories,
  type SystemModules,
  toSystemModules,
} from "../inputs/scenario-file/deployment/systems.ts";
import { servesRequests } from "../inputs/scenario-file/expect/expectations.ts";
import { openSource, readScenarioSource } from "../inputs/scenario-file/scenario-reader.ts";
import { catalogScenario } from "./catalog-scenario.ts";
import type { Topic } from "./topics.ts";

type Mapping = Readonly<Record<string, unknown>>;

interface CatalogFile extends Mapping {
  readonly cases?: readonly Mapping[];
  /** The last key of the file. A copy does not have it. */
  readonly catalog: {
    readonly topic: Topic;
    /** The metrics that summarize each claim of `claims.ts`. */
    readonly claims?: Readonly<Record<string, readonly string[]>>;
    /** The key metrics of a scenario without a claim. */
    readonly metrics?: readonly string[];
    readonly comparedQuestion?: string;
    /** The case that `compare` runs: the name of a case, or the keys of another one. */
    readonly compared?: string | Mapping;
  };
}

export function readCatalogFile(
  name: string,
  { catalog, ...data }: CatalogFile,
  factories: SystemFactories,
  dynamodb?: SystemModules["dynamodb"],
) {
  const { topic, claims = {}, metrics, comparedQuestion, compared } = catalog;
  const entries = [...(data.cases ?? [{}])];
  if (typeof compared === "object") entries.push({ name: "compared", ...compared });
  const document = {
    data: { ...data, ...(data.cases && { cases: entries }) },
    locate: (path: readonly unknown[]) => `${name}.yaml: ${path.join(".")}`,
  };
  const opened = openSource({ text: "", document, options: { name }, isBuiltIn: true });
  const modules = opened.map(({ setup }) => toSystemModules(setup, factories, dynamodb));
  const read = readScenarioSource(opened, modules).scenario;
  const { shared, cases } = shareSetup(
    read.cases.map((each) => toCodeCase(each, read, data.cases !== undefined)),
    entries,
  );
  const { name: _, ...otherCase } = typeof compared === "object" ? cases.pop()! : cases[0]!;
  const figures = Object.entries({ ...claims, "–": metrics ?? [] }).filter(([, it]) => it.length);
  const { question, answer, lead, source, seeds, swarm } = read;
  return catalogScenario({
    ...{ name, topic, question, source, seeds, cases },
    ...(comparedQuestion && { comparedQuestion }),
    ...(answer && { answer }),
    ...(lead && { lead }),
    ...(swarm && { swarm }),
    claims: Object.keys(claims),
    ...(figures.length > 0 && { figures: Object.fromEntries(figures) }),
    ...(compared && {
      compared: cases.find((each) => each.name === compared) ?? { ...otherCase, expect: [] },
    }),
    topology: read.topology,
    duration: read.duration,
    ...shared,
  });
}

/** Returns a case with all of its setup, without what marks it as a user's and without defaults. */
function toCodeCase(fileCase: Case, read: Scenario, isNamed: boolean): Case {
  const { name, system, workload, tenants, drain, readsBackWrites } = fileCase;
  const { topology = read.topology, faults = read.faults, duration = read.duration } = fileCase;
  const { warmStart, placement, ...layout } = topology;
  const expect = fileCase.expect
    .filter(({ property }) => property !== servesRequests)
    .map(({ isRequired: _, ...each }) => each);
  const invariants = expect.filter(
    ({ property, expected }) => property.kind === "invariant" && expected === "broken",
  );
  const defaults: Mapping = resolveClientSettings(system, {}, {});
  const client = Object.entries(fileCase.client ?? {}).filter(([key, it]) => it !== defaults[key]);
  return {
    ...(isNamed && { name: name! }),
    system,
    expect: expect.filter((each) => !invariants.includes(each)),
    ...(invariants.length > 0 && {
      breaksInvariants: Object.fromEntries(invariants.map((it) => [it.property.name, it.because!])),
    }),
    topology: {
      ...layout,
      ...(warmStart && { warmStart }),
      ...(placement && placement !== "fixed" && { placement }),
    },
    ...(workload && { workload }),
    ...(tenants && { tenants }),
    ...(client.length > 0 && { client: Object.fromEntries(client) }),
    faults,
    duration,
    settle: fileCase.settle ?? read.settle!,
    ...(drain && { drain }),
    ...(readsBackWrites && { readsBackWrites }),
  };
}

/** The fields that cases can share, each with the keys by which a case of the file changes it. */
const sharedFields = {
  topology: ["topology"],
  workload: ["workload", "tenants", "phases"],
  tenants: ["workload", "tenants", "phases"],
  client: ["client"],
  faults: ["faults"],
  duration: ["duration"],
  settle: [],
} as const;

/** Moves what the file says for all cases to the scenario, where a program can replace it. */
function shareSetup(fullCases: readonly Case[], entries: readonly Mapping[]) {
  const shared: Record<string, unknown> = {};
  const cases = fullCases.map((each) => ({ ...each }));
  for (const field of Object.keys(sharedFields) as (keyof typeof sharedFields)[]) {
    const plain = entries.findIndex((entry) => sharedFields[field].every((key) => !(key in entry)));
    const value = fullCases[field === "topology" ? Math.max(0, plain) : plain]?.[field];
    if (value === undefined || fullCases.some((each) => each[field] === undefined)) continue;
    shared[field] = value;
    for (const each of cases)
      if (JSON.stringify(each[field]) === JSON.stringify(value)) delete each[field];
  }
  return { shared: shared as Partial<Scenario>, cases };
}
