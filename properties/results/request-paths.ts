/** The paths of requests through a system, as plain data for reports. Times are in µs. */

import type { MessageGroup } from "./diagram-data.ts";

/** One step of a path without its times. Paths repeat, so they share their hops. */
export interface Hop {
  /** A "wait" lasts until the event in `label`. A "mark" is a decision that a role reported. */
  readonly kind: "message" | "dropped" | "disk" | "wait" | "mark";
  /** The same as `to`, except for a message. */
  readonly from: string;
  readonly to: string;
  readonly label: string;
  readonly group?: MessageGroup;
  /** The step starts at the end of the step this many places earlier, or else with its attempt. */
  readonly back: number;
  /** The index in the case's `faults` of the fault that dropped or held the (awaited) message. */
  readonly fault?: number;
}

/** The trace stores the end of a connection like a message from the peer. */
export const isConnectionNotice = (label = ""): boolean => label.startsWith("connection-");

export interface AttemptPath {
  /** Indexes into `RequestPaths.hops`. */
  readonly hops: readonly number[];
  readonly lengths: readonly number[];
  /** For a failed attempt in a leaderless system, the number of replicas that it needed. */
  readonly quorum?: number;
}

export interface RequestPaths {
  readonly hops: readonly Hop[];
  /** By attempt ID. A long run has only those that `selectRequests` puts first. */
  readonly attempts: Readonly<Record<number, AttemptPath>>;
  /** The attempts that were not retried only because the client's retry quota was empty. */
  readonly retriesDenied: readonly number[];
  /** The messages of the close-ups and of elections, in order of arrival. */
  readonly messages: readonly (readonly [
    hop: number,
    at: number,
    length: number,
    event?: number,
  ])[];
}
