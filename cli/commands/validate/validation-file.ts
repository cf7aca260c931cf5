/** Rows that a reader brings: what `quorate validate --json` prints under `parameters`. */

import { resolve } from "node:path";
import * as v from "valibot";
import { mostSamples } from "../../../scenarios/validation/model.ts";
import { models } from "../../../scenarios/validation/models.ts";
import type { Figure, Row } from "../../../scenarios/validation/row.ts";
import { configOf, type Parameters } from "../../../scenarios/validation/validate.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import type { Io } from "../../io.ts";
import {
  count,
  isObject,
  listOf,
  oneOfThese,
  onlyOf,
  parseJson,
  partsOf,
  text,
  wholeFrom,
} from "../../reading/stored-parts.ts";
import { readText } from "../../reading/text-file.ts";
import { systemReason, UsageError } from "../../usage-error.ts";

const finite = v.custom<number>((value) => Number.isFinite(value), "a number");

const figure = {
  model: oneOfThese(Object.keys(models)),
  with: v.optional(v.custom<Figure["with"]>(isSettings, "an object of texts and numbers"), {}),
  measure: text,
  samples: v.exactOptional(wholeFrom(1, mostSamples)),
};

const rowParts = {
  ...figure,
  table: v.optional(text, "your rows"),
  row: text,
  published: v.union([finite, onlyOf(figure)], "a number, or a figure of another model"),
  tolerance: v.custom<number>((value) => Number(value) >= 0, "a number from 0"),
  side: v.exactOptional(oneOfThese(["above", "below"])),
  source: v.optional(text, "your own"),
};

const parts = { seed: v.optional(count, 1), rows: listOf(onlyOf(rowParts)) };

/** @throws UsageError that says which part of the file is wrong, what it should be, and the nearest name */
export function readParameters(io: Io, path: string): Parameters {
  const document = parseJson(textOf(io, path), path);
  // The whole of what `--json` prints will do, too.
  const asked =
    isObject(document) && isObject(document.parameters) ? document.parameters : document;
  if (Array.isArray(asked)) {
    throw new UsageError(`${path} is a list: expected an object with that list under "rows"`);
  }
  const { seed, rows } = partsOf(onlyOf(parts), asked, path);
  if (rows.length === 0) throw new UsageError(`${path} has no rows: expected some under "rows"`);
  refuseOthers(asked, parts, path);
  return {
    seed,
    rows: rows.map((each, index) => {
      const where = `${path}: rows[${index}], "${each.row}"`;
      refuseOthers((asked as { readonly rows: readonly unknown[] }).rows[index], rowParts, where);
      const own = checked(each, where);
      return { ...each, ...own, published: expectedOf(each, own, where) };
    }),
  };
}

/** A misspelt part that may be left out would otherwise be left out unseen. */
function refuseOthers(given: unknown, known: object, where: string): void {
  const unknown = Object.keys(given as object).find((name) => !Object.hasOwn(known, name));
  if (unknown === undefined) return;
  throw new UsageError(
    `${where}: there is no part "${unknown}"${didYouMean(unknown, Object.keys(known))}`,
  );
}

const unitOf = ({ model, measure }: Figure): string => models[model]!.measures[measure]!.unit;

/** What is published, if it can be a figure of this measure. */
function expectedOf(
  { published, tolerance }: { readonly published: number | Asked; readonly tolerance: number },
  own: Figure,
  where: string,
): Row["published"] {
  const unit = unitOf(own);
  if (typeof published !== "number") {
    const other = checked(published, `${where}, published`);
    if (unitOf(other) === unit) return other;
    throw new UsageError(
      `${where}: ${own.measure} cannot be held against ${other.measure}: expected a figure of the same unit`,
    );
  }
  for (const [name, value] of Object.entries({ published, tolerance })) {
    if (unit !== "share" || (value >= 0 && value <= 1)) continue;
    throw new UsageError(
      `${where}: "${name}" is ${value}, and ${own.measure} is a share: expected a number from 0 to 1`,
    );
  }
  return published;
}

function textOf(io: Io, path: string): string {
  try {
    return readText(resolve(io.directory, path));
  } catch (error) {
    throw new UsageError(`cannot read ${path}: ${systemReason(error)}`);
  }
}

type Asked = Omit<Figure, "samples"> & Partial<Pick<Figure, "samples">>;

/** The figure alone, with as many samples as the model usually takes if it does not say. */
function checked({ model: name, with: given, measure, samples }: Asked, where: string): Figure {
  const model = models[name]!;
  const { measures, settings, usualSamples } = model;
  if (!Object.hasOwn(measures, measure)) {
    throw new UsageError(
      `${where}: ${name} has no measure "${measure}"${didYouMean(measure, Object.keys(measures))}`,
    );
  }
  const unknown = Object.keys(given).find((each) => !Object.hasOwn(settings, each));
  if (unknown !== undefined) {
    const hint = didYouMean(unknown, Object.keys(settings));
    throw new UsageError(`${where}: ${name} has no setting "${unknown}"${hint}`);
  }
  try {
    configOf(model, given);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new UsageError(`${where}: ${error.message}`);
  }
  return { model: name, with: given, measure, samples: samples ?? usualSamples };
}

function isSettings(value: unknown): boolean {
  const kinds = ["string", "number", "boolean"];
  return isObject(value) && Object.values(value).every((each) => kinds.includes(typeof each));
}
