/** Splits a scenario file into descriptions that each have one system and no timeline. */

import type { Variant } from "../../properties/results/study-result.ts";
import type { UncheckedExpectation } from "../../properties/results/verdict.ts";
import { canonicalText } from "../../sim/kernel/trace/canonical-text.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { markBuiltIn } from "../engine/expectation.ts";
import { addCaseLevel } from "../engine/level-label.ts";
import { expandControls, fillLabel, findValue } from "../engine/overrides/controls.ts";
import { decideExpectation } from "../engine/overrides/expectation-rule.ts";
import { labelGroups } from "../engine/overrides/merge-cases.ts";
import { isOwn, toUnchecked } from "../engine/overrides/own-expectations.ts";
import { expandProfiles } from "../engine/overrides/profiles.ts";
import { isBrokenOnPurpose } from "../engine/overrides/under-random-faults.ts";
import {
  type DescriptionFlags,
  isPath,
  type ScenarioOrigin,
  selectPaths,
} from "../engine/overrides/variants.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import { isObject, type JsonObject } from "../inputs/parsing.ts";
import { splitCases } from "../scenario-file/cases.ts";
import { listCaseSettings, readControlTargets } from "../scenario-file/controls.ts";
import { parseScenarioDocument } from "../scenario-file/document.ts";
import { applyEdits } from "../scenario-file/edits.ts";
import { parseScenarioFile } from "../scenario-file/scenario-file.ts";

export type FileContent = NonNullable<ScenarioOrigin["content"]>;

export interface MatrixColumn {
  readonly name: string;
  readonly source: Case;
  /** The system's name with its level, for a column that several cases share. */
  readonly systemLabel: string;
  readonly description: JsonObject;
  /** The expectations that can apply to any fault. */
  readonly expect: JsonObject;
  /** The user's other expectations. */
  readonly unchecked: readonly UncheckedExpectation[];
  readonly survives: readonly unknown[];
  /** The name of the file's case, if it has several. */
  readonly caseName: string | undefined;
  /** The paths of the file's keys that describe its own timeline. */
  readonly unused: readonly string[];
}

export async function parseContent(
  { name, text, tables }: FileContent,
  edits = {},
  flags: DescriptionFlags = {},
): Promise<Scenario> {
  const readTable = (from: string) => tables.find((each) => each.from === from)!.described;
  return (await parseScenarioFile(text, { name, readTable, flags }, edits)).scenario;
}

const toList = (value: unknown): unknown[] => [value ?? []].flat();

/** @param changes paths and settings, which become part of each description */
export async function listColumns(
  content: FileContent,
  named: Variant["values"],
  { isBuiltIn = false, flags = {} as DescriptionFlags } = {},
) {
  const document = parseScenarioDocument(content.text, content.name);
  const edits = selectPaths(named, { controls: readControlTargets(document) });
  const {
    omitted = [],
    isDemonstration,
    file,
    ...parsed
  } = await parseContent(content, edits, flags);
  const cases = parsed.cases.map((each) =>
    isBuiltIn ? { ...each, expect: each.expect.map(markBuiltIn) } : each,
  );
  if (omitted[0])
    throw new RangeError(`${omitted[0].name} cannot run this workload: ${omitted[0].reason}`);
  const entries = splitCases(applyEdits(document, edits), edits, file!.flagEdits).flatMap(
    ({ document, fileCase }) =>
      toList(Object(document.data).systems).map((each) => ({
        data: Object(document.data),
        own: Object(isObject(each) ? each : { system: each }),
        fileCase,
      })),
  );
  const given = Object.entries(expandControls(named, file?.controls)).filter(
    ([name]) => !isPath(name),
  );
  const configured = cases.map((each) => ({
    name: each.name,
    settings: listCaseSettings(each).map((setting) => {
      const [, value] = given.find(([name]) => hasName(setting, name)) ?? [];
      return value === undefined ? setting : { ...setting, value };
    }),
  }));
  const columns = cases.flatMap((each, index): MatrixColumn[] => {
    if (isDemonstration && isBrokenOnPurpose(each)) return [];
    const { data, own, fileCase } =
      entries.find((it) => it.fileCase && it.fileCase.name === each.name) ?? entries[index]!;
    if (data.phases)
      throw new RangeError(
        "a fault matrix needs a steady workload: expected workload or tenants instead of phases",
      );
    const has = ({ system }: typeof each, name: string) =>
      system.settings.some((it) => hasName(it, name));
    const changed = expandProfiles(Object.fromEntries(given), each.system);
    const settings = [
      ...Object.entries({ ...data.settings, ...own.settings }),
      ...Object.entries(changed),
    ].filter(
      ([name]) =>
        !name.startsWith("client.") &&
        (has(each, name) || !cases.some((other) => has(other, name))),
    );
    const client = given.flatMap(([name, text]) =>
      name.startsWith("client.") ? [[name.slice(7), text]] : [],
    );
    const { length, ...workload } = data.workload ?? {};
    const { warmStart, placement, ...topology } = data.topology ?? {};
    const description = {
      systems: [
        own.consistency ? { system: own.system, consistency: own.consistency } : own.system,
      ],
      table: typeof data.table === "string" ? { file: data.table } : data.table,
      // The faults name machines, whose roles must not depend on the seed.
      topology: { ...topology, placement: "fixed" },
      settings: omitIfEmpty(Object.fromEntries(settings)),
      client: omitIfEmpty({ ...data.client, ...own.client, ...Object.fromEntries(client) }),
      workload,
      tenants: data.tenants,
      ending: data.ending,
    };
    const layers = [data.expect, fileCase?.expect?.value, own.expect].map(Object);
    const { survives, violated, events } = Object.assign({}, ...layers);
    // The matrix replaces the timeline, which expected failures and counts of events describe.
    const applied = each.expect.filter(
      (it) =>
        it.key !== "violated" &&
        it.key !== "events" &&
        (survives || decideExpectation(it, "faults") === "required"),
    );
    const replaced = {
      faults: data.faults,
      randomFaults: data.randomFaults,
      duration: data.duration,
      "workload.length": length,
      "topology.warmStart": warmStart === false,
      "topology.placement": placement === "random",
      "expect.violated": violated,
      "expect.events": events,
      "cases.note": !isBuiltIn && fileCase?.note,
    };
    // A name, which results refer to, may describe a value that has changed.
    const label =
      Object.keys({ ...named, ...file!.flagEdits }).length > 0 &&
      each.label &&
      fillLabel(each.label, (it) => findValue(it, file!.controls, configured, configured[index]));
    const heading = each.column?.name ?? each.name ?? own.system;
    const name = label || (fileCase ? heading : addCaseLevel(heading, each, parsed));
    return [
      {
        name,
        description,
        survives: toList(survives),
        caseName: fileCase?.name,
        unused: Object.entries(replaced).flatMap(([path, value]) => (value ? path : [])),
        expect: mergeLimits(layers, applied),
        unchecked: each.expect
          .filter((it) => isOwn(it) && !applied.includes(it))
          .map((it) => toUnchecked(it, "the matrix replaces the scenario's faults")),
        source: each,
        systemLabel: addCaseLevel(own.system, each, parsed),
      },
    ];
  });
  return { cases, columns, failureRates: file!.failureRates };
}

/** Selects the system's columns, or else moves each case to it. It must then have their settings. */
export function selectSystem(columns: readonly MatrixColumn[], system: string): MatrixColumn[] {
  const listed = columns.filter(
    ({ name, description }) => name === system || toList(description.systems)[0] === system,
  );
  if (listed.length > 0) return listed;
  return Array.from(groupBy(columns, ({ caseName = "" }) => caseName).values(), ([first]) => ({
    ...first!,
    name: first!.caseName ?? system,
    description: { ...first!.description, systems: [system] },
  }));
}

/** The matrix replaces the faults, so cases that differ only in those share a column. */
export function mergeIdenticalColumns(columns: readonly MatrixColumn[]): readonly MatrixColumn[] {
  const groups = [
    ...groupBy(columns, ({ caseName, name, description, expect, survives }) =>
      canonicalText(caseName === undefined ? name : [description, expect, survives]),
    ).values(),
  ];
  if (groups.length === columns.length) return columns;
  const labels = labelGroups(groups.map((group) => group.map(({ caseName }) => caseName!)));
  return groups.map((group, index) => {
    return {
      ...group[0]!,
      name: labels?.[index] ?? group[0]!.systemLabel,
      unused: group.flatMap(({ unused }) => unused),
    };
  });
}

export const omitIfEmpty = (value: JsonObject) =>
  Object.values(value).some((each) => each !== undefined) ? value : undefined;

/** Writes the `applied` expectations as one `expect` key. */
function mergeLimits(layers: readonly JsonObject[], applied: Case["expect"]): JsonObject {
  const isApplied = (key: string) => applied.some((each) => each.key === key);
  const merge = (parts: readonly unknown[], prefix = "") =>
    Object.fromEntries(
      Object.entries(Object.assign({}, ...parts)).filter(([key]) => isApplied(prefix + key)),
    );
  const { maxOutage, writesResumeWithin, throttlingErrors } = merge(layers);
  const holds = [...new Set(layers.flatMap((each) => toList(each.holds)))].filter((name) =>
    isApplied(`holds.${name}`),
  );
  const metrics = omitIfEmpty(
    merge(
      layers.map((each) => each.metrics),
      "metrics.",
    ),
  );
  return {
    ...(holds.length > 0 && { holds }),
    maxOutage,
    writesResumeWithin,
    throttlingErrors,
    metrics,
  };
}
