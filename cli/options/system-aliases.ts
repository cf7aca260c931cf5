/** Translates `relational` and `postgresql` in `--system` and `--systems`. The level stays. */

import type { Command } from "commander";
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
  const products = new Set<string>();
  try {
    for (const name of names) {
      const scenario = await findScenario({ ...io, err: undefined }, name, getLoadOptions(flags));
      // In a comparison of a file's cases, the name selects those of both engines.
      if (hasOwnCases(scenario) && flag === "systems") return;
      products.add(await findProduct(scenario));
    }
  } catch (error) {
    if (error instanceof UsageError || error instanceof RangeError) return;
    throw error;
  }
  const [product, other] = products;
  if (other === undefined)
    command.setOptionValue(flag, given.map((spec) => toStandardSpec(spec, product)).join(","));
}

const findProduct = async (scenario: Scenario): Promise<string> =>
  hasOwnCases(scenario)
    ? "postgres"
    : (await loadContenders(scenario, ["relational"]))[0]!.system.name;
