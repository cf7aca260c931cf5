/**
 * The lasting state of the reads or the writes of one zone's clients, as the last third of a fault
 * shows it. In a run without faults, the workload takes the place of the fault. Times are in µs.
 */
export interface ZoneFacts {
  readonly zone: string;
  readonly region?: string | undefined;
  readonly access: "read" | "write";
  /** "unknown" means that the requests showed neither an outage nor a recovery. */
  readonly state: "available" | "unavailable" | "clients-down" | "unknown";
  /** With "unavailable", the share of the requests that were in an outage or were not served. */
  readonly share?: number;
  /** A network partition separated the clients from the side that is expected to continue. */
  readonly isCutOff?: true;
  /** The longest wait, if the median latency was far above that before the fault. */
  readonly latency?: number;
  /** The greatest age of a write that a read missed, at any time of the run. */
  readonly staleness?: number;
}

/** A median latency for the clients of each zone or, if they are in several Regions, of each Region. */
export interface ZoneLatencies {
  /** The metric that pools them, such as `writeLatencyP50`. */
  readonly metric: string;
  readonly kind: "zone" | "region";
  /** In µs, by the name of the zone or Region. */
  readonly medians: Readonly<Record<string, number>>;
}
