/**
 * Per-second metrics from the model of the 2015 metadata service outage: offered load, timely
 * responses and servers out of service. Each storage server counts the requests that it sent in
 * each second (`requestsPerSecond`) and how many got a response in time (`answered`).
 */

import { type Duration, toSeconds } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { computeListTime } from "../../../../sim/systems/metadata-2015/costs.ts";
import {
  metadataService,
  type ServiceState,
} from "../../../../sim/systems/metadata-2015/metadata-service.ts";
import type { ServerState } from "../../../../sim/systems/metadata-2015/state.ts";
import { storageServer } from "../../../../sim/systems/metadata-2015/storage-server.ts";
import type { Finding, RoleView, World } from "../../../contracts/property.ts";
import { createUnknownFinding } from "../../../contracts/property.ts";

export type ServerView = RoleView<ServerState, unknown>;
export type ServiceView = RoleView<ServiceState, unknown>;

/** All storage servers and the metadata service. */
export interface Fleet {
  readonly servers: readonly ServerView[];
  readonly service: ServiceView;
}

/** Returns the fleet, or an unknown verdict that explains why it cannot be checked. */
export function getMetadataFleet(world: World): Fleet | Finding {
  const servers = world.instancesOf(storageServer);
  const [service] = world.instancesOf(metadataService);
  if (service === undefined || servers.length < service.state.setup.servers.length) {
    return createUnknownFinding(
      `part of the fleet is down: only ${counted(servers.length, "storage server")} and ${service ? "the" : "no"} metadata service are up`,
    );
  }
  // Logs and grants are kept in memory, so a restart loses them.
  const restarted = [service, ...servers].find(({ starts }) => starts > 1);
  if (restarted !== undefined)
    return createUnknownFinding(`${restarted.address} restarted and lost its log`);
  return { servers, service };
}

export const isFinding = (found: Fleet | Finding): found is Finding => "verdict" in found;

/** An interval of whole seconds. `from` is inclusive and `until` is exclusive. */
export interface SecondRange {
  readonly from: number;
  readonly until: number;
}

export const toSecondRange = (from: Duration, until: Duration): SecondRange => ({
  from: Math.ceil(toSeconds(from)),
  until: Math.floor(toSeconds(until)),
});

/** The CPU time requested in this interval, as a fraction of the metadata service's capacity. */
export function computeOfferedLoad({ servers, service }: Fleet, span: SecondRange): number {
  const { config } = service.state.setup;
  const requests = servers.reduce(
    (sum, { state }) => sum + sumRange(state.requestsPerSecond, span),
    0,
  );
  // `ordered` is the CPU time in µs that the service scheduled for itself in each second.
  const cpuTime = requests * computeListTime(config) + sumRange(service.state.ordered, span);
  return cpuTime / ((span.until - span.from) * 1_000_000 * config.metadataCores);
}

/**
 * The share of the membership requests in this interval that got a timely response, or undefined if
 * there were none.
 */
export function computeTimelyShare({ servers }: Fleet, span: SecondRange): number | undefined {
  const requests = servers.reduce(
    (sum, { state }) => sum + sumRange(state.requestsPerSecond, span),
    0,
  );
  const responseCount = servers.reduce((sum, { state }) => sum + sumRange(state.answered, span), 0);
  return requests === 0 ? undefined : responseCount / requests;
}

/**
 * Lists the sorted times at which servers left service. The number of servers out of service always
 * peaks at one of these times.
 */
export const listDepartures = ({ servers }: Fleet): readonly number[] =>
  servers
    .flatMap(({ state }) => state.absences.map(({ from }) => from as number))
    .sort((left, right) => left - right);

/**
 * Counts the servers that were out of service at an instant. Assumes that no fault affected their
 * clocks.
 */
export const countOutOfService = ({ servers }: Fleet, instant: number): number =>
  servers.filter(({ state }) =>
    state.absences.some(
      ({ from, until }) => from <= instant && (until === undefined || until > instant),
    ),
  ).length;

function sumRange(list: readonly number[], { from, until }: SecondRange): number {
  let sum = 0;
  for (let second = from; second < until; second += 1) sum += list[second] ?? 0;
  return sum;
}

export const formatWholePercent = (share: number): string => `${Math.round(share * 100)} %`;

/**
 * Returns the start times of intervals of `length` seconds that cover the whole range. The last
 * interval may overlap the previous one.
 */
export const listIntervals = ({ from, until }: SecondRange, length: number): readonly number[] =>
  Array.from({ length: Math.ceil((until - from) / length) }, (_, index) =>
    Math.min(from + index * length, until - length),
  );
