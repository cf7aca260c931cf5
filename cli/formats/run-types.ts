/** The contents of `config.json`, and the parts that the options of commands share with it. */

import type { FingerprintParts } from "../../scenarios/engine/runner/simulate/case-fingerprint.ts";
import type { WorkloadFlagValues } from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import type { SecretPositions } from "../files/secret-positions.ts";
import type { FileTable, UserTable } from "../tables/stored-table.ts";
import type { StoredInputs } from "./stored-inputs.ts";

export interface WorkloadSource {
  /** The value of `--workload`: a path or "preset:NAME". */
  readonly from: string;
  /** The hexadecimal hash of the file's bytes. Absent for a preset. */
  readonly sha256?: string;
  /** The factor by which the request rate is multiplied (`--scale`). */
  readonly scale: number;
  readonly secretPositions?: SecretPositions;
}

export interface UserFaultSchedule {
  readonly from: string;
  readonly faults: readonly FaultSpec[];
  /**
   * The position in the file of each fault's entry. Only a file with timeline entries has it,
   * because any other file may be a random or shrunk schedule.
   */
  readonly entries?: readonly number[];
  /** See `Case`. */
  readonly lateHeals?: readonly string[];
}

/** The shrunk file that a run took its case, requests and faults from. */
export interface ShrunkSource {
  readonly from: string;
  /** The file as it was read, because only its own version tells how to migrate it. */
  readonly text: string;
  /** The value of `--scenario`. */
  readonly scenario?: string;
}

export interface RunFile {
  readonly tool: "quorate";
  readonly version: string;
  readonly commit?: string;
  readonly scenario: string;
  readonly seed: number;
  readonly mode: "fast" | "check";
  /** The settings that were overridden with `--set`, as text by name. */
  readonly changes: Readonly<Record<string, string>>;
  readonly workload?: WorkloadSource;
  /** The intensity of the random faults added to the scenario's own. Absent if there are none. */
  readonly weather?: number;
  /** The faults from a schedule file, which replace the scenario's own. */
  readonly schedule?: UserFaultSchedule;
  /** The number of random priority orders for the servers (`--pct`), if any. */
  readonly pct?: number;
  /** The table that replaces the scenario's own, if any. */
  readonly table?: UserTable;
  /** The tables of scenario files, if `--parameter` applies to them. */
  readonly fileTables?: readonly FileTable[];
  /** The table and workload flags as typed, by name. Absent if there were none. */
  readonly load?: WorkloadFlagValues;
  /** The simulated duration to which the workload is shortened, such as "5s". */
  readonly for?: string;
  /** Set if control runs were skipped. */
  readonly mainOnly?: true;
  readonly maxEvents?: number;
  readonly shrunk?: ShrunkSource;
  readonly configHash: string;
  readonly fingerprint: string;
  readonly cases: readonly StoredCase[];
  /** Without it, a replay reads the scenario and the workload from their recorded paths. */
  readonly inputs?: StoredInputs;
  /**
   * The fingerprints hash the roles' private state, so a match proves that the events are the same,
   * but a mismatch proves nothing. Only a migration sets it.
   */
  readonly hasStateFingerprint?: true;
}

export interface StoredCase {
  readonly name: string;
  readonly fingerprint: string;
  readonly events: number;
  /** Fingerprints of the events, the history and the storage. A state fingerprint has none. */
  readonly parts?: FingerprintParts;
}

/** The parameters that determine what happens in a run. */
export type RunParameters = Pick<
  RunFile,
  | "scenario"
  | "seed"
  | "mode"
  | "changes"
  | "workload"
  | "weather"
  | "schedule"
  | "pct"
  | "table"
  | "fileTables"
  | "load"
  | "for"
  | "mainOnly"
  | "maxEvents"
  | "shrunk"
>;

export interface SeedRange {
  readonly first: number;
  readonly last: number;
}
