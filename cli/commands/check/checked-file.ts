import type { Checked } from "../../../properties/stored/check-text.ts";

/** What one file came to, or one case of it. */
export interface CheckedFile extends Checked {
  /** As the user would type it. */
  readonly file: string;
}
