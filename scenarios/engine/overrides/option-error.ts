import { hideFields } from "../../../sim/parts/text/hide-fields.ts";

/** A table or workload option that does not fit the others. The message names options as flags. */
export class OptionError extends RangeError {
  /** The option's key in a scenario file, and the invalid value in it if there is one. */
  readonly path: readonly string[];
  readonly fileMessage: string;

  /** @param fileRemedy replaces the remedy in a scenario file, where it is not a flag */
  constructor(path: readonly string[], problem: string, remedy: string, fileRemedy = remedy) {
    super(`${problem}: ${remedy}`);
    this.path = path;
    this.fileMessage = `${problem}: ${fileRemedy}`;
    hideFields<OptionError>(this, "path", "fileMessage");
  }
}

export const addIndexToFile = "add it under table.indexes";
