/**
 * Fuzzing for a user's own protocol, scenario or generator. A
 * triggered fault starts at a step of a role, instead of at a random time.
 */

import {
  getSettingValues,
  getSystemChecks,
  getSystemTiming,
} from "../../../properties/contracts/system-checks.ts";
import { oneIn, pick } from "../../../properties/generators/draw.ts";
import { computeHealDeadline } from "../../../properties/generators/fault-schedule.ts";
import type { MessageFaultForm } from "../../../properties/generators/message-faults.ts";
import { type OpenArrivals, poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { createMix } from "../../../sim/client/workload/mix.ts";
import { isRecorded, openLoop, type Workload } from "../../../sim/client/workload/workload.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import type { System, Zone } from "../../../sim/kernel/system.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { defaultFlushTime, region } from "../../../sim/parts/replication/region.ts";
import { mapDeployment } from "../overrides/map-deployment.ts";
import { mapWorkloads } from "../overrides/map-workloads.ts";
import { listOmitted } from "../overrides/own-expectations.ts";
import { type Case, readScenario, type Scenario, scenario } from "../scenario.ts";
import { type Calibration, calibrate } from "./calibration.ts";
import { allowsEarlyFinalReads, withDefaultChecks } from "./default-checks.ts";
import { drawNetwork } from "./draw-network.ts";
import type { FuzzGenerator, RunGenerator } from "./fuzz-scenario.ts";
import { type BusyPeriod, drawRunShape, type RunShape } from "./run-shape.ts";

export type CustomTarget = System | Scenario | FuzzGenerator;

type Template = Pick<
  Scenario,
  "cases" | "workload" | "tenants" | "client" | "randomFaults" | "settle"
> & {
  readonly topology: Pick<Scenario["topology"], "zones" | "pairs" | "transport">;
};

/**
 * Creates a generator of fuzzing runs that vary the load, network and faults. The machines,
 * settings and request types stay as the user wrote them, because the protocol may be correct only
 * for those. A user who supplies a generator function can vary them too.
 *
 * @throws RangeError if every case of a scenario expects a failure
 */
export function customGenerator(target: CustomTarget): RunGenerator {
  if (typeof target === "function") {
    return (random, transport) => {
      const run = target(random, transport);
      return {
        eventBudget: maxEventBudget,
        ...run,
        system: withFlushTime(run.system),
        ...((run.workload || run.tenants?.length) && {
          expect: withDefaultChecks({ expect: [], ...run }),
        }),
      };
    };
  }
  const template: Template = "deploy" in target ? defaultTemplate(target) : readScenario(target);
  const cases = template.cases.filter((each) => !isControlRun(each));
  if (cases.length === 0) {
    throw new RangeError(
      `every case of ${target.name} expects a check to fail: fuzzing needs a case that should pass`,
    );
  }
  const generators = cases.map((chosen) => ({
    generate: createCaseGenerator(template, chosen),
    unchecked: [...(chosen.unchecked ?? []), ...listOmitted(template.cases, [chosen])],
  }));
  return (random, ...streams) => {
    const { generate, unchecked } = pick(random, generators);
    return { ...generate(random, ...streams), ...(unchecked.length > 0 && { unchecked }) };
  };
}

function createCaseGenerator(template: Template, chosen: Case): RunGenerator {
  const { topology, client, randomFaults, settle } = template;
  const { system, workload = template.workload, tenants = template.tenants ?? [] } = chosen;
  const workloadCount = Math.max(1, tenants.length + (workload === undefined ? 0 : 1));
  const declaredFailover = getDeclaredFailover(template, chosen);
  const allows = (form: MessageFaultForm) =>
    randomFaults?.kinds?.includes(form === "isolations" ? "cut" : "reordering") ?? true;
  const { recovery } = getSystemTiming(system);
  const readsEarly = allowsEarlyFinalReads(chosen);
  const calibrations = new Map<string, Calibration>();
  return (random, _transport, variationStream, changes) => {
    const calibrateWith = (settings: object): Calibration => {
      const key = JSON.stringify(settings);
      if (!calibrations.has(key)) calibrations.set(key, calibrateCase(template, chosen, settings));
      return calibrations.get(key)!;
    };
    // A seed's faults must not depend on the settings, but a setting can add or remove a handler.
    const calibration = calibrateWith({});
    const { hasHeartbeats } = calibration;
    const hasWorkload = workload !== undefined || tenants.length > 0;
    const hasClients = hasWorkload && !calibrateWith(changes).rejectsClients;
    const shape = drawRunShape(variationStream, hasHeartbeats);
    const failover = pick(
      random,
      declaredFailover === undefined ? calibration.failoverTimes : [declaredFailover],
    );
    const mode =
      randomFaults?.triggered ?? randomFaults?.messageFaults ?? pick(random, shape.faultModes);
    const faultTiming =
      mode === "never" || mode === "also" || mode === "only"
        ? { triggered: mode }
        : { triggered: "never" as const, ...(allows(mode) && { messageFaults: mode }) };
    const busyTime = Math.ceil(failover * shape.drawLength(random, mode)) as Duration;
    const busyPeriod = { length: busyTime, failover };
    const maxRequests = Math.max(
      minRequests,
      shape.requestEvents / estimateRequestEvents(calibration),
    );
    const requests = Math.min(pick(random, shape.requests), maxRequests) / workloadCount;
    const rates = shape.drawRates(random, requests, busyPeriod);
    // The final reads cannot show that writes are stuck, so some runs keep sending a few
    // requests and require writes to succeed again by a deadline.
    const deadline =
      oneIn(random, shape.deadlineOdds) && hasClients ? busyTime + recovery : undefined;
    const duration = (deadline === undefined ? busyTime : deadline + seconds(3)) as Duration;
    // The last part of the workload has no random faults.
    const tail = (duration -
      computeHealDeadline({ ...randomFaults, duration: busyTime })) as Duration;
    const trickle = { from: busyTime, perSecond: 4 / workloadCount };
    const arrivals = poisson({ perSecond: rates[0]!.perSecond, rates: [...rates, trickle] });
    const vary = (each: Workload) => drawVariant(each, arrivals, shape, busyPeriod, random);
    return {
      system: withFlushTime(system),
      expect: hasClients ? withDefaultChecks(chosen, deadline) : chosen.expect,
      topology: {
        ...topology,
        zones: hasClients
          ? drawUnevenClients(topology.zones, random)
          : topology.zones.map(({ clients: _, ...zone }) => zone),
        ...drawNetwork(random),
      },
      ...(hasClients && workload && { workload: vary(workload) }),
      tenants: (hasClients ? tenants : []).map(
        ({ from: _from, until: _until, rates: _rates, ...tenant }) => ({
          ...tenant,
          workload: vary(tenant.workload),
        }),
      ),
      client: { ...client, ...chosen.client },
      randomFaults: {
        ...randomFaults,
        intensity: 1,
        ...faultTiming,
        tail,
        timing: { ...randomFaults?.timing, failover },
      },
      faults: drawLateDuplicates(random, randomFaults, failover, (duration - tail) as Duration),
      duration,
      ...(hasClients &&
        readsEarly && {
          hasEarlyFinalReads: true,
          settle: Math.min(recovery, shape.settle * failover) as Duration,
        }),
      ...(settle && { settle }),
      eventBudget: computeEventBudget(
        calibration,
        duration + (settle ?? recovery),
        2 * requests * workloadCount,
      ),
    };
  };
}

/** Sometimes adds delayed duplicates of all messages. Triggered faults omit client requests. */
function drawLateDuplicates(
  random: RandomStream,
  randomFaults: Template["randomFaults"],
  failover: Duration,
  until: Duration,
): readonly FaultSpec[] {
  const isAllowed =
    randomFaults?.triggered === undefined && (randomFaults?.kinds?.includes("duplication") ?? true);
  if (!oneIn(random, 6) || !isAllowed) return [];
  const delay = (failover * pick(random, [1, 2, 4])) as Duration;
  return [duplication({ share: 0.1, delay, from: ms(0), until })];
}

function getDeclaredFailover({ randomFaults }: Template, { system }: Case): Duration | undefined {
  return (
    randomFaults?.timing?.failover ??
    getSystemChecks(system).timing?.(getSettingValues(system)).failover
  );
}

/** The request rate of the calibration, which is too low to overload a protocol. */
const calibrationRate = 10;

function calibrateCase(template: Template, chosen: Case, changes: object): Calibration {
  const { topology, workload, tenants, client } = template;
  const written = scenario({
    name: chosen.system.name,
    question: "Which timers does the protocol set?",
    topology: { ...topology, ...region },
    ...(workload && { workload }),
    ...(tenants && { tenants }),
    ...(client && { client }),
    duration: seconds(3),
    cases: [{ ...chosen, faults: [] }],
  });
  const arrivals = poisson({ perSecond: calibrationRate });
  const lighten = (each: Workload) => (isRecorded(each) ? each : { ...each, arrivals });
  const cases = written.cases.map((each) => mapWorkloads(each, lighten));
  const result = calibrate({ ...mapWorkloads(written, lighten), cases }, minEventBudget, changes);
  // A program's randomized timeout appears as many similar times, of which the longest matters.
  const failoverTimes = result.failoverTimes.filter(
    (time, _, all) => !all.some((other) => other > time && other <= 1.2 * time),
  );
  return { ...result, failoverTimes };
}

const minRequests = 36;

const estimateRequestEvents = ({ eventsPerSecond, idleEventsPerSecond }: Calibration): number =>
  Math.max(1, (eventsPerSecond - idleEventsPerSecond) / calibrationRate);

const minEventBudget = 20_000;
/** Also the budget of a run from the user's generator, whose size is not known. */
const maxEventBudget = 1_000_000;

/**
 * Allows several times the events that the run would have without faults. Faults can make requests
 * as costly as background work, so all events count as both.
 */
const computeEventBudget = ({ eventsPerSecond }: Calibration, length: number, requests: number) =>
  Math.min(
    maxEventBudget,
    minEventBudget +
      Math.ceil(3 * eventsPerSecond * (length / seconds(1) + requests / calibrationRate)),
  );

/** One zone may have most of the clients, so that its isolated leader gets the longest log. */
function drawUnevenClients(zones: readonly Zone[], random: RandomStream): readonly Zone[] {
  const busyZone = oneIn(random, 2) ? pick(random, zones) : undefined;
  return zones.map((zone) =>
    zone === busyZone && zone.clients ? { ...zone, clients: 4 * zone.clients } : zone,
  );
}

/**
 * Gives a default flush time to every machine that has none. A disk without one writes instantly,
 * which would hide a response that is sent before the flush.
 */
const withFlushTime = (system: System): System =>
  mapDeployment(system, (deployment) => ({
    ...deployment,
    machines: deployment.machines.map((machine) => ({ flush: defaultFlushTime, ...machine })),
  }));

const isControlRun = ({ expect, breaksInvariants }: Case): boolean =>
  breaksInvariants !== undefined || expect.some(({ expected }) => expected === "broken");

const defaultTemplate = (system: System): Template => ({
  topology: { zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })) },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.5,
    reads: "strong",
    keys: uniformKeys({ keys: 2 }),
  }),
  cases: [{ system, expect: [] }],
});

/** Directs the same request types at a new number of keys, in new proportions. */
function drawVariant(
  workload: Workload,
  arrivals: OpenArrivals,
  shape: RunShape,
  busyPeriod: BusyPeriod,
  random: RandomStream,
): Workload {
  if (isRecorded(workload)) return workload;
  const weights = Object.entries(workload.mix).map(([kind, weight]) => [
    kind,
    weight > 0 ? pick(random, shape.weights) : 0,
  ]);
  // Transactions and batches need the number of distinct keys that they were written for.
  const needsOwnKeys = workload.transactions !== undefined || workload.batch !== undefined;
  return {
    ...workload,
    arrivals,
    mix: createMix(Object.fromEntries(weights)),
    keys: needsOwnKeys ? workload.keys : shape.drawKeys(random, busyPeriod),
  };
}
