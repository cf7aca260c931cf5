import type { CycleStep } from "./transaction-history.ts";

/** A read that missed a version that should have been visible to it. */
export interface MissedVersion {
  readonly reader: number;
  readonly writer: number;
  readonly key: number;
  /** The position of the missed version. */
  readonly position: number;
  /** The dependencies that order the writer before the reader. */
  readonly path: readonly CycleStep[];
}
