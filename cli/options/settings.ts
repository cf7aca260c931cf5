import { shownClientSettings } from "../../scenarios/engine/runner/client-settings.ts";
import { prepare } from "../../scenarios/engine/runner/prepare.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import type { Workload } from "../../sim/client/workload/workload.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { didYouMean } from "../../sim/parts/nearest.ts";
import type { SettingShown } from "../../sim/parts/setting.ts";
import { UsageError } from "../usage-error.ts";

/** Texts by the name of the setting; a client's setting is named "client.timeout". */
export type Changes = Readonly<Record<string, string>>;

/** For commander: gathers an option that may be given several times. */
export const collect = (
  value: string,
  before: readonly string[] | undefined,
): readonly string[] => [...(before ?? []), value];

/** What `--set name=value`, given so often, asks for. */
export function parseChanges(texts: readonly string[] = []): Changes {
  const changes = new Map<string, string>();
  for (const text of texts) {
    const [, name, value] = /^\s*([^=\s]+)\s*=(.*)$/s.exec(text) ?? [];
    if (name === undefined || value === undefined) {
      throw new UsageError(`--set is "${text}": expected name=value such as client.timeout=2s`);
    }
    if (changes.has(name)) {
      throw new UsageError(`--set gives ${name} twice: expected one value for each setting`);
    }
    changes.set(name, value.trim());
  }
  return Object.fromEntries(changes);
}

/**
 * Throws a UsageError for a name or value that a case of the scenario does not know, or for a load
 * that cannot replace its own. Returns when the longest load ends.
 */
export function checkChanges(scenario: Scenario, changes: Changes, workload?: Workload): SimTime {
  try {
    refuseUnknown(scenario, changes);
    const cases = prepare(scenario, {
      changes,
      seed: scenario.seeds.first,
      ...(workload === undefined ? {} : { workload }),
    });
    return Math.max(...cases.map(({ assembled }) => assembled.phases.loadEnds)) as SimTime;
  } catch (error) {
    // The sentence is that of the setting which does not take its value, of the load, or of a fault.
    throw error instanceof RangeError ? new UsageError(error.message) : error;
  }
}

function refuseUnknown(scenario: Scenario, changes: Changes): void {
  if (Object.keys(changes).every((name) => name === "bug")) return;
  // Generated runs differ in their deployments, and so in the settings that they have.
  const { generate } = scenario;
  const samples =
    generate === undefined
      ? [scenario]
      : Array.from({ length: 20 }, (_, seed) => generate(seed, {}));
  const known = new Set(
    samples
      .flatMap((each) => settingsInForce(each, {}))
      .flatMap(({ settings }) => settings.map(nameOf)),
  );
  // A switch for injected bugs: among the settings only while it is on.
  known.add("bug");
  for (const name of Object.keys(changes)) {
    if (known.has(name)) continue;
    if (name === "client.sdk")
      throw new UsageError(
        `--sdk (client.sdk) selects an AWS SDK, and ${scenario.name} has no DynamoDB clients`,
      );
    throw new UsageError(`unknown setting "${name}"${didYouMean(name, [...known])}`);
  }
}

export interface CaseSettings {
  readonly name: string;
  readonly settings: readonly SettingShown[];
}

/** Every setting of every case, its system's and its clients', as the run will use it. */
export function settingsInForce(scenario: Scenario, changes: Changes): readonly CaseSettings[] {
  return prepare(scenario, { changes, seed: scenario.seeds.first }).map(({ name, assembled }) => ({
    name,
    settings: [
      ...assembled.system.settings,
      ...shownClientSettings(assembled.system, assembled.clientSettings),
    ],
  }));
}

const nameOf = ({ name }: SettingShown): string => name;
