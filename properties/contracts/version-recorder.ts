/** How a system reports the versions of a key, for examples of conflicts. */

import type { Observer } from "../../sim/kernel/observer.ts";
import type { Columns, VersionStamp } from "../results/example-data.ts";

/** What a system stored in addition to the values that its clients see. */
export interface VersionDetails {
  /** By the request ID of the write. */
  readonly stamps: ReadonlyMap<number, VersionStamp>;
  /** The other columns of each item at the time of its final read. */
  readonly finalColumns?: ReadonlyMap<string, Columns>;
}

export interface VersionRecorder extends VersionDetails {
  readonly observer: Observer;
}
