import { dirname } from "node:path";
import { createCaseMigration } from "../migrations/stored-names.ts";
import { readMarker } from "./output-markers.ts";

/**
 * Returns the function that gives the present name of a case in a history or a trace. These files
 * name neither their scenario nor their version, so both come from the run file in their folder.
 */
export const createCaseReader = (file: string): ((name: string) => string) =>
  createCaseMigration(readMarker(dirname(file)) ?? {});
