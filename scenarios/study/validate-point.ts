import type { Variant } from "../../properties/results/study-result.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { expandControls } from "../engine/overrides/controls.ts";
import { listAllSettings } from "../engine/runner/prepare/client-settings.ts";
import { prepare } from "../engine/runner/prepare/prepare.ts";
import type { Scenario } from "../engine/scenario.ts";

/**
 * Assembles one combination of values, and rejects a varied name that another change overrides.
 *
 * @param fixed the changes that all combinations share
 * @returns whether the runs have faults
 * @throws RangeError with a user-facing message
 */
export function validatePoint(
  scenario: Scenario,
  fixed: Variant["values"],
  values: Variant["values"],
): boolean {
  const changes = { ...fixed, ...values };
  const cases = prepare(scenario, { seed: scenario.seeds.first, changes, roles: "initial" }).map(
    (each) => each.assembled,
  );
  const settings = cases.flatMap(({ system, clientSettings }) =>
    listAllSettings(system, clientSettings),
  );
  const findSetting = (name: string): string =>
    settings.find((each) => hasName(each, name))?.name ?? name;
  const overrides = (other: string, name: string): boolean =>
    `${name}.`.startsWith(`${other}.`) ||
    other.startsWith(`${name}.`) ||
    findSetting(other) ===
      findSetting(name.replace(/^(systems\.\d+\.)?(settings\.|(?=client\.))/, ""));
  const { controls } = scenario.file ?? {};
  const varied = Object.keys(expandControls(values, controls));
  for (const name of varied) {
    const others = [
      ...Object.keys(expandControls(fixed, controls)),
      ...varied.filter((each) => each !== name),
    ];
    const other = others.find((each) => overrides(each, name));
    if (other === undefined) continue;
    const cause = other === name ? "it is also set to one value" : `${other} also sets it`;
    throw new RangeError(`cannot vary ${name}, because ${cause}`);
  }
  return cases.some(
    ({ schedule, randomFaults }) => schedule.length > 0 || randomFaults !== undefined,
  );
}
