import * as fc from "fast-check";
import type { EffectiveSetting, System } from "../../sim/kernel/system.ts";
import type { Duration } from "../../sim/kernel/time.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { formatDuration, parseDuration } from "../../sim/parts/text/duration-text.ts";
import type { Arbitrary } from "./arbitrary.ts";

export interface SettingChangeOptions {
  /** The settings that may change, named as in `quorate run --verbose`. */
  readonly names: readonly string[];
  /** Durations and counts are scaled by a factor in this range, by default from 0.5 to 2. */
  readonly minFactor?: number;
  readonly maxFactor?: number;
}

export const changeKeys = {
  names: true,
  minFactor: true,
  maxFactor: true,
} as const;

/**
 * A fast-check arbitrary for setting overrides, as strings by name, in the form that `system.with`
 * and `simulate` accept. Each value may omit some settings, and it shrinks to no overrides.
 *
 * Throws a RangeError for an unknown setting, or for one whose value is chosen from a list of
 * words.
 */
export function settingChanges(
  system: Pick<System, "name" | "settings">,
  options: SettingChangeOptions,
): Arbitrary<Readonly<Record<string, string>>> {
  validateOptions("settingChanges", options, changeKeys);
  const { names, minFactor = 0.5, maxFactor = 2 } = options;
  if (!(minFactor > 0 && maxFactor >= minFactor)) {
    throw new RangeError(
      `expected positive scale factors with minFactor <= maxFactor, got ${minFactor} and ${maxFactor}`,
    );
  }
  const getValues = (name: string) => {
    const setting = system.settings.find((each) => hasName(each, name));
    if (setting !== undefined)
      return createValueArbitrary({ ...setting, name }, minFactor, maxFactor);
    throw new RangeError(`unknown setting "${name}": expected a setting of ${system.name}`);
  };
  return fc
    .record(Object.fromEntries(names.map((name) => [name, getValues(name)] as const)), {
      requiredKeys: [],
      noNullPrototype: true,
    })
    .map((changes) => changes as Readonly<Record<string, string>>);
}

/** Factors and shares vary in steps of one hundredth, to keep the values readable. */
const steps = 100;

function createValueArbitrary(
  { name, value, unit }: EffectiveSetting,
  minFactor: number,
  maxFactor: number,
) {
  const factors = fc.integer({
    min: Math.ceil(minFactor * steps),
    max: Math.floor(maxFactor * steps),
  });
  switch (unit) {
    case "time": {
      const length = parseDuration(value) ?? 0;
      return factors.map((factor) =>
        formatDuration(Math.round((length * factor) / steps) as Duration),
      );
    }
    case "count":
      return factors.map((factor) =>
        String(Math.max(1, Math.round((Number(value) * factor) / steps))),
      );
    case "share":
      return fc.integer({ min: 0, max: steps }).map((share) => String(share / steps));
    case "on or off":
      return fc.constantFrom("on", "off");
    default:
      throw new RangeError(
        `cannot vary ${name}, which is a ${unit}: expected a time, count, share or on/off setting. Use fc.constantFrom instead`,
      );
  }
}
