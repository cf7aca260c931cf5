/** `group`: sets the replicas up. */

import type { Address } from "../../../../sim/kernel/role.ts";
import { configure } from "../../../../sim/systems/dynamodb/config.ts";
import type { ReplicaSetup } from "../../../../sim/systems/dynamodb/replication-group/setup.ts";
import { changed } from "../../../../sim/systems/dynamodb/settings.ts";
import { timer } from "../../../engine/step-scripts/clock.ts";
import {
  type Actor,
  addActor,
  type Stage,
  start,
} from "../../../engine/step-scripts/hand-kernel.ts";
import { settle } from "../../../engine/step-scripts/settle.ts";

/**
 * `group a b c leader=a`: a new group, silently brought to where a serves and everybody knows it;
 * without `leader=` nobody has stood yet. Any other option is a setting of the system
 * (`detection=2s`), or a mistake to switch on (`bug=no-lease-wait`).
 */
export function group(stage: Stage, words: readonly string[]): void {
  if (stage.actors.length > 0) throw new RangeError("expected one group in a script, not two");
  const members = words.filter((word) => !word.includes("=")) as Address[];
  const { leader, ...changes } = optionsOf(words.filter((word) => word.includes("=")));
  if (leader !== undefined && !members.includes(leader as Address)) {
    throw new RangeError(`leader=${leader}: expected one of ${members.join(", ")}`);
  }
  const printed = stage.lines.length;
  const firstLeader = leader as Address | undefined;
  const setup: ReplicaSetup = {
    members,
    config: configure(changed(configure(), changes)),
    firstLeader,
  };
  for (const member of members) addActor(stage, member, setup, [{ kind: "formatted" }]);
  // The first leader stands at once: the others must be there to hear it.
  const isLast = ({ address }: Actor): boolean => address === leader;
  for (const actor of stage.actors) if (!isLast(actor)) start(stage, actor);
  for (const actor of stage.actors) if (isLast(actor)) start(stage, actor);
  settle(stage);
  if (leader !== undefined) announceFirstCommit(stage, leader);
  stage.lines.length = printed;
}

/** So that followers know the first leader's own record to be committed. */
function announceFirstCommit(stage: Stage, leader: string): void {
  timer(stage, [leader, "commit-notice"]);
  settle(stage);
}

const optionsOf = (texts: readonly string[]): Record<string, string> =>
  Object.fromEntries(texts.map((text) => text.split("=") as [string, string]));
