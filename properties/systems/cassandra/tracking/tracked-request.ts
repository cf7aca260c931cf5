import type { Done, Request } from "../../../../sim/parts/requests/operation.ts";
import type { WriteLevel } from "../../../../sim/systems/cassandra/levels.ts";
import type { ReadCall } from "../../../../sim/systems/cassandra/state.ts";
import type { Quorum } from "../rules/quorums.ts";
import type { Confirmation, LossCounts, Mutation } from "./key-log.ts";
import type { RingView } from "./ring-tracker.ts";

/** A request as of the step in which its coordinator received it. */
export interface TrackedRequest extends LossCounts, RingView {
  readonly request: Request;
  readonly key: string;
  readonly level: WriteLevel;
  /** Whether the request uses Paxos: a conditional write or a SERIAL read. */
  readonly isSerial: boolean;
  readonly quorum: Quorum;
  readonly step: number;
  /** Whether the coordinator's view of the ring was the true ring. */
  readonly knowsRing: boolean;
  /** The key's confirmations when the request began. */
  readonly confirmations: readonly Confirmation[];
  /** The coordinator's state for a plain read that needs other nodes. */
  readonly read: ReadCall | undefined;
  mutations: readonly Mutation[];
}

export interface CompletedRequest {
  readonly tracked: TrackedRequest;
  readonly response: Done;
}
