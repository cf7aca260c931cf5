/**
 * Reproductions of bugs in delegated leases, which nodes hold on behalf of their groups. They use
 * partial network partitions.
 */

import { bridge } from "../../../sim/faults/bridge.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import type { FleetBug } from "../../../sim/systems/dynamodb/bugs.ts";
import type { FleetOptions } from "../../systems/dynamodb.ts";
import type { Reproduction } from "./reproduction.ts";

type DelegationBug = Extract<
  FleetBug,
  "beats-renew-what-was-taken-back" | "takes-back-without-a-grant"
>;

/** Elections happen within a second, and candidates skip the pre-vote. */
const fastElections: Partial<FleetOptions> = {
  leaderLease: ms(800),
  leaseRenewalInterval: ms(200),
  leaseSafetyMargin: ms(10),
  leaderHeartbeatInterval: ms(80),
  failureDetectionTimeout: ms(300),
  failureDetectionJitter: ms(100),
  electionTimeout: ms(60),
  electionJitter: ms(60),
  preVote: false,
};

const nodes = ["storage-a-1", "storage-b-1", "storage-c-1"] as const;

/**
 * Each node in turn is the only one that can reach the other two, for two seconds out of every
 * three.
 */
const rotatingBridges: readonly FaultSpec[] = Array.from({ length: 4 }, (_, index) => {
  const from = seconds(1 + 3 * index);
  const [one, other, bridgeNode] = [0, 1, 2].map((offset) => nodes[(offset + index) % 3] as string);
  return bridge({
    sides: [[one as string], [other as string]],
    bridge: bridgeNode as string,
    from,
    until: (from + seconds(2)) as Duration,
  });
});

/** Three read-only groups with leaders on all nodes, so the nodes exchange only heartbeats. */
const partialPartitions: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { partitions: 3 },
  system: fastElections,
  perSecond: 60,
  load: { writes: 0 },
  faults: rotatingBridges,
};

export const delegationReproductions: Readonly<Record<DelegationBug, Reproduction>> = {
  "beats-renew-what-was-taken-back": partialPartitions,
  "takes-back-without-a-grant": partialPartitions,
};
