import type { HistoryCheckResult } from "../../../properties/stored/check-text.ts";

/** The check result for one file, or for one case in a file. */
export interface CheckedFile extends HistoryCheckResult {
  /** The path as it is shown to the user. */
  readonly file: string;
}
