/**
 * Extends some runs as TigerBeetle's liveness mode does: the random faults end, while some
 * machines or links stay unavailable and clients go on writing.
 */

import { getSystemTiming } from "../../../properties/contracts/system-checks.ts";
import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import { computeHealDeadline } from "../../../properties/generators/fault-schedule.ts";
import {
  drawDirection,
  type FaultTargets,
  findFaultTargets,
} from "../../../properties/generators/fault-targets.ts";
import { writtenLog } from "../../../sim/client/request-log/written-log.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import type { FaultInterval } from "../../../sim/faults/fault-interval.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { type Duration, seconds, us } from "../../../sim/kernel/time.ts";
import { mapWorkloads } from "../overrides/map-workloads.ts";
import type { FuzzGenerator, FuzzRun } from "./fuzz-scenario.ts";

interface LastingFault {
  /** The fault is added to one in this many of the runs that have none yet. */
  readonly odds: number;
  draw(random: RandomStream, targets: FaultTargets, interval: FaultInterval): FaultSpec[];
}

/** The loss of a storage node or a zone. */
const lastingOutage: LastingFault = {
  odds: 6,
  draw(random, { storage, zoneOf, zones }, interval) {
    const machine = pick(random, storage);
    const zone = zoneOf.get(machine)!;
    const others = zones.filter((name) => name !== zone);
    const fault = pick<FaultSpec>(random, [
      { kind: "crash", machine, ...interval },
      { kind: "pause", machine, ...interval },
      { kind: "zone-outage", zone, ...interval },
      { kind: "cut", groups: [[machine], zones], ...interval },
      ...(others.length > 0
        ? [{ kind: "cut", groups: [[zone], others], ...interval } as const]
        : []),
    ]);
    return [fault];
  },
};

/**
 * A one-way partition, and the loss of one machine per tier of the request path. Each tier has its own
 * redundancy, so one run tests several of them.
 */
const lastingRouteFault: LastingFault = {
  odds: 4,
  draw(random, targets, interval) {
    const { servers, storage, zones } = targets;
    const listOneWayCuts = (machine: string): FaultSpec[] => [
      { kind: "one-way-cut", senders: [machine], receivers: zones, ...interval },
      { kind: "one-way-cut", senders: zones, receivers: [machine], ...interval },
    ];
    const losses = ["balancer-", "router-", "metadata-"].flatMap((prefix) => {
      const tier = servers.filter((name) => name.startsWith(prefix));
      if (tier.length === 0 || oneIn(random, 3)) return [];
      const machine = pick(random, tier);
      return pick<FaultSpec>(random, [
        { kind: "crash", machine, ...interval },
        { kind: "pause", machine, ...interval },
        ...listOneWayCuts(machine),
      ]);
    });
    if (losses.length > 0 && oneIn(random, 3)) return losses;
    const cuts = listOneWayCuts(pick(random, storage));
    if (zones.length > 1) {
      const [senders, receivers] = drawDirection(random, targets);
      cuts.push({ kind: "one-way-cut", senders, receivers, ...interval });
    }
    return [...losses, pick(random, cuts)];
  },
};

const choices = [lastingOutage, lastingRouteFault];

/** Its draws come last, so a seed keeps its system, its requests and its planned faults. */
export const withLastingFault =
  (generator: FuzzGenerator): FuzzGenerator =>
  (random, transport, variationStream) => {
    const run = generator(random, transport, variationStream);
    const choice = variationStream && choices.find(({ odds }) => oneIn(variationStream, odds));
    return choice ? addLastingFault(run, variationStream, choice) : run;
  };

function addLastingFault(run: FuzzRun, random: RandomStream, { draw }: LastingFault): FuzzRun {
  const { system, topology, duration, randomFaults } = run;
  const { recovery, failover } = getSystemTiming(system);
  const healedAt = computeHealDeadline({ ...randomFaults, duration });
  // A connection can stay stalled for as long as the earlier faults lasted.
  const backoff = topology.transport === "connections" ? duration : 0;
  const end = us(duration + backoff + recovery + 2 * failover + seconds(1));
  const interval = { from: us(drawInteger(random, healedAt, duration)), until: end };
  const zones = topology.zones.map(({ name }) => name);
  const { machines, entryFailover } = system.deploy({ zones: topology.zones, clients: 1 });
  const faults = draw(random, findFaultTargets(machines, zones), interval);
  // Clients need additional time to leave an entry point.
  const places = faults.flatMap((fault) => Object.values(fault).flat());
  const losesEntry = Object.keys(entryFailover?.alternatives ?? {}).some((it) =>
    places.includes(it),
  );
  const until = us(end + (losesEntry ? (entryFailover?.healthCheck?.after ?? 0) : 0));
  return {
    ...mapWorkloads(run, (workload) => extendWorkload(workload, duration, until)),
    duration: until,
    faults: [...(run.faults ?? []), ...faults.map((fault) => ({ ...fault, until }))],
    randomFaults: { ...randomFaults, tail: us(until - healedAt) },
  };
}

/** A low rate keeps the extension cheap. */
const perSecond = 20;

function extendWorkload(workload: Workload, from: Duration, until: Duration): Workload {
  if (!isRecorded(workload)) {
    const { arrivals } = workload;
    if (arrivals.kind === "closed") return workload;
    const earlier = arrivals.rates?.filter((step) => step.from < from) ?? [];
    return { ...workload, arrivals: { ...arrivals, rates: [...earlier, { from, perSecond }] } };
  }
  const { calls = [], times, clients } = workload.arrivals.log;
  const requests = calls.map((call, index) => ({
    at: times[index]!,
    client: clients[index]!,
    call,
  }));
  // Writes to other keys cannot hide the loss of an earlier write.
  const puts = requests.flatMap(({ client, call }) =>
    call.kind === "put" ? { client, call: { ...call, key: `${call.key}-late` } } : [],
  );
  for (let at: number = from; at < until && puts.length > 0; at += seconds(1) / perSecond)
    requests.push({ at, ...puts[requests.length % puts.length]! });
  return { ...workload, arrivals: { ...workload.arrivals, log: writtenLog(requests) } };
}
