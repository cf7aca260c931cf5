/** Any scenario under a load that somebody tells in figures: so many requests a second, of such items and keys. */

import type { Consistency } from "../../../sim/client/operation.ts";
import { poisson, type RateStep } from "../../../sim/client/workload/arrivals.ts";
import { type KeyChoice, sharded } from "../../../sim/client/workload/keys.ts";
import { type Mix, type MixKind, mixOf } from "../../../sim/client/workload/mix.ts";
import type { SortChoice } from "../../../sim/client/workload/sort-keys.ts";
import type { TransactionChoice } from "../../../sim/client/workload/transaction-choice.ts";
import { sizeOf, sizesFor } from "../../../sim/client/workload/value-size.ts";
import {
  type DrawnWorkload,
  isRecorded,
  type Workload,
} from "../../../sim/client/workload/workload.ts";
import type { Zone } from "../../../sim/kernel/system.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import {
  refuseIdleConditions,
  type ToldAttributes,
  toldOfAttributes,
} from "../runner/told-attributes.ts";
import type { Case, Scenario } from "../scenario.ts";
import { faultsUntil } from "./cut-short.ts";
import { underAnotherLoad } from "./under-another-load.ts";

/** What is told of a load; the rest stays as the scenario has it. */
export interface ToldLoad extends ToldAttributes {
  /** One after the other. */
  readonly rate?: readonly RatePart[];
  /** What they ask for, in place of gets and puts. */
  readonly requests?: ToldRequests;
  /** Share of requests that write. */
  readonly writes?: number;
  /** The whole item, names and values. */
  readonly itemBytes?: number;
  readonly keys?: KeyChoice;
  /** Items that are there when it begins, those that it asks for most. */
  readonly items?: number;
  /** Each partition key is so many. */
  readonly shards?: number;
  readonly sortKeys?: SortChoice;
  /** Items that are asked for at once; the rate is that of items. */
  readonly batch?: number;
  /** Queries and scans want one value of this attribute. */
  readonly filter?: string;
  /** Parts that a scan reads at a time. */
  readonly segments?: number;
  /** Consistency of reads. */
  readonly reads?: Consistency;
  readonly clients?: number;
  readonly length?: Duration;
}

export interface ToldRequests {
  readonly mix: Partial<Mix>;
  /** Absent: there are none. */
  readonly transactions?: TransactionChoice;
}

/** Requests a second, all clients together, for some time: even, or rising or falling evenly. */
export interface RatePart {
  readonly from: number;
  readonly to: number;
  /** Absent: what the other parts leave of the load. */
  readonly length?: Duration;
}

/** Throws a RangeError, whose message is a sentence, for a load that cannot be told anew. */
export function underToldLoad(scenario: Scenario, told: ToldLoad): Scenario {
  const { cases, workload, compared, ...rest } = underAnotherLoad(scenario);
  if (told.clients === 0) throw new RangeError("expected at least 1 client, got 0");
  const length = lengthOf(told);
  // Those of a table that is told share one load.
  const { tenants = [] } = scenario;
  const sharing = scenario.about === undefined ? [] : tenants;
  const others = sharing.length > 0 ? [] : tenants;
  if (sharing.length > 0 && told.clients !== undefined) {
    throw new RangeError("expected no --clients beside --all-regions: there are six in each");
  }
  const changed = (load: Workload, duration: Duration, of = told): DrawnWorkload =>
    changedLoad(scenario.name, load, of, duration);
  const changedCase = (chosen: Case, of = told): Case => {
    if ((chosen.tenants ?? others).length > 0) {
      throw new RangeError(
        `${scenario.name} has tenants with loads of their own, which no flag changes: expected a scenario such as my-table`,
      );
    }
    const duration = length ?? chosen.duration ?? scenario.duration;
    const load = chosen.workload ?? workload;
    return {
      ...chosen,
      ...(load === undefined ? {} : { workload: changed(load, duration, of) }),
      ...(chosen.faults === undefined ? {} : { faults: faultsUntil(chosen.faults, duration) }),
      duration,
    };
  };
  const { topology, faults } = scenario;
  const duration = length ?? scenario.duration;
  return {
    ...rest,
    ...(workload === undefined ? {} : { workload: changed(workload, duration) }),
    ...(sharing.length === 0
      ? {}
      : {
          tenants: sharing.map((one) => ({
            ...one,
            workload: changed(one.workload, duration, shareOf(told, sharing.length)),
          })),
        }),
    faults: faultsUntil(faults, duration),
    ...(compared === undefined ? {} : { compared: changedCase(compared, ofAnyDatabase(told)) }),
    topology: { ...topology, zones: withClients(topology.zones, told.clients) },
    duration,
    cases: cases.map((chosen) => changedCase(chosen)),
  };
}

const ofTables: ReadonlySet<string> = new Set<keyof ToldLoad>([
  "requests",
  "sortKeys",
  "attributes",
  "condition",
  "sets",
  "oldItem",
  "batch",
  "filter",
  "segments",
]);

/** What can be said of a load of databases without such tables. */
const ofAnyDatabase = (told: ToldLoad): ToldLoad =>
  Object.fromEntries(Object.entries(told).filter(([name]) => !ofTables.has(name)));

/** The rate is that of all together. */
const shareOf = ({ rate, ...told }: ToldLoad, among: number): ToldLoad => ({
  ...told,
  ...(rate && {
    rate: rate.map((part) => ({ ...part, from: part.from / among, to: part.to / among })),
  }),
});

function lengthOf({ rate = [], length }: ToldLoad): Duration | undefined {
  const told = rate.reduce((sum, part) => sum + (part.length ?? 0), 0) as Duration;
  if (told === 0) return length;
  const isOpen = rate.some((part) => part.length === undefined);
  if (length === undefined && !isOpen) return told;
  if (length !== undefined && (isOpen ? told < length : told <= length)) return length;
  throw new RangeError(
    length === undefined
      ? "a part of the rate has no length: expected one for each, or that of the whole load"
      : "the parts of the rate are longer than the load: expected a longer one",
  );
}

function changedLoad(
  name: string,
  load: Workload,
  told: ToldLoad,
  duration: Duration,
): DrawnWorkload {
  if (isRecorded(load)) {
    throw new RangeError(
      `${name} replays requests that are written down, which no flag changes: expected a scenario such as my-table`,
    );
  }
  const { rate, writes, itemBytes, reads, sortKeys: sort, attributes } = told;
  const keys = keysOf(load.keys, told);
  const { batch = load.batch, requests } = told;
  const mix = requests === undefined ? load.mix : mixOf(requests.mix);
  const asked = writes === undefined ? mix : withWrites(mix, writes);
  refuseIdleConditions(told, asked, batch);
  const arrivals = rate === undefined ? load.arrivals : arrivalsOf(rate, duration);
  const sameItems = rate === undefined ? (load.batch ?? 1) : 1;
  const items = {
    ...load,
    ...(keys === undefined ? {} : { keys }),
    ...(sort === undefined ? {} : { sort }),
    ...toldOfAttributes(load, told),
  };
  const isResized = [itemBytes, told.shards, sort, attributes].some((each) => each !== undefined);
  return {
    ...items,
    ...(reads === undefined ? {} : { reads }),
    ...(told.items === undefined ? {} : { finds: told.items }),
    ...pagesOf(items, told),
    arrivals: withRateTimes(sameItems / (batch ?? 1), arrivals),
    ...(batch === undefined ? {} : { batch }),
    mix: asked,
    ...(requests?.transactions === undefined ? {} : { transactions: requests.transactions }),
    ...(isResized ? sizesFor(itemBytes ?? sizeOf(load), items) : {}),
  };
}

/** How queries and scans go through a table. */
function pagesOf(
  { attributes = [], queries, scans }: DrawnWorkload,
  { filter, segments }: ToldLoad,
): Pick<DrawnWorkload, "queries" | "scans"> {
  if (filter === undefined && segments === undefined) return {};
  const known = attributes.map(({ name }) => name);
  if (filter !== undefined && !known.includes(filter)) {
    const expected = known.length === 0 ? "a table with an index" : `one of ${known.join(", ")}`;
    throw new RangeError(`no item has the attribute "${filter}": expected ${expected}`);
  }
  const filtered = filter === undefined ? {} : { filterBy: filter };
  return {
    queries: { wants: { kind: "all" }, ...queries, ...filtered },
    scans: { ...scans, ...filtered, ...(segments === undefined ? {} : { segments }) },
  };
}

function keysOf(own: KeyChoice, { keys, shards }: ToldLoad): KeyChoice | undefined {
  return shards === undefined ? keys : sharded({ into: shards, keys: keys ?? own });
}

/** A ramp has so many steps, or one a second where it is shorter. */
const mostSteps = 100;

function arrivalsOf(parts: readonly RatePart[], duration: Duration) {
  const steps: RateStep[] = [];
  const told = parts.reduce((sum, { length = 0 }) => sum + length, 0);
  const open = parts.filter(({ length }) => length === undefined).length;
  let at = 0;
  for (const { from, to, length = (duration - told) / open } of parts) {
    const count = from === to ? 1 : Math.max(2, Math.min(mostSteps, Math.round(length / 1e6)));
    for (let step = 0; step < count; step += 1) {
      steps.push({
        from: Math.round(at + (step * length) / count) as Duration,
        perSecond: from === to ? from : from + ((step + 0.5) * (to - from)) / count,
      });
    }
    at += length;
  }
  const most = Math.max(...steps.map(({ perSecond }) => perSecond));
  if (most === 0) throw new RangeError("expected a rate above 0 at some time, got none");
  return poisson({ perSecond: most, ...(steps.length === 1 ? {} : { rates: steps }) });
}

function withRateTimes(factor: number, arrivals: DrawnWorkload["arrivals"]) {
  if (factor === 1 || arrivals.kind === "closed") return arrivals;
  const { perSecond, rates } = arrivals;
  const scaled = rates?.map((step) => ({ ...step, perSecond: step.perSecond * factor }));
  return { ...arrivals, perSecond: perSecond * factor, ...(scaled && { rates: scaled }) };
}

const reading: ReadonlySet<string> = new Set<MixKind>(["get", "query", "scan", "transactGet"]);

/** Kinds of reads, and of writes, stay in proportion to one another. */
function withWrites(mix: Mix, writes: number): Mix {
  const entries = Object.entries(mix) as [MixKind, number][];
  const sumOf = (reads: boolean): number =>
    entries.reduce((sum, [kind, weight]) => sum + (reading.has(kind) === reads ? weight : 0), 0);
  const [reads, written] = [sumOf(true), sumOf(false)];
  const changed = entries.map(([kind, weight]) => {
    const share = reading.has(kind) ? 1 - writes : writes;
    const sum = reading.has(kind) ? reads : written;
    if (sum > 0) return [kind, (share * weight) / sum];
    return [kind, kind === "get" || kind === "put" ? share : 0];
  });
  return Object.fromEntries(changed) as unknown as Mix;
}

/** Spread over the zones that have clients, or over all where none has. */
function withClients(zones: readonly Zone[], clients: number | undefined): readonly Zone[] {
  if (clients === undefined) return zones;
  const having = zones.filter((zone) => (zone.clients ?? 0) > 0);
  const among = having.length > 0 ? having : zones;
  return zones.map((zone) => {
    const place = among.indexOf(zone);
    if (place === -1) return zone;
    return {
      ...zone,
      clients: Math.floor(clients / among.length) + (place < clients % among.length ? 1 : 0),
    };
  });
}
