/** Decides which names are controls when `--system` or `compare` runs a file on other databases. */

import { isPath, selectPaths } from "../../scenarios/engine/overrides/variants.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { findListedSystem, listedSystems } from "../../scenarios/systems/registry/databases.ts";
import { hasName } from "../../sim/parts/settings/setting.ts";
import { UsageError } from "../process/usage-error.ts";

type Changes = Readonly<Record<string, string>>;

/**
 * A setting of a running database takes precedence over a control of the same name.
 *
 * @param specs the databases, such as "mongodb:majority". Defaults to all.
 * @param load finds the scenario with these changes
 * @param move receives the scenario as it was loaded
 */
export async function loadForSystems(
  changes: Changes,
  specs: readonly string[] | undefined,
  load: (changes: Changes, isPreview: boolean) => Promise<Scenario>,
  move = async (scenario: Scenario) => scenario,
): Promise<Scenario> {
  const plain = Object.keys(changes).every(isPath)
    ? undefined
    : await load(selectPaths(changes), true);
  const given = plain?.file?.controls?.filter(({ name }) => Object.hasOwn(changes, name)) ?? [];
  if (given.length === 0) return move(await load(changes, false));
  const running =
    specs?.flatMap((spec) => findListedSystem(spec.toLowerCase().split(":")[0]!) ?? []) ??
    listedSystems;
  const systems = await Promise.all(running.map((each) => each.load([])));
  const shadowed = given.filter(({ name }) =>
    systems.some(({ settings }) => settings.some((each) => hasName(each, name))),
  );
  const { findBaseCase, hasOwnCases } = await import("../../scenarios/comparison/base-case.ts");
  const { name: base } = findBaseCase(plain!);
  for (const { name, targets } of given.filter((each) => !shadowed.includes(each)))
    if (!hasOwnCases(plain!) && targets.every(({ caseName = base }) => caseName !== base))
      throw new UsageError(
        `the control ${name} changes the case "${targets[0]!.caseName}", which does not run on other databases`,
      );
  const isShadowed = (name: string) => shadowed.some((each) => each.name === name);
  const own = Object.entries(changes).filter(([name]) => !isShadowed(name));
  const moved = await move(await load(Object.fromEntries(own), false));
  const controls = moved.file!.controls!.filter(({ name }) => !isShadowed(name));
  return shadowed.length === 0 ? moved : { ...moved, file: { ...moved.file!, controls } };
}
