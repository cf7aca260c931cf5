/** Fits a system's default number of replicas to the nodes and settings that the user gave. */

import {
  getSettingValues,
  type SystemUnderTest,
} from "../../../properties/contracts/system-checks.ts";
import type { Plan } from "../../../sim/kernel/system.ts";
import { InputError } from "../../inputs/parsing.ts";
import { findDatabase } from "../../systems/registry/databases.ts";

export interface FittedDefault {
  readonly name: string;
  readonly value: string;
}

/**
 * Returns the count nearest to the default with which the system can be deployed. Returns undefined
 * if the default works, so that such a run never changes, and if no count does.
 *
 * @param configure applies these settings to the system, and then the user's, which take precedence
 */
export function fitDefault(
  system: SystemUnderTest,
  { zones, membership }: Pick<Plan, "zones" | "membership">,
  configure: (texts: Readonly<Record<string, string>>) => Pick<SystemUnderTest, "deploy">,
): FittedDefault | undefined {
  const name = findDatabase(system.name)?.replicaCountSetting;
  const canDeploy = (texts: Readonly<Record<string, string>>): boolean => {
    try {
      configure(texts).deploy({ zones, membership, clients: 1 });
      return true;
    } catch (error) {
      if (error instanceof RangeError || error instanceof InputError) return false;
      throw error;
    }
  };
  if (name === undefined || canDeploy({})) return undefined;
  const usual = Number(getSettingValues(system)[name]);
  const nodes = zones.reduce((sum, { machines }) => sum + machines, 0);
  const count = Array.from({ length: nodes + 1 }, (_, index) => index)
    .sort((one, other) => Math.abs(one - usual) - Math.abs(other - usual))
    .find((each) => canDeploy({ [name]: `${each}` }));
  return count === undefined ? undefined : { name, value: `${count}` };
}
