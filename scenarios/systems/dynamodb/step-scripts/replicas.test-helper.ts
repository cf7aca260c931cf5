/** The step-script commands for DynamoDB replicas, each with an example. */

import type { Address } from "../../../../sim/kernel/role.ts";
import { configure } from "../../../../sim/systems/dynamodb/config.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaSetup } from "../../../../sim/systems/dynamodb/replication-group/setup.ts";
import { parseDynamoDbSettings } from "../../../../sim/systems/dynamodb/settings.ts";
import { timer } from "../../../engine/step-scripts/clock.test-helper.ts";
import { sharedCommands } from "../../../engine/step-scripts/commands.test-helper.ts";
import {
  type Actor,
  addActor,
  type Stage,
  startActor,
} from "../../../engine/step-scripts/manual-kernel.test-helper.ts";
import type { ScriptedRole } from "../../../engine/step-scripts/run-script.test-helper.ts";
import { settle } from "../../../engine/step-scripts/settle.test-helper.ts";
import { drain, get, put, remove, resend, update } from "./requests.test-helper.ts";
import { showLeases, showState } from "./show-state.test-helper.ts";

// The step-script command that sets up a replication group. A step script drives replicas one event
// at a time. Its `Stage` holds the replicas (`actors`) and the output printed so far (`lines`).

/**
 * `group a b c leader=a` creates a group and silently runs it until a is the leader and all
 * replicas know it. Without `leader=`, no election has started. Any other option is a system
 * setting (`leaderLease=4s`) or a bug to inject (`bug=no-lease-wait`).
 */
function group(stage: Stage, args: readonly string[]): void {
  if (stage.actors.length > 0) throw new RangeError("a script can set up only one group");
  const members = args.filter((word) => !word.includes("=")) as Address[];
  const { leader, ...changes } = parseOptions(args.filter((word) => word.includes("=")));
  if (leader !== undefined && !members.includes(leader as Address)) {
    throw new RangeError(
      `leader=${leader} is not a member of the group: expected one of ${members.join(", ")}`,
    );
  }
  const printed = stage.lines.length;
  const firstLeader = leader as Address | undefined;
  const setup: ReplicaSetup = {
    members,
    config: configure(parseDynamoDbSettings(configure(), changes)),
    firstLeader,
  };
  for (const member of members) addActor(stage, member, setup, [{ kind: "formatted" }]);
  // The first leader starts its election immediately, so the other replicas must be started before
  // it.
  const isFirstLeader = ({ address }: Actor): boolean => address === leader;
  for (const actor of stage.actors) if (!isFirstLeader(actor)) startActor(stage, actor);
  for (const actor of stage.actors) if (isFirstLeader(actor)) startActor(stage, actor);
  settle(stage);
  if (leader !== undefined) announceFirstCommit(stage, leader);
  // Discard the output of the setup.
  stage.lines.length = printed;
}

/** Tells the followers that the first leader's initial record is committed. */
function announceFirstCommit(stage: Stage, leader: string): void {
  timer(stage, [leader, "commit-notice"]);
  settle(stage);
}

const parseOptions = (texts: readonly string[]): Record<string, string> =>
  Object.fromEntries(texts.map((text) => text.split("=") as [string, string]));

export const replicas = {
  role: replica,
  commands: {
    group: { example: "group a b c leader=a bug=no-lease-wait", run: group },

    put: { example: "put a r1 k=v1 if absent", run: put },
    update: { example: "update a r1 n+=1 if below 5", run: update },
    delete: { example: "delete a r1 k if exists", run: remove },
    get: { example: "get a r1 k strong", most: 4, run: get },
    again: { example: "again r1", most: 1, run: resend },
    drain: { example: "drain a", most: 1, run: drain },

    ...sharedCommands,

    state: { example: "state a b", run: showState },
    leases: { example: "leases b", most: 1, run: showLeases },
  },
} satisfies ScriptedRole;
