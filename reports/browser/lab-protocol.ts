/** The data that the playground's lab exchanges with its worker. Times are in microseconds. */

import type { Chart } from "../viewer/chart.ts";

/** The parameters of the URL. A state has a scenario file or a catalog scenario. */
export interface LabState {
  readonly seed: string;
  /** The text of a scenario file. */
  readonly file?: string;
  readonly scenario?: string;
  /** A catalog scenario with controls, whose copy becomes `file`. No link has it. */
  readonly from?: string;
  /** The values of the file's own controls, as a query string such as "shards=5&wcu=1000". */
  readonly set?: string | undefined;
  /** The leader lease of a catalog scenario. */
  readonly lease?: string;
  /** A JSON list of faults that replaces those of a catalog scenario. */
  readonly faults?: string;
  /** "fixed" runs a catalog scenario with `fixedStart`. A file has those keys in its text instead. */
  readonly start?: string;
  /** All parameters of the link that was followed. The worker converts and removes them. */
  readonly link?: Readonly<Record<string, string>>;
}

/** The settings and paths that a link to a catalog scenario may set besides its controls. */
export const linkedValues =
  /^(cases\.\d+\.)?(client\.(timeout|maxConnections)|(settings\.)?clockError|workload\.(items|reads))$/;

/** The topology keys with which a run starts in the same way on every seed. */
export const fixedStart = { placement: "fixed", timerPhases: "fixed", warmStart: false };

/** A new value for the key at this path. Without a value, the key is removed. */
export type KeyChange = readonly [path: readonly string[], value?: unknown];

/** An edit names a fault by its JSON text, because an earlier edit may have changed its index. */
export type LabEdit =
  | { readonly kind: "keys"; readonly changes: readonly KeyChange[] }
  | { readonly kind: "set"; readonly control: string; readonly value: string }
  | { readonly kind: "levels"; readonly reads: string; readonly writes: string }
  | { readonly kind: "add"; readonly action: string; readonly target: string; readonly at: number }
  | { readonly kind: "heal"; readonly entry: string; readonly at: number }
  | { readonly kind: "remove"; readonly entry: string };

export interface LabRequest {
  readonly state: LabState;
  readonly edits: readonly LabEdit[];
}

export interface LabControl {
  readonly value: string;
  readonly options: readonly (readonly [value: string, label: string])[];
  /** Why the database lacks the feature. It is shown in place of the options. */
  readonly reason?: string;
}

export interface LabFault {
  readonly entry: string;
  readonly from: number;
  readonly until: number;
  /** The machines, zones, Regions and roles that it affects, and their condition, such as "crashed". */
  readonly places: readonly string[];
  readonly condition: string;
}

export interface NodeStatus {
  readonly from: number;
  readonly text: string;
  readonly look: string;
  /** The replicas on a node of DynamoDB's fleet. A spare node has an empty list. */
  readonly replicas?: readonly { readonly text: string; readonly look: string }[];
}

export interface LabView {
  /** The state after the edits. */
  readonly state: LabState;
  /** The controls that apply to this state, by name. */
  readonly controls: Readonly<Record<string, LabControl>>;
  /** The file's own controls, as escaped HTML. */
  readonly choices: string;
  readonly duration: number;
  readonly lanes: Chart;
  /** The statuses of each node in time order, in the order of the diagram. */
  readonly nodes: readonly { readonly name: string; readonly statuses: readonly NodeStatus[] }[];
  readonly faults: readonly LabFault[];
  /** The faults of a catalog scenario in the form of `LabState.faults`. */
  readonly faultList?: string;
  readonly fingerprint: string;
  readonly replay: string;
  readonly headline: string;
  /** Escaped HTML, by the name of the element that shows it. */
  readonly html: Readonly<
    Record<"answer" | "cluster" | "announcements" | "notes" | "faults" | "result", string>
  >;
}

/** A browser runs a scenario within these limits in seconds, and without exhausting its memory. */
export const labLimits = {
  /** A scenario file of the maximum length needs this much in UTF-32. */
  fileBytes: 1_048_576,
  linkCharacters: 16_000,
  requests: 100_000,
  minutes: 30,
  nodes: 30,
} as const;
