/**
 * Server discovery and selection: a driver's or router's view of one replica set, and its choice of
 * member for a request.
 */

import type { Get, PageRequest } from "../../client/operation.ts";
import type { Address, Effects } from "../../kernel/role.ts";
import { type LocalTime, ms } from "../../kernel/time.ts";
import type { HelloReply, MongoMessage, MongoRequest } from "./messages.ts";
import { getReadConcern } from "./reads.ts";
import type { Config, ReadPreference } from "./settings.ts";

/** A member's latest reply to a hello message. */
export interface ServerDescription {
  readonly processId: number;
  readonly term: number;
  readonly isPrimary: boolean;
  readonly isReadable: boolean;
  /**
   * The write time of the member's newest applied entry, on the clock of the primary that wrote it.
   */
  readonly lastAt: LocalTime;
  /** When the reply arrived, on the driver's clock. */
  readonly toldAt: LocalTime;
  /** True if the member has responded since the last check. */
  isHeard: boolean;
}

export interface TopologyView {
  readonly setup: {
    /** The data-bearing members. */
    readonly members: readonly Address[];
    readonly config: Config;
  };
  readonly servers: Map<Address, ServerDescription>;
  primary: Address | undefined;
  /** The members that can serve reads and are within the maximum staleness. */
  readable: readonly Address[];
}

/** minHeartbeatFrequencyMS: how often a driver that needs a server checks the members. */
export const monitorInterval = ms(500);

export function sendHellos(
  members: readonly Address[],
  effects: Effects<MongoMessage, never>,
): void {
  for (const member of members) effects.send(member, { kind: "hello" });
}

/** Drops the members that have not responded since the last check. */
export function dropSilentServers(state: TopologyView): void {
  for (const [member, server] of state.servers) {
    if (server.isHeard) server.isHeard = false;
    else state.servers.delete(member);
  }
  updateTopology(state);
}

function updateTopology(state: TopologyView): void {
  let best: ServerDescription | undefined;
  state.primary = undefined;
  for (const [member, server] of state.servers) {
    if (!server.isPrimary || (best !== undefined && best.term > server.term)) continue;
    best = server;
    state.primary = member;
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
      : server.toldAt - server.lastAt - (primaryServer.toldAt - primaryServer.lastAt);
  return staleness + monitorInterval <= maxStaleness;
}

/** Returns true if the member has restarted since its previous reply. */
export function noteHello(
  state: TopologyView,
  from: Address,
  { kind: _, ...description }: HelloReply,
  at: LocalTime,
): boolean {
  const previous = state.servers.get(from);
  state.servers.set(from, Object.assign(description, { toldAt: at, isHeard: true }));
  updateTopology(state);
  return previous !== undefined && previous.processId !== description.processId;
}

/** Records that a member reported in this term that it is not the primary. */
export function noteNoPrimary(state: TopologyView, from: Address, term: number): void {
  const server = state.servers.get(from);
  if (server === undefined || server.term > term) return;
  state.servers.set(from, { ...server, term, isPrimary: false });
  updateTopology(state);
}

export const isPlainRead = (request: MongoRequest): request is Get | PageRequest =>
  request.kind === "query" ||
  request.kind === "scan" ||
  (request.kind === "get" && request.transaction === undefined);

export function getReadPreference(request: MongoRequest, config: Config): ReadPreference {
  if (!isPlainRead(request)) return "primary";
  return getReadConcern(request, config) === "linearizable" ? "primary" : config.readPreference;
}

/**
 * Selects a member for the read preference. All members in a region are within localThresholdMS (15
 * ms), so the choice among them is random.
 */
export function selectMember(
  { primary, readable }: TopologyView,
  preference: ReadPreference,
  effects: Effects<MongoMessage, never>,
): Address | undefined {
  if (preference === "primary") return primary;
  const pickRandom = (members: readonly Address[]): Address | undefined =>
    members.length === 0 ? undefined : members[effects.pick(members.length)];
  const secondaries = (): readonly Address[] => readable.filter((each) => each !== primary);
  switch (preference) {
    case "primaryPreferred":
      return primary ?? pickRandom(readable);
    case "secondary":
      return pickRandom(secondaries());
    case "secondaryPreferred":
      return pickRandom(secondaries()) ?? primary;
    case "nearest":
      return pickRandom(readable);
  }
}
