import type { Address, AnyRole } from "../../../sim/kernel/role.ts";
import { subscribe } from "../../../sim/kernel/subscription.ts";
import { getCachedRingPosition } from "../../../sim/parts/replication/hash-ring.ts";
import { type ItemKey, itemName } from "../../../sim/parts/requests/item-key.ts";
import { loadBalancer } from "../../../sim/systems/dynamo/load-balancer.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import { getHomeReplicas, preferenceList } from "../../../sim/systems/dynamo/preference-list.ts";
import { recordDiskBacklog } from "../../checks/exemptions/disk-backlog.ts";
import { explainLyingDisk } from "../../checks/exemptions/disk-exemptions.ts";
import { maxStamps } from "../../conflict-examples/key-history.ts";
import { withEstimatedDeadlines } from "../../contracts/estimated-deadlines.ts";
import { groupByRole } from "../../contracts/fault-target-checks.ts";
import type { World } from "../../contracts/property.ts";
import type { Highlight, RoleStatus, SystemChecks } from "../../contracts/system-checks.ts";
import type { VersionRecorder } from "../../contracts/version-recorder.ts";
import type { VersionStamp } from "../../results/example-data.ts";
import { messageGroups } from "../../results/message-groups.ts";
import { describeDynamoCopies, listHeld } from "./copies.ts";
import { countWiped, explainStaleReads, explainWeakFinalReads } from "./exemptions.ts";
import { dynamoGuarantees } from "./guarantees.ts";
import { dynamoAcknowledgedVersionsSurvive } from "./invariants/dynamo-acknowledged-versions-survive.ts";
import { dynamoDropsOnlyReplacedVersions } from "./invariants/dynamo-drops-only-replaced-versions.ts";
import { dynamoReadsMergeRReplicas } from "./invariants/dynamo-reads-merge-r-replicas.ts";
import { dynamoRejectionsAreJustified } from "./invariants/dynamo-rejections-are-justified.ts";
import { dynamoSiblingsAreConcurrent } from "./invariants/dynamo-siblings-are-concurrent.ts";
import { dynamoVectorClocksMatchContext } from "./invariants/dynamo-vector-clocks-match-context.ts";
import { dynamoVersionIdsAreUnique } from "./invariants/dynamo-version-ids-are-unique.ts";
import { dynamoWritesReachWDisks } from "./invariants/dynamo-writes-reach-w-disks.ts";
import { recordDynamo } from "./metrics.ts";
import { recordReplicaLag } from "./replica-lag.ts";
import { replaces } from "./rules/version-replacement.ts";
import { dynamoTiming } from "./timing.ts";

/** All nodes have the same status, because there is no leader. */
export const status = (role: AnyRole): RoleStatus | undefined =>
  role === node ? { text: "serving", state: "serving" } : undefined;

status.watches = [node];
status.subscriptions = [subscribe(node, {})];

/** The values of the machine's sibling versions, separated by " | ". */
export const copyAt = (world: World, at: Address, item: ItemKey): string | undefined =>
  world
    .at(at, node)
    ?.state.keys.get(itemName(item))
    ?.versions.map(({ value }) => String(value ?? "nothing"))
    .join(" | ");

export const messageGroup = messageGroups({
  request: "forward taken read found",
  replication: "store stored repair hand-off handed-off compare leaves",
  membership: "gossip",
  background: "ping pong",
});

export const highlights: readonly Highlight[] = [
  { mark: "siblings-read", words: "reads conflicting versions of an item" },
  { mark: "hint-kept", words: "stores a hint for an unreachable machine" },
  { mark: "ring-joined", words: "joins the ring" },
  { mark: "hand-off", words: "receives writes by hinted handoff" },
];

/** Reads the versions of an item on all machines, without those that another version replaces. */
const readFinalState: NonNullable<SystemChecks["readFinalState"]> = ({ world, faults }) => {
  const states = world.instancesOf(node).map(({ state }) => state);
  return {
    mayHaveLostAllCopies: () => countWiped({ faults }) >= states[0]!.setup.config.writeQuorumSize,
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

/** The checks for Dynamo, which does not guarantee a single order of reads and writes. */
export const dynamoChecks: SystemChecks = withEstimatedDeadlines({
  getTitle: () => "Dynamo",
  describeLevels: ({ readQuorumSize, writeQuorumSize }) => ({
    quorums: [`R${readQuorumSize}W${writeQuorumSize}`],
  }),
  invariants: [
    dynamoWritesReachWDisks,
    dynamoAcknowledgedVersionsSurvive,
    dynamoSiblingsAreConcurrent,
    dynamoVersionIdsAreUnique,
    dynamoVectorClocksMatchContext,
    dynamoDropsOnlyReplacedVersions,
    dynamoReadsMergeRReplicas,
    dynamoRejectionsAreJustified,
  ],
  invariantExemptions: [
    {
      // A machine that has lost its version counter reuses version numbers, so a new version
      // can be mistaken for an old one. The lost writes can also be all copies of a version.
      invariants: [
        "dynamo-version-ids-are-unique",
        "dynamo-vector-clocks-match-context",
        "dynamo-reads-merge-r-replicas",
        "dynamo-acknowledged-versions-survive",
      ],
      exemption: explainLyingDisk,
    },
  ],
  guarantees: dynamoGuarantees,
  readFinalState,
  timing: dynamoTiming,
  recorders: (loadEnds, permanent) => [
    recordDynamo(),
    recordDiskBacklog(node),
    recordReplicaLag(loadEnds, permanent),
  ],
  copies: (world) => describeDynamoCopies(world.instancesOf(node)),
  locateItems(world) {
    const [ring] = world
      .instancesOf(node)
      .map(({ state: { setup, joined } }) => ({ setup, joined }));
    return (
      ring &&
      ((item) =>
        getHomeReplicas(ring, getCachedRingPosition(itemName(item)))
          .toSorted((one, other) => (one < other ? -1 : 1))
          .join())
    );
  },
  getQuorum: ({ kind }, { reads, writes }) => Number(kind === "get" ? reads : writes),
  explainStaleReads,
  explainWeakFinalReads,
  recordVersions: recordDynamoVersions,
  faultTargets: {
    groups: { "load-balancers": groupByRole("load balancer", loadBalancer) },
    listReplicas: (world, key) =>
      world
        .instancesOf(node)
        .slice(0, 1)
        .flatMap(({ state }) => preferenceList(state, key)),
  },
  status,
  outageReasons: { "too-few-replicas": "replicas-silent" },
  copyAt,
  explainMessage: ({ kind }, to) =>
    ({
      store: `sends the write to ${to}`,
      stored: `acknowledges the write to ${to}`,
      read: `asks ${to} for its version of the item`,
      found: `reports its version of the item to ${to}`,
    })[kind],
  messageGroup,
  highlights,
});

/** Records the vector clock of each write, or its timestamp if the last writer wins. */
function recordDynamoVersions(): VersionRecorder {
  const stamps = new Map<number, VersionStamp>();
  return {
    stamps,
    observer: {
      watches: [node],
      subscriptions: [subscribe(node, { effects: ["persist"] })],
      onStep(step) {
        const roleStep = step.by(node);
        if (roleStep === undefined || stamps.size >= maxStamps) return;
        const { coordinated, setup, self } = roleStep.actor.state;
        for (const effect of roleStep.effects) {
          // A coordinator starts a write by persisting the new version and notifying itself.
          if (effect.kind !== "persist" || effect.record.kind !== "keep") continue;
          const { tell: ack } = effect.record;
          if (ack?.to !== self || ack.message.kind !== "stored") continue;
          const write = coordinated.get(ack.message.call);
          const version = write?.written?.[0];
          if (write === undefined || version === undefined) continue;
          const clock = version.clock.map((entry) => [entry.node, entry.count] as const);
          stamps.set(
            write.request,
            setup.config.conflictResolution === "last-writer-wins"
              ? { timestamp: version.at }
              : { node: version.node, clock },
          );
        }
      },
    },
  };
}
