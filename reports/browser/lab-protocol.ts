/** The data that the playground's lab exchanges with its worker. Times are in microseconds. */

import type { Chart } from "../viewer/chart.ts";

/** The text of a scenario file. Only a built-in scenario that cannot be edited has no file. */
export type LabState =
  | { readonly file: string; readonly scenario?: undefined; readonly seed?: undefined }
  | { readonly file?: undefined; readonly scenario: string; readonly seed: string };

/** The parameters of a link that was followed. The worker converts them to a state. */
export type LabLink = Readonly<Record<string, string | undefined>>;

/** The seed of a file without `seed`. */
export const defaultLabSeed = 7;

/** A new value for the key at this path. Without a value, the key is removed. */
export type KeyChange = readonly [path: readonly string[], value?: unknown];

/** An edit names a fault by its JSON text, because an earlier edit may have changed its index. */
export type KeyEdit =
  | { readonly kind: "keys"; readonly changes: readonly KeyChange[] }
  | { readonly kind: "set"; readonly control: string; readonly value: string }
  | { readonly kind: "levels"; readonly reads: string; readonly writes: string }
  | { readonly kind: "add"; readonly action: string; readonly target: string; readonly at: number }
  | { readonly kind: "heal"; readonly entry: string; readonly at: number }
  | { readonly kind: "remove"; readonly entry: string };

export type LabEdit =
  | KeyEdit
  | { readonly kind: "seed"; readonly value: string }
  /** Sets one of the file's own controls, or a setting. */
  | { readonly kind: "value"; readonly name: string; readonly value: string };

export type LabRequest = { readonly edits: readonly LabEdit[] } & (
  | { readonly state: LabState; readonly link?: undefined }
  | { readonly state?: undefined; readonly link: LabLink }
);

/** An error in the editor's text. Lines and columns start at 1. */
export interface FileError {
  readonly line: number;
  readonly column: number;
  readonly reason: string;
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
  readonly seed: string;
  /** The name of the built-in scenario, if only its seed and its controls have changed. */
  readonly builtIn: string | undefined;
  /** The controls that apply to this state, by name. */
  readonly controls: Readonly<Record<string, LabControl>>;
  /** The file's own controls, as escaped HTML. */
  readonly choices: string;
  readonly duration: number;
  readonly lanes: Chart;
  /** The statuses of each node in time order, in the order of the diagram. */
  readonly nodes: readonly { readonly name: string; readonly statuses: readonly NodeStatus[] }[];
  readonly faults: readonly LabFault[];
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
  /** A scenario file of the maximum length fits, whatever its characters are. */
  fileBytes: 1_048_576,
  linkCharacters: 16_000,
  requests: 100_000,
  minutes: 30,
  nodes: 30,
} as const;
