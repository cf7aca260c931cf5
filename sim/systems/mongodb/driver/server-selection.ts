/**
 * Server discovery and selection: a driver's or router's view of one replica set, and its choice of
 * member for a request.
 */

import type { Address, Effects } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { Get, PageRequest } from "../../../parts/requests/operation.ts";
import type { HelloReply, MongoMessage, MongoRequest } from "../messages.ts";
import { getReadConcern } from "../reads.ts";
import type { Config, ReadPreference } from "../settings.ts";
import { monitorInterval } from "./driver-settings.ts";

/** A member's latest reply to a hello message. */
interface ServerDescription {
  readonly processId: number;
  readonly term: number;
  readonly isPrimary: boolean;
  readonly isReadable: boolean;
  /**
   * The write time of the member's newest applied entry, on the clock of the primary that wrote it.
   */
  readonly lastAt: LocalTime;
  /** When the reply arrived, on the driver's clock. */
  readonly receivedAt: LocalTime;
}

export interface TopologyView {
  readonly setup: {
    /** The data-bearing members. */
    readonly members: readonly Address[];
    readonly config: Config;
  };
  readonly servers: Map<Address, ServerDescription>;
  primary: Address | undefined;
  /** The highest term of any primary seen so far (maxElectionId). */
  maxTerm?: number;
  /** The members that can serve reads and are within the maximum staleness. */
  readable: readonly Address[];
}

/**
 * Real drivers reject a maximum staleness that their checks are too rare to measure. The model
 * accepts it and checks as often as possible.
 */
export const getHeartbeatFrequency = ({ heartbeatFrequency, maxStaleness }: Config): Duration =>
  maxStaleness > 0 && maxStaleness < 2 * heartbeatFrequency ? monitorInterval : heartbeatFrequency;

/** Excludes a member from server selection until its next reply. */
export function markUnknown(state: TopologyView, member: Address): void {
  state.servers.delete(member);
  updateTopology(state);
}

function updateTopology(state: TopologyView): void {
  state.primary = undefined;
  for (const [member, { isPrimary, term }] of state.servers) {
    if (!isPrimary) continue;
    if (term === state.maxTerm) state.primary = member;
    else state.servers.delete(member);
  }
  state.readable = state.setup.members.filter((member) => {
    const server = state.servers.get(member);
    return server?.isReadable === true && isFreshEnough(state, server);
  });
}

/**
 * Estimates a secondary's staleness from the last write times that it and the primary reported.
 * Without a primary, compares with the most advanced member (driver specification, max staleness).
 */
function isFreshEnough(
  { setup, servers, primary }: TopologyView,
  server: ServerDescription,
): boolean {
  const { maxStaleness } = setup.config;
  if (maxStaleness === 0 || server.isPrimary) return true;
  const primaryServer = primary === undefined ? undefined : servers.get(primary);
  const newest = Math.max(...[...servers.values()].map(({ lastAt }) => lastAt));
  const staleness =
    primaryServer === undefined
      ? newest - server.lastAt
      : server.receivedAt - server.lastAt - (primaryServer.receivedAt - primaryServer.lastAt);
  return staleness + getHeartbeatFrequency(setup.config) <= maxStaleness;
}

/**
 * Records a reply. A primary of an earlier term becomes unknown, but its requests stay in flight.
 * Returns true if the member has restarted since its previous reply.
 */
export function noteHello(
  state: TopologyView,
  from: Address,
  { kind: _, sentAt: __, ...description }: HelloReply,
  at: LocalTime,
): boolean {
  const previous = state.servers.get(from);
  state.servers.set(from, Object.assign(description, { receivedAt: at }));
  if (description.isPrimary) state.maxTerm = Math.max(state.maxTerm ?? 0, description.term);
  updateTopology(state);
  return previous !== undefined && previous.processId !== description.processId;
}

/** Records that a member reported in this term that it is not the primary. */
export function noteNoPrimary(state: TopologyView, from: Address, term: number): void {
  const server = state.servers.get(from);
  if (server !== undefined && server.term <= term) markUnknown(state, from);
}

export const isPlainRead = (request: MongoRequest): request is Get | PageRequest =>
  request.kind === "query" ||
  request.kind === "scan" ||
  (request.kind === "get" && request.transaction === undefined);

export function getReadPreference(request: MongoRequest, config: Config): ReadPreference {
  if (!isPlainRead(request)) return "primary";
  return getReadConcern(request, config) === "linearizable" ? "primary" : config.readPreference;
}

/** What a driver or router has measured. */
export interface MemberLoad {
  /** Each member's average round-trip time. A member without one counts as the farthest. */
  readonly roundTrips: ReadonlyMap<Address, number>;
  /** The number of attempts that await each member's response. */
  readonly attemptCounts: ReadonlyMap<Address, number>;
  readonly connections: ReadonlyMap<Address, { readonly waiting: readonly unknown[] }>;
}

/** Selects a member for the read preference (driver specification, server selection). */
export function selectMember(
  { primary, readable, setup: { config } }: TopologyView,
  preference: ReadPreference,
  effects: Effects<MongoMessage, never>,
  load?: MemberLoad,
): Address | undefined {
  const prefersPrimary = preference === "primaryPreferred" && primary !== undefined;
  if (preference === "primary" || prefersPrimary) return primary;
  const suitable =
    preference === "nearest" ? readable : readable.filter((each) => each !== primary);
  if (suitable.length === 0) return preference === "secondaryPreferred" ? primary : undefined;
  if (load === undefined) return suitable[effects.pick(suitable.length)];
  // A driver that has just started waits for its first measurement, which is of the nearest member.
  if (load.roundTrips.size === 0) return undefined;
  return pickLessBusy(keepLatencyWindow(suitable, load, config.localThreshold), load, effects);
}

function keepLatencyWindow(
  members: readonly Address[],
  { roundTrips }: MemberLoad,
  threshold: Duration,
): readonly Address[] {
  const getRoundTrip = (member: Address) => roundTrips.get(member) ?? Number.POSITIVE_INFINITY;
  const limit = Math.min(...members.map(getRoundTrip)) + threshold;
  return members.filter((member) => getRoundTrip(member) <= limit);
}

/** Draws two members, and returns the one with fewer operations in progress (operationCount). */
function pickLessBusy(
  members: readonly Address[],
  { attemptCounts, connections }: MemberLoad,
  effects: Effects<MongoMessage, never>,
): Address {
  const { length } = members;
  if (length === 1) return members[0]!;
  const index = effects.pick(length);
  const [first, second] = [
    members[index]!,
    members[(index + 1 + effects.pick(length - 1)) % length]!,
  ];
  const countOperations = (member: Address) =>
    (attemptCounts.get(member) ?? 0) + connections.get(member)!.waiting.length;
  return countOperations(second) < countOperations(first) ? second : first;
}
