import type { Deployment, System } from "../../../sim/kernel/system.ts";

/** Returns a system whose deployments are changed, also after a change of its settings. */
export const mapDeployment = (
  system: System,
  change: (each: Deployment) => Deployment,
): System => ({
  ...system,
  deploy: (plan) => change(system.deploy(plan)),
  with: (changes) => mapDeployment(system.with(changes), change),
});
