/** Splits a scenario file into descriptions that each have one system and no timeline. */

import type { Variant } from "../../properties/study/study-types.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { isBrokenOnPurpose } from "../engine/overrides/under-random-faults.ts";
import type { Scenario } from "../engine/scenario.ts";
import { isPath, type ScenarioOrigin, selectPaths } from "../engine/study/variants.ts";
import { isObject, type JsonObject } from "../inputs/parsing.ts";
import { splitCases } from "../inputs/scenario-file/cases.ts";
import { parseScenarioDocument } from "../inputs/scenario-file/document.ts";
import { applyEdits } from "../inputs/scenario-file/edits.ts";
import { parseScenarioFile } from "../inputs/scenario-file/scenario-file.ts";

export type FileContent = NonNullable<ScenarioOrigin["content"]>;

export interface MatrixColumn {
  readonly name: string;
  readonly description: JsonObject;
  /** The expectations that can apply to any fault. */
  readonly expect: JsonObject;
  readonly survives: readonly unknown[];
}

export async function parseContent(
  { name, text, tables }: FileContent,
  edits = {},
): Promise<Scenario> {
  const readTable = (from: string) => tables.find((each) => each.from === from)!.described;
  return (await parseScenarioFile(text, { name, readTable }, edits)).scenario;
}

const toList = (value: unknown): unknown[] => [value ?? []].flat();

/** @param changes paths and settings, which become part of each description */
export async function listColumns(content: FileContent, changes: Variant["values"]) {
  const edits = selectPaths(changes);
  const { cases, omitted = [], isDemonstration, file } = await parseContent(content, edits);
  if (omitted[0])
    throw new RangeError(`${omitted[0].name} cannot run this workload: ${omitted[0].reason}`);
  const entries = splitCases(
    applyEdits(parseScenarioDocument(content.text, content.name), edits),
    edits,
  ).flatMap(({ document, fileCase }) =>
    toList(Object(document.data).systems).map((each) => ({
      data: Object(document.data),
      own: Object(isObject(each) ? each : { system: each }),
      fileCase,
    })),
  );
  const given = Object.entries(changes).filter(([name]) => !isPath(name));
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
    const settings = [...Object.entries({ ...data.settings, ...own.settings }), ...given].filter(
      ([name]) =>
        !name.startsWith("client.") &&
        (has(each, name) || !cases.some((other) => has(other, name))),
    );
    const client = given.flatMap(([name, text]) =>
      name.startsWith("client.") ? [[name.slice(7), text]] : [],
    );
    const { length: _, ...workload } = data.workload ?? {};
    const { warmStart: __, ...topology } = data.topology ?? {};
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
    const { survives } = Object.assign({}, ...layers);
    const name = each.column?.name ?? each.name ?? own.system;
    return [
      {
        name,
        description,
        survives: toList(survives),
        expect: mergeLimits(isDemonstration && !survives ? [] : layers),
      },
    ];
  });
  return { columns, failureRates: file!.failureRates };
}

/** Selects a column by name, or else moves the first to this system, which must have its settings. */
export function selectSystem(columns: readonly MatrixColumn[], name: string): MatrixColumn {
  const description = { ...columns[0]!.description, systems: [name] };
  return columns.find((each) => each.name === name) ?? { ...columns[0]!, name, description };
}

export const omitIfEmpty = (value: JsonObject) =>
  Object.values(value).some((each) => each !== undefined) ? value : undefined;

/** `violated` and `events` describe the file's own timeline. */
function mergeLimits(layers: readonly JsonObject[]): JsonObject {
  const { maxOutage, writesResumeWithin, throttlingErrors } = Object.assign({}, ...layers);
  const holds = [...new Set(layers.flatMap((each) => toList(each.holds)))];
  const metrics = omitIfEmpty(Object.assign({}, ...layers.map((each) => each.metrics)));
  return {
    ...(holds.length > 0 && { holds }),
    maxOutage,
    writesResumeWithin,
    throttlingErrors,
    metrics,
  };
}
