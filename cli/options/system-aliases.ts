/**
 * Translates `relational` and `postgresql` in `--system` and `--systems`. The level stays. Where
 * `relational` has other defaults than `postgres`, they are added to `--set`, so the run is the same.
 */

import type { Command } from "commander";
import { getSettingValues } from "../../properties/contracts/system-checks.ts";
import { hasOwnCases } from "../../scenarios/comparison/base-case.ts";
import { loadContenders } from "../../scenarios/comparison/contenders.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { toStandardSpec } from "../../scenarios/systems/registry/databases.ts";
import { findScenario } from "../catalog/catalog.ts";
import { UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { getLoadOptions } from "./parameter-flag.ts";

const getName = (spec: string): string => spec.split(":")[0]!.toLowerCase();

/** A name stays if no other one runs the same systems, or if the command will reject its input. */
export async function resolveSystemFlags(io: Io, command: Command): Promise<void> {
  const flags = command.opts();
  const flag = flags.systems === undefined ? "system" : "systems";
  const given = (flags[flag] as string)
    .split(",")
    .map((spec) => spec.trim().replace(/^postgresql\b/i, "postgres"));
  command.setOptionValue(flag, given.join(","));
  const set: readonly string[] = flags.set ?? [];
  if (!given.map(getName).includes("relational") || set.some((it) => /\bengine=/.test(it))) return;
  const names = command.args.length > 0 ? command.args : ["latency-or-consistency"];
  const found = [];
  try {
    for (const name of names) {
      const scenario = await findScenario({ ...io, err: undefined }, name, getLoadOptions(flags));
      // In a comparison of a file's cases, the name selects those of both engines.
      if (hasOwnCases(scenario) && flag === "systems") return;
      found.push(await findEquivalent(scenario));
    }
  } catch (error) {
    if (error instanceof UsageError || error instanceof RangeError) return;
    throw error;
  }
  const { product, lockService } = found[0]!;
  if (found.some((each) => each.product !== product || each.lockService !== lockService)) return;
  // The setting would also reach the columns that already have the product's name.
  if (lockService && given.map(getName).includes(product)) return;
  command.setOptionValue(flag, given.map((spec) => toStandardSpec(spec, product)).join(","));
  if (lockService === undefined || set.some((each) => /\blockService=/.test(each))) return;
  const prefix = flag === "systems" ? `${product}.` : "";
  command.setOptionValue("set", [...set, `${prefix}lockService=${lockService}`]);
}

async function findEquivalent(scenario: Scenario) {
  if (hasOwnCases(scenario)) return { product: "postgres" };
  const load = async (name: string) =>
    (await loadContenders(scenario, [name], () => undefined))[0]!.system;
  const system = await load("relational");
  const { lockService } = getSettingValues(system);
  const isSame = getSettingValues(await load(system.name)).lockService === lockService;
  return { product: system.name, lockService: isSame ? undefined : lockService };
}
