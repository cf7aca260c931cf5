/** Builds a scenario from a parsed file or object. See docs/scenario-files.md. */

import { leadPictures } from "../../properties/results/lead.ts";
import { FaultError } from "../../sim/faults/fault-error.ts";
import { Fingerprint } from "../../sim/kernel/trace/fingerprint.ts";
import { extendCapacityModel, getCapacityModel } from "../engine/case-demand.ts";
import { type EditInputs, pathListers } from "../engine/overrides/edit-scenario.ts";
import { resolveVariation } from "../engine/overrides/setting-names.ts";
import { shortenScenario } from "../engine/overrides/shorten-scenario.ts";
import type { DescriptionFlags, ScenarioOrigin } from "../engine/overrides/variants.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import { type Case, type Scenario, scenario } from "../engine/scenario.ts";
import { computeSettleTime } from "../engine/settle-time.ts";
import { planSteps } from "../engine/timeline.ts";
import { isObject } from "../inputs/parsing.ts";
import { combineCases, listEditablePaths, splitCases } from "./cases.ts";
import { addControls, selectEdits } from "./controls.ts";
import { markEditedExpectations, readDemonstration, toDemonstration } from "./demonstration.ts";
import { assignSettings, readSharedClient } from "./deployment/assignments.ts";
import { configureSystem } from "./deployment/configure-system.ts";
import { type LayoutSetting, listDynamoTimeouts, listLayoutSettings } from "./deployment/layout.ts";
import { type FileSystem, readSystems, type SystemModules } from "./deployment/systems.ts";
import { readTableFields, type TableReader } from "./deployment/table.ts";
import type { ParsedDocument } from "./document.ts";
import { applyEdits, readVary } from "./edits.ts";
import { Entry } from "./entry.ts";
import { bindExpectations } from "./expect/case-expectations.ts";
import { readExpectations } from "./expect/expectations.ts";
import { answerMetrics } from "./expect/metrics.ts";
import { readFailureRates } from "./failure-rates.ts";
import { type FileFault, rejectMissingIndexes } from "./faults.ts";
import { type FileSetup, readFileSetup } from "./file-setup.ts";
import { type FileNote, formatNotes } from "./notes.ts";
import { toFlagEdits } from "./option-edits.ts";
import { ProbeNotes, withPlacementProbe } from "./placement-fallback.ts";
import { readPresentation } from "./presentation.ts";
import { readEnding, readRandomFaults } from "./run-options.ts";
import { seedSchema } from "./schema/schema.ts";
import { readSeeds } from "./seeds.ts";
import type { FileColumn } from "./system-case.ts";
import { createCase, describeFittedDefault, describeMissingUnits } from "./system-case.ts";
import { toTenant, withoutClients } from "./tenants.ts";
import {
  guardUnmodeledKeys,
  type KeyReport,
  rejectUnusedKeys,
  reportUnusedKeys,
} from "./unused-keys.ts";
import { findSizeError } from "./workload-size.ts";

export interface ParseScenarioOptions {
  /** The name of the scenario, and of the file in error messages. Default "scenario.yaml". */
  readonly name?: string;
  /**
   * Receives a sentence for each key that only some of the listed systems follow, and for each
   * assumed setting that can decide an expectation. The same sentences are in the scenario's `source`.
   * A note about the placement comes with the first run, and is in its result's `source`.
   */
  readonly onNote?: (sentence: string) => void;
  /**
   * Parses the table file that `table` names, such as "template.yaml#Orders". For a text, return
   * `parseTable(text).described`, from `quorate/tools`. If omitted, the table must be inline.
   */
  readonly readTable?: TableReader;
}

export type ReadOptions = ParseScenarioOptions & EditInputs;

/** The text of a scenario, and its parsed form. */
export interface ScenarioSource {
  readonly text: string;
  readonly document: ParsedDocument;
  readonly options: ReadOptions;
  /** Tests have validated the file, so loading it need not simulate its start. */
  readonly isValid?: boolean;
  /** The caller runs the cases next, which finds the errors of `validateCase`, but not their keys. */
  readonly skipsAssembly?: boolean;
}

export const defaultFileName = "scenario.yaml";

const missingSystems = "expected a line such as systems: [mongodb, cassandra:QUORUM]";

/**
 * Reads the parts of the file that need no system's code, once for each of its cases.
 *
 * @param only the position of the one case to read
 */
export function openSource(
  source: ScenarioSource,
  changes: ScenarioOrigin["edits"] = {},
  only?: number,
) {
  const { flags = {}, readTable: readFile } = source.options;
  const edits = selectEdits(source.document, changes);
  const edited = applyEdits(source.document, edits);
  new Entry(edited).rejectMissingSpace();
  if (!isObject(edited.data))
    new Entry(edited).fail(`the file is not a scenario: ${missingSystems}`);
  const tables: { from: string; described: ReturnType<TableReader> }[] = [];
  const readTable: TableReader = (from) => {
    if (from === flags.table?.from) return flags.table.described;
    const known = tables.find((each) => each.from === from);
    if (known === undefined) tables.push({ from, described: readFile!(from) });
    return (known ?? tables.at(-1)!).described;
  };
  const flagEdits = toFlagEdits(flags);
  const cases = splitCases(edited, edits, flagEdits);
  const isBesideTable = cases.some(({ document }) => "table" in (document.data as object));
  const context = { readTable: (readFile ?? flags.table) && readTable, isBesideTable, flags };
  const probeNotes = new ProbeNotes();
  const shared = { source, edits, flagEdits, tables, probeNotes };
  return cases.flatMap((each, position) =>
    position === (only ?? position)
      ? { ...each, ...shared, position, setup: readFileSetup(new Entry(each.document), context) }
      : [],
  );
}

type OpenedCase = ReturnType<typeof openSource>[number];

export interface ParsedScenario {
  readonly scenario: Scenario;
  readonly notes: readonly FileNote[];
  readonly probeNotes?: ProbeNotes | undefined;
}

export const attachNotes = ({ scenario, notes }: ParsedScenario): Scenario => ({
  ...scenario,
  source: [scenario.source, ...formatNotes(notes)].join("; "),
});

type ParsedCase = ParsedScenario & {
  readonly keys: KeyReport;
  readonly uncut: readonly Pick<Case, "tenants">[];
};

/** @param modules the code for each of the opened cases */
export function readScenarioSource(
  opened: readonly OpenedCase[],
  modules: readonly SystemModules[],
): ParsedScenario {
  const parts = opened.map((each, index) => readCase(each, modules[index]!));
  rejectUnusedKeys(parts.map(({ keys }) => keys));
  const scenarios = parts.map((part) => part.scenario);
  const fileCases = opened.flatMap(({ fileCase }) => fileCase ?? []);
  const combined = fileCases.length === 0 ? scenarios[0]! : combineCases(scenarios, fileCases);
  const { setup, source, edits, probeNotes } = opened[0]!;
  const { fields } = setup;
  const notes = parts.flatMap((part) => part.notes);
  const demonstration = readDemonstration(fields.demonstration);
  const readCases = (others: ScenarioOrigin["edits"]) =>
    openSource({ ...source, isValid: true }, others).flatMap(
      (each, index) => readCase(each, modules[index]!).scenario.cases,
    );
  const onNote = demonstration ? (note: FileNote) => notes.push(note) : undefined;
  const given = addControls(
    combined,
    source.document,
    combined.file!,
    fileCases,
    readCases,
    onNote,
  );
  const vary = fields.vary?.attempt(() => resolveVariation(given.file!.vary, given)) ?? {};
  const built = { ...given, file: { ...given.file!, vary } };
  pathListers.set(built.file!, () => listEditablePaths(applyEdits(source.document, edits)));
  const cases = guardUnmodeledKeys(built.cases, notes);
  // An answer may name a tenant that starts after a workload that an option has cut.
  const uncut = parts.flatMap((part) => part.uncut);
  const described = built.cases.map((each, at) => ({ ...each, ...uncut[at] }));
  const presentation = readPresentation(fields, { ...built, cases: described }, fileCases);
  const read = { ...built, ...presentation, cases };
  return {
    scenario: scenario(demonstration ? toDemonstration(read, demonstration, fileCases) : read),
    notes,
    ...(scenarios.some(({ topology }) => topology.probePlacement) && { probeNotes }),
  };
}

function readCase(opened: OpenedCase, modules: SystemModules): ParsedCase {
  const { source, edits, flagEdits, document, fileCase, tables, setup } = opened;
  const file = new Entry(document);
  const { text, options } = source;
  const { name = defaultFileName } = options;
  const { fields, faults, layout, load } = setup;
  const { workload, duration } = load;
  const { topology } = layout;
  const { picture } = fields;
  fields.$schema?.string("a path");
  const systemList =
    fields.systems ??
    fileCase?.entry.fail("the case has no system: expected a key such as system: mongodb") ??
    file.fail(`the file lists no systems: ${missingSystems}`);
  const all = readSystems(systemList, setup, modules);
  if (fileCase && all.length > 1)
    systemList.fail("a case runs one system: list only one here, and give other cases a system");
  const layoutSettings = [...listLayoutSettings(layout, file), ...listDynamoTimeouts(layout, file)];
  const systems = configureRunnable(all, setup, layoutSettings);
  for (const { file, system } of setup.table.updates ? systems : [])
    modules.dynamodb!.validateUpdates(setup, { ...file.deployment, system });
  const runnable = systems.map(({ system }) => system);
  const context = {
    systems: runnable,
    tenants: setup.tenants.map(({ entry }) => entry.key),
    faultStart: faults.map(({ spec }) => spec.from).sort((one, other) => one - other)[0],
    hasTimeline: Boolean(fields.randomFaults ?? Object(fields.faults?.value).length),
    source: fields.source?.line(),
  };
  const shared = readExpectations(fields.expect, context);
  const earlierCases = fileCase?.earlierNames;
  const expectations = readExpectations(fileCase?.expect, { ...context, earlierCases }, shared);
  const omitted = all.flatMap(({ heading: name, obstacle: reason, system, expect }) => {
    if (reason === undefined) return [];
    const expected = readExpectations(expect, { ...context, systems: [system] }, expectations);
    return { name, reason, hasExpectations: expected.length > 0 };
  });
  const forOthers: FileColumn["forOthers"] = {
    layout: layoutSettings.map(({ entry: _, ...setting }) => setting),
    hasSettings: fields.settings !== undefined,
    table: setup.table,
    readClient: (system) => readSharedClient(fields.client, system),
    bindExpectations: (deployed, heading) =>
      bindExpectations(expectations, deployed, heading, false),
    deployTable: async () =>
      (await import("./deployment/dynamodb.ts")).deployFileTable(setup, systemList, undefined)
        .deployment!,
  };
  const cases = systems.map((each, index) => {
    const own = { ...context, systems: [each.system] };
    const expected = readExpectations(each.file.expect, own, expectations);
    const reread = createRereader(opened, modules, index);
    const created = extendCapacityModel(createCase(each, setup, expected, forOthers), { reread });
    return markEditedExpectations(created, expected, edits);
  });
  const keys = reportUnusedKeys(systems, setup, layoutSettings);
  const notes = [
    ...keys.notes,
    ...systems.flatMap(describeFittedDefault),
    ...systems.flatMap(describeMissingUnits),
    ...describeMissingLag(setup),
  ];
  const canPlan = () =>
    cases.some(({ table }) =>
      setup.loads.some((it) => getCapacityModel(table)?.canPlan(it.workload)),
    );
  const sizeError = findSizeError(setup, name, canPlan);
  const whole = scenario({
    name,
    question: fields.question?.line() ?? "",
    ...(picture && { lead: { picture: picture.oneOf(leadPictures, "the name of a picture") } }),
    source: name,
    file: {
      vary: readVary(fields.vary),
      edits,
      ...(Object.keys(flagEdits).length > 0 && { flagEdits }),
      hasSeeds: fields.seeds !== undefined,
      ...(fields.seed && { seed: fields.seed.number(seedSchema) }),
      ...(fields.failureRates && { failureRates: readFailureRates(fields.failureRates) }),
      ...(fields.requireFaultEffects && {
        requireFaultEffects: fields.requireFaultEffects.boolean(),
      }),
      ...(sizeError && { sizeError }),
      hash: hashDescription(opened),
      content: { name, text, tables },
    },
    figures: { "–": answerMetrics },
    ...(setup.tenants.length === 0
      ? { topology, workload }
      : {
          topology: withoutClients(topology),
          tenants: setup.tenants.map((tenant) => toTenant(tenant, tenant.load.workload)),
        }),
    ...readRandomFaults(fields.randomFaults),
    faults: faults.map(({ spec }) => spec),
    duration,
    // The checks of convergence and recovery run only if each system gets its recovery time.
    settle: computeSettleTime({}, runnable),
    ...readEnding(fields.ending),
    ...(fields.seeds && { seeds: readSeeds(fields.seeds) }),
    cases,
    ...(omitted.length > 0 && { omitted }),
  });
  const built = setup.cutAt === undefined ? whole : shortenScenario(whole, setup.cutAt);
  const uncut = cases.map(({ tenants }) => ({ ...(tenants && { tenants }) }));
  const parsed = { scenario: built, notes, keys, uncut };
  if (source.isValid) return parsed;
  rejectMissingIndexes(faults, setup.table);
  for (const [index, each] of source.skipsAssembly ? [] : cases.entries())
    validateCase(whole, each, faults, fields.workload ?? systems[index]!.file.entry);
  const hasPlacement = Object(fields.topology?.value).placement !== undefined;
  if (hasPlacement || !fields.faults || sizeError) return parsed;
  const position = fields.faults.describe("", "key");
  return { ...parsed, scenario: scenario(withPlacementProbe(built, position, opened.probeNotes)) };
}

/** @param index the position of a system among those of the case */
const createRereader =
  ({ source, edits, position }: OpenedCase, modules: SystemModules, index: number) =>
  (load: DescriptionFlags["load"], keepsEdit = (_: string) => true): Scenario => {
    const options = {
      ...source.options,
      flags: { ...source.options.flags, load, skipsStart: true },
    };
    const paths = Object.fromEntries(Object.entries(edits).filter(([path]) => keepsEdit(path)));
    const [opened] = openSource({ ...source, options, isValid: true }, paths, position);
    const read = readCase(opened!, modules).scenario;
    return { ...read, cases: [read.cases[index]!] };
  };

function hashDescription({ source, tables }: OpenedCase): string {
  const fingerprint = new Fingerprint();
  // A table's notes can contain paths, which differ between machines.
  const described = tables.map((each) => ({ ...each.described, notes: undefined }));
  fingerprint.addText(JSON.stringify([source.document.data, described]));
  return fingerprint.hex();
}

function configureRunnable(
  all: readonly FileSystem[],
  setup: FileSetup,
  layoutSettings: readonly LayoutSetting[],
) {
  const runnable = selectRunnable(all, setup);
  const { topology, entry } = setup.layout;
  const context = {
    zones: topology.zones,
    membership: planSteps(topology, undefined).membership,
    hasOwnNodes: entry !== undefined,
    topology: setup.fields.topology,
  };
  const assignments = assignSettings(all, setup.fields, layoutSettings);
  return runnable.map((each) => configureSystem(each, assignments[all.indexOf(each)]!, context));
}

const capacityKeys = /[wr]cu$|^(onDemand|updateTable|partitions|start|tableClass|pitr|consumers)$/i;

/** Leaves out the systems that cannot run the workload, unless none would remain. */
function selectRunnable(all: readonly FileSystem[], { fields, actions, layout }: FileSetup) {
  const runnable = all.filter(({ obstacle }) => obstacle === undefined);
  const { entry, heading, obstacle } = all[0]!;
  if (runnable.length === 0) entry.fail(`${heading} cannot run this workload: ${obstacle}`);
  if (runnable.some(({ deployment }) => deployment !== undefined)) return runnable;
  const action = actions.find(({ kind }) => kind !== "drain-node");
  action?.value.fail(`${action.kind} applies only to dynamodb, which systems does not list`, "key");
  const limit =
    Object.values(readTableFields(fields.table)).find(({ key }) => capacityKeys.test(key)) ??
    Object.values(layout.routers).find(Boolean);
  limit?.fail(`${limit.key} applies only to dynamodb, which systems does not list`, "key");
  return runnable;
}

function describeMissingLag({ fields: { picture }, table }: FileSetup): readonly FileNote[] {
  if (
    picture?.value !== "lag" ||
    table.indexes.length > 0 ||
    table.stream ||
    table.kinesis ||
    table.regions
  )
    return [];
  const describe = () =>
    "this run has no GSI, stream or second Region, so it has no lag to draw: add one, such as table: {indexes: [{partitionKey: state}]}";
  return [{ position: picture.describe(""), describe }];
}

/** Assembles the case, which finds unknown fault targets and unsupported requests. */
function validateCase(
  built: Scenario,
  scenarioCase: Case,
  faults: readonly FileFault[],
  fallback: Entry,
): void {
  const heading = scenarioCase.column!.name;
  try {
    const options = {
      seed: built.seeds.first,
      changes: {},
      roles: "initial",
      onlyValidates: true,
    } as const;
    // Random faults differ by seed, so they cannot make an entry of the timeline invalid.
    const { randomFaults: _, ...planned } = built;
    prepare({ ...planned, cases: [scenarioCase] }, options);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const fault = error instanceof FaultError ? faults[error.location?.index ?? -1] : undefined;
    (fault?.entry ?? fallback).failWith(error, `${heading}: `);
  }
}
