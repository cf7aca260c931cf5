import { describeClientSettings } from "../../scenarios/engine/runner/client-settings.ts";
import { prepare } from "../../scenarios/engine/runner/prepare.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { didYouMean } from "../../sim/parts/nearest.ts";
import type { DisplayedSetting } from "../../sim/parts/setting.ts";
import { UsageError } from "../usage-error.ts";

/**
 * Setting values as text, keyed by setting name. Client settings have a prefix, as in
 * "client.timeout".
 */
export type Changes = Readonly<Record<string, string>>;

/** A Commander parser that collects the values of a repeatable option. */
export const collect = (
  value: string,
  previous: readonly string[] | undefined,
): readonly string[] => [...(previous ?? []), value];

/** Parses the values of `--set name=value`. */
export function parseChanges(texts: readonly string[] = []): Changes {
  const changes = new Map<string, string>();
  for (const text of texts) {
    const [, name, value] = /^\s*([^=\s]+)\s*=(.*)$/s.exec(text) ?? [];
    if (name === undefined || value === undefined) {
      throw new UsageError(
        `invalid --set "${text}": expected name=value, such as client.timeout=2s`,
      );
    }
    if (changes.has(name)) {
      throw new UsageError(`--set specifies ${name} twice: expected one value for each setting`);
    }
    changes.set(name, value.trim());
  }
  return Object.fromEntries(changes);
}

/**
 * Validates the setting changes and the workload against every case. Returns the time at which the
 * longest workload ends.
 *
 * @throws UsageError for an unknown setting, an invalid value, or a workload that cannot replace
 * the scenario's own
 */
export function checkChanges(scenario: Scenario, changes: Changes, workload?: Workload): SimTime {
  try {
    rejectUnknownSettings(scenario, changes);
    const cases = prepare(scenario, {
      changes,
      seed: scenario.seeds.first,
      ...(workload === undefined ? {} : { workload }),
    });
    return Math.max(...cases.map(({ assembled }) => assembled.phases.loadEnds)) as SimTime;
  } catch (error) {
    // A RangeError already describes the invalid setting, workload or fault.
    throw error instanceof RangeError ? new UsageError(error.message) : error;
  }
}

function rejectUnknownSettings(scenario: Scenario, changes: Changes): void {
  if (Object.keys(changes).every((name) => name === "bug")) return;
  // A scenario that generates its runs has a different deployment, and therefore different
  // settings, for each seed. The setting names are collected from 20 seeds.
  const { generate } = scenario;
  const samples =
    generate === undefined
      ? [scenario]
      : Array.from({ length: 20 }, (_, seed) => generate(seed, {}));
  const known = new Set(
    samples
      .flatMap((each) => listEffectiveSettings(each, {}))
      .flatMap(({ settings }) => settings.flatMap(listNames)),
  );
  // The `bug` setting is listed only while a bug is enabled, so it must be added here.
  known.add("bug");
  for (const name of Object.keys(changes)) {
    if (known.has(name)) continue;
    if (name === "client.sdk")
      throw new UsageError(
        `--sdk (client.sdk) selects an AWS SDK, but ${scenario.name} has no DynamoDB clients`,
      );
    throw new UsageError(`unknown setting "${name}"${didYouMean(name, [...known])}`);
  }
}

export interface CaseSettings {
  readonly name: string;
  readonly settings: readonly DisplayedSetting[];
}

/** Returns the effective system and client settings of every case. */
export function listEffectiveSettings(
  scenario: Scenario,
  changes: Changes,
): readonly CaseSettings[] {
  return prepare(scenario, { changes, seed: scenario.seeds.first }).map(({ name, assembled }) => ({
    name,
    settings: [
      ...assembled.system.settings,
      ...describeClientSettings(assembled.system, assembled.clientSettings),
    ],
  }));
}

const listNames = ({ name, native = [] }: DisplayedSetting): readonly string[] => [name, ...native];
