/** The contents of a folder of stored runs, as plain data. */

import type { Outcome } from "../../properties/outcome/outcome.ts";
import type { Verdict } from "../../properties/results/verdict.ts";

export interface StoredEntry {
  readonly kind: "sweep" | "run" | "comparison";
  /** The scenario name, or a count such as "9 scenarios" for a sweep over several. */
  readonly name: string;
  /** For example, "7" or "1 to 100". */
  readonly seeds: string;
  /** The other options, in command-line form. */
  readonly options: string;
  /** The files that `name` and `options` mention. */
  readonly paths?: readonly (string | undefined)[];
  /** Missing if the folder does not record a verdict. */
  readonly verdict?: Verdict;
  readonly sentence?: string;
  /** Missing for sweeps and comparisons, and if the run did not record it. */
  readonly outcome?: Pick<Outcome, "label" | "tone" | "caseLabel">;
  /** A UTC time such as "2026-12-23 23:10:34". Missing if no date was stored. */
  readonly date?: string;
  /** The URL of the entry's page, relative to the index. Missing if it has no page. */
  readonly page?: string;
}

export interface StoredView {
  /** The name of the folder. */
  readonly name: string;
  /** In display order. */
  readonly entries: readonly StoredEntry[];
}
