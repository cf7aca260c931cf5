import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import { defineFinalCheck, type Finding } from "../../../contracts/property.ts";
import { describeDynamoCopies } from "../copies.ts";

export const dynamoReplicasConverge = defineFinalCheck({
  name: "dynamo-replicas-converge",
  label: "replicas converge",
  aspect: "consistency",
  violation: "replicas diverged",
  statement:
    "After all faults have healed, N machines have the same versions of each key and no hints remain.",
  source: "DeCandia et al., SOSP 2007, §4.6 and §4.7",

  check(world) {
    const views = world.instancesOf(node);
    const copies = describeDynamoCopies(views);
    const checked = copies.size;
    const broken = (reason: string): Finding => ({ verdict: "broken", checked, reason });
    for (const { address, state } of views) {
      for (const [target, hints] of state.hints)
        return broken(`${address} still has ${counted(hints.size, "hint")} for ${target}`);
    }
    if (checked === 0) return { verdict: "unknown", checked, reason: "no machine has a key" };

    const replicationFactor = views[0]!.state.setup.config.replicationFactor;
    for (const [key, versions] of copies) {
      const differingIndex = versions.findIndex((each) => each !== versions[0]);
      if (differingIndex === -1 && versions.length === replicationFactor) continue;
      const holders = views
        .filter(({ state }) => state.keys.has(key))
        .map(({ address }) => address);
      return broken(
        differingIndex === -1
          ? `${key} is stored on ${holders.join(", ")}, expected ${counted(replicationFactor, "machine")}`
          : `${key} has version ${versions[0]} on ${holders[0]} but ${versions[differingIndex]} on ${holders[differingIndex]}`,
      );
    }
    return {
      verdict: "holds",
      checked,
      reason: `all replicas agree on ${counted(checked, "key")}`,
    };
  },
});
