import type { RegionRouting } from "../../sim/client/client-state.ts";
import type { Distribution } from "../../sim/kernel/random/distribution.ts";
import type { MembershipChange, Zone } from "../../sim/kernel/system.ts";
import type { Duration } from "../../sim/kernel/time.ts";

export interface Topology {
  readonly zones: readonly Zone[];
  /** One-way delay of a message. */
  readonly withinZone: Distribution;
  readonly acrossZones: Distribution;
  /** One-way delays for specific pairs of zones, which override `acrossZones`. */
  readonly pairs?: Readonly<Record<string, Distribution>>;
  /** Bytes per second of one link. */
  readonly bandwidth?: number;
  /** Replaces the system's own choice between TCP connections and datagrams. */
  readonly transport?: Transport;
  /** The cluster is already serving at time 0, as in a scenario file. By default, it boots then. */
  readonly warmStart?: boolean;
  /** "random": the seed sets the phase of periodic timers, as in scenario files. Default "fixed". */
  readonly timerPhases?: "random" | "fixed";
  /** The seed places keys and initial leaders ("random"), or only keys. Default "fixed". */
  readonly placement?: "random" | "random-keys" | "fixed";
  /** Set for a file whose faults may need the fixed placement. Its `changes` apply to every run. */
  readonly probePlacement?:
    | ((
        maxEvents?: number,
        caseName?: string,
      ) => {
        readonly changes?: Pick<Topology, "placement" | "timerPhases">;
        readonly note?: string;
      })
    | undefined;
  /** The zones of each Region, by the name that users know, such as "us-east-1". */
  readonly regions?: Readonly<Record<string, readonly string[]>>;
  /** Joins and removals of nodes in order of time, for a system with a ring. */
  readonly membership?: readonly (MembershipChange & { readonly disabled?: boolean })[];
  /** The storage nodes that DynamoDB drains. Set by a scenario file, whose systems have them too. */
  readonly drains?: readonly {
    readonly node: string;
    readonly at: Duration;
    readonly disabled?: boolean;
  }[];
  /** Lets the clients of a global table use other Regions than their own. */
  readonly regionRouting?: RegionRouting;
}

export const placementModes = ["random", "random-keys", "fixed"] as const;

export const transports = ["connections", "datagrams"] as const;

export type Transport = (typeof transports)[number];
