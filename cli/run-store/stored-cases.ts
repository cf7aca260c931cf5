import { dirname } from "node:path";
import * as v from "valibot";
import { looseObjectSchema, text, texts } from "../files/file-schemas.ts";
import { readMarker } from "../formats/output-markers.ts";
import { createCaseMigration } from "../migrations/stored-names.ts";

const originSchema = looseObjectSchema({ version: text, scenario: text, changes: texts });

/**
 * Returns the function that gives the present name of a case in a history or a trace. These files
 * name neither their scenario nor their version, so both come from the run file in their folder.
 */
export function createCaseReader(file: string): (name: string) => string {
  const run = readMarker(dirname(file));
  return v.is(originSchema, run) ? createCaseMigration(run) : (name) => name;
}
