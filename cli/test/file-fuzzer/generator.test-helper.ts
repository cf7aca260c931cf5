/**
 * Generates scenario files by walking their JSON Schema, so a new key with choices or examples is
 * drawn without a change here. The reader is never used as a filter, which would hide its defects.
 */

import * as fc from "fast-check";
import { scenarioFileSchema } from "../../../scenarios/scenario-file/schema/schema.ts";
import { createDraw, type Draw } from "./draw.test-helper.ts";
import type { FileData } from "./file-data.test-helper.ts";
import { type KeyRules, keyRules } from "./key-rules.test-helper.ts";
import { themes } from "./themes.test-helper.ts";

export interface Schema {
  readonly description?: string;
  readonly type?: string | readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly examples?: readonly unknown[];
  readonly minimum?: number;
  readonly $ref?: string;
  readonly required?: readonly string[];
}

const defaultChance = 0.12;
const themeChance = 0.4;

/** These keys depend on the others, so they are drawn last. */
const lastKeys = ["faults", "settings"];

export const scenarioFiles = (schema: Schema = scenarioFileSchema): fc.Arbitrary<FileData> =>
  fc.noBias(fc.gen()).map((generate) => {
    const file = {};
    const draw = createDraw(generate);
    const theme = draw.chance(themeChance) ? draw.pick(themes) : {};
    fillMapping(draw, theme, file, file, schema, "");
    return file;
  });

export const generateFile = async (seed: number): Promise<FileData> =>
  (await fc.sample(scenarioFiles(), { seed, numRuns: 1 }))[0]!;

/** A mapping joins the file before it is filled, so that its rules can see its earlier keys. */
function fillMapping(
  draw: Draw,
  theme: KeyRules,
  file: FileData,
  mapping: FileData,
  { properties = {} }: Schema,
  prefix: string,
): void {
  const keys = Object.keys(properties).sort((a, b) => lastKeys.indexOf(a) - lastKeys.indexOf(b));
  for (const key of keys) {
    const path = prefix + key;
    const { when, chance = defaultChance, value } = { ...keyRules[path], ...theme[path] };
    if (when !== undefined && !when(file, mapping)) continue;
    if (!draw.chance(typeof chance === "number" ? chance : chance(file, mapping))) continue;
    const schema = properties[key]!;
    const nested = findMapping(schema);
    const item = schema.items && findMapping(schema.items);
    if (value !== undefined) mapping[key] = value(draw, file, mapping);
    else if (nested !== undefined) {
      mapping[key] = {};
      fillMapping(draw, theme, file, mapping[key], nested, `${path}.`);
    } else if (item !== undefined) {
      mapping[key] = draw.pick([[{}], [{}], [{}, {}]]);
      for (const each of mapping[key]) fillMapping(draw, theme, file, each, item, `${path}.`);
    } else mapping[key] = drawValue(draw, schema, path);
    if (JSON.stringify(mapping[key]) === "{}") delete mapping[key];
  }
}

function findMapping(schema: Schema): Schema | undefined {
  const definitions: FileData = scenarioFileSchema.definitions;
  if (schema.$ref !== undefined) return findMapping(definitions[schema.$ref.split("/").at(-1)!]);
  return [schema, ...(schema.anyOf ?? [])].find(({ properties }) => properties !== undefined);
}

function drawValue(draw: Draw, schema: Schema, path: string): unknown {
  const { type, minimum, anyOf, items } = schema;
  const values = schema.enum ?? schema.examples;
  if (values !== undefined) return draw.pick(values);
  if (type === "boolean") return true;
  if (minimum !== undefined) return draw.integer(minimum, minimum + 2);
  if (anyOf !== undefined) return drawValue(draw, draw.pick(anyOf), path);
  if (items !== undefined) return [drawValue(draw, items, path)];
  throw new Error(`cannot draw ${path}: give it examples in the schema, or a key rule`);
}
