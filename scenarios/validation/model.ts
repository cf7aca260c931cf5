/**
 * A validation model is a simulation together with metrics that can be compared with published
 * values.
 */

import type { Address, AnyMessage, Role } from "../../sim/kernel/role.ts";
import { place } from "../../sim/kernel/topology.ts";
import type { Setting, Settings, Values } from "../../sim/parts/settings/setting.ts";
import type { Estimate } from "./estimates.ts";

/** More samples would take minutes and too much memory. */
export const maxSamples = 10_000_000;

export interface SampleOptions {
  /** Number of trials, such as writes, elections or jobs. */
  readonly samples: number;
  readonly seed: number;
}

interface ModelMetric<Config, Run> {
  /** A description such as "the fraction of reads that see the write". */
  readonly about: string;
  readonly unit: string;
  /** Computes the metric from a run. Returns undefined if the run has no data for it. */
  readonly of: (run: Run, config: Config) => Estimate | undefined;
}

export interface Model<Table extends Settings, Run> {
  readonly name: string;
  readonly about: string;
  /** The default for rows that do not specify `samples`. */
  readonly usualSamples: number;
  readonly settings: Table;
  /** Settings that affect only the metrics. Rows that differ only in these share one run. */
  readonly measured: readonly (keyof Table & string)[];
  /** Returns an error message, without a final period, if the settings are inconsistent. */
  readonly refuse?: (config: Values<Table>) => string | undefined;
  readonly run: (config: Values<Table>, sample: SampleOptions) => Run;
  /** The model's metrics, by name. */
  readonly measures: Readonly<Record<string, ModelMetric<Values<Table>, Run>>>;
}

// biome-ignore lint/suspicious/noExplicitAny: a list of models forgets their types.
export type AnyModel = Model<any, any>;

export const placeOnOwnMachine = <State, Message extends AnyMessage, Disk, Setup extends object>(
  address: Address,
  role: Role<State, Message, Disk, Setup>,
  setup: Setup,
) => place({ address, machine: address, role, setup });

/** Defines a setting that accepts any number above 0. */
export const ratio = (
  metadata: Pick<Setting<number>, "default" | "meaning" | "source">,
): Setting<number> => ({
  ...metadata,
  unit: "ratio",
  format: String,
  parse(text) {
    const value = Number(text);
    return /^[\d.]+$/.test(text) && value > 0 ? { value } : { expected: "a number above 0" };
  },
});
