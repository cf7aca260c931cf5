/** What a report shows about the inputs of a run. */
export interface RecordedInputs {
  /** The scenario file, if it is YAML or JSON. */
  readonly file?: { readonly name: string; readonly text: string };
  /** The content of config.json. With it, the command line accepts the page as a stored run. */
  readonly runFile?: string;
  /** The files that a replay needs and that the run identifies only by hash. */
  readonly needed?: readonly NeededFile[];
  /** The terminal's lines about the table and about what each database lacks. */
  readonly tableLines?: readonly (readonly [name: string, text: string])[];
  /** The run is that of a shrunk file, which cannot be shrunk again. */
  readonly isShrunk?: true;
  /** The name of the page, if it is written without the run's other files. */
  readonly pageName?: string;
}

export interface NeededFile {
  readonly flag: "--scenario" | "--workload";
  readonly name: string;
  readonly sha256: string;
}

export interface CaseInputs {
  /** The labeled properties of each group of clients. */
  readonly workloads: readonly Readonly<Record<string, string>>[];
  /** The names of the settings that the user set, in a file or with a flag. */
  readonly userSettings: readonly string[];
}

/** What the cases of a run simulated. */
export interface RunSetup {
  /** Distinct names such as "DynamoDB", in case order. */
  readonly systems: readonly string[];
  /** The setup line, after "Setup:". */
  readonly text: string;
  /** The setup line without the faults in which the cases differ. */
  readonly summary?: string;
  /** For each of the run's cases, a few sentences with its full setup and its changed settings. */
  readonly cases?: readonly string[];
  /** The parts of the setup line for each case. */
  readonly simulated?: readonly SimulatedCase[];
}

/** What the setup line says about one case. */
export interface SimulatedCase {
  /** A name such as "DynamoDB". */
  readonly database: string;
  readonly levels?: Levels;
  /** A phrase such as "50 requests/s". */
  readonly load?: string | undefined;
  readonly duration?: string | undefined;
  readonly hasNoRetries?: true;
  /** Phrases for the deployment and workload that the user did not choose. */
  readonly assumed?: readonly string[];
  /** Absent without faults, and in a run, whose cases have the faults themselves. */
  readonly faults?: FaultSummary | undefined;
  /** The periods in which a stream consumer's function fails. Absent if there are none. */
  readonly functionFaults?: FaultSummary;
}

/** The consistency levels that ran, by noun, such as `{ reads: ["eventual"] }`. */
export type Levels = Readonly<Record<string, readonly string[]>>;

export interface FaultSummary {
  /** A sentence that starts in lowercase. */
  readonly text: string;
  /** The text with roles such as "the leader's zone" in place of their zones, if it has any. */
  readonly roleText?: string;
  /** Equal for the same faults on different databases. */
  readonly timeline?: string;
  /** Equal for faults of the same kinds that start at the same times. */
  readonly starts?: string;
  /** The text names no role, such as "a secondary", so it is true of any database. */
  readonly hasNoRoles?: true;
  /** The duration of every fault, if all have the same. */
  readonly length?: string;
}
