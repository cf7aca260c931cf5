import { itemName } from "../../sim/client/item-key.ts";
import { node } from "../../sim/systems/dynamo/node.ts";
import type { SystemChecks } from "../system-checks.ts";
import { listHeld } from "./copies.ts";
import { replaces } from "./rules/version-replacement.ts";

/** Reads the versions of an item on all machines, without those that another version replaces. */
export const readFinalState: NonNullable<SystemChecks["readFinalState"]> = ({ world }) => {
  const states = world.playing(node).map(({ state }) => state);
  return {
    read(item) {
      const { config } = states[0]!.setup;
      const versions = [...new Set(states.flatMap((state) => listHeld(state, itemName(item))))];
      const current = versions.filter(
        (one) => !versions.some((each) => replaces(each, one, config)),
      );
      return current.length === 0 ? [undefined] : [...new Set(current.map(({ value }) => value))];
    },
  };
};
