import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import {
  type GlobalAdmissionSetup,
  globalAdmissionControl,
} from "../../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import { findTokenServer } from "../../../../sim/systems/dynamodb/admission/token-server.ts";
import { requestRouter } from "../../../../sim/systems/dynamodb/request-path/request-router.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step, World } from "../../../contracts/property.ts";
import {
  type AdmissionEvent,
  admissionSteps,
  getAdmissionTracker,
  usesAdmissionMode,
} from "../admission/admission-events.ts";
import { listCapacityUpdates } from "../admission/capacity-updates.ts";
import { chargeUsage, type LimitUsage, maxItemUnits } from "../admission/limit-usage.ts";
import { findReadRegion, listReadRegions } from "../admission/read-regions.ts";
import { createReferenceBucket, refillReferenceBucket } from "../admission/reference-bucket.ts";
import { getCapacityDirection } from "../rules/request-price.ts";

/**
 * Sums the units in the responses of all storage nodes, without inspecting the tokens of routers or
 * admission servers. Applies only to provisioned tables under global admission control.
 *
 * Beyond rate times window plus burst, the limit allows for:
 * - tokens held by routers, which are valid for `admissionTokenTtl`;
 * - each router's credit and one request of the largest size;
 * - underestimated requests, up to the peak concurrency;
 * - one interval of tokens each time a server restarts, or a router issues its own share because no
 * server responds.
 *
 * A capacity change counts from when the table's server learns of it. Tokens issued earlier stay
 * valid until they expire.
 */
export const tablesWithinCapacity = defineInvariant({
  name: "tables-within-capacity",
  label: "tables stay within capacity",
  aspect: "other",
  violation: "a table served more than its capacity",
  statement:
    "In any time window, a table serves no more than its provisioned capacity for that window plus its burst capacity.",
  source: "ATC '22, §4.2; token sums never exceed capacity and burst; claims H3 and H4",
  watches: [storageNode, requestRouter, globalAdmissionControl],
  subscriptions: [admissionSteps, subscribe(requestRouter, { marks: ["tokens-self-vended"] })],
  appliesTo: (first) => first.by(storageNode) === undefined || usesAdmissionMode("gac")(first),
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const track = getAdmissionTracker(world);
    let setup: GlobalAdmissionSetup | undefined;
    let hasLoadedSetup = false;
    const tables = new Map<string, TableUsage>();
    return (step) => {
      const admissionEvents = track(step)?.events ?? noAdmissions;
      // Load the setup on the first admission event, when all initial roles have started. Load it
      // earlier if an admission server receives a message, because a capacity change can precede
      // the first request.
      if (
        !hasLoadedSetup &&
        (admissionEvents.some(({ kind }) => kind !== "started") ||
          step.by(globalAdmissionControl)?.event?.kind === "message")
      ) {
        hasLoadedSetup = true;
        setup = mergeRegionSetups(world);
      }
      if (setup?.config.admission !== "gac") return undefined;
      addSlack(step, setup, tables);
      handleCapacityChange(step, setup, tables, world);
      for (const admission of admissionEvents) {
        const usage = findEventUsage(admission, setup, tables, world);
        if (usage === undefined) continue;
        count();
        if (admission.kind === "answered") allowForUnknownCosts(admission, usage, world);
        const error = chargeUsage(admission, usage, world.now);
        if (error !== undefined) return error;
      }
      return undefined;
    };
  },
});

const noAdmissions: readonly AdmissionEvent[] = [];

/** Merges the tables of all Regions, because each server knows only those of its own Region. */
function mergeRegionSetups(world: World): GlobalAdmissionSetup | undefined {
  const setups = world.instancesOf(globalAdmissionControl).map(({ state }) => state.setup);
  const [first] = setups;
  if (first === undefined) return undefined;
  const tables = new Map([...new Set(setups.map((one) => one.tables))].flatMap((one) => [...one]));
  return { ...first, tables };
}

/** Lists the admission servers that know this table. */
const listServers = (table: string, world: World): readonly Address[] =>
  world
    .instancesOf(globalAdmissionControl)
    .filter(({ state }) => state.setup.tables.has(table))
    .map(({ address }) => address);

/**
 * The read or write usage of one table. The inherited `remaining` is a token bucket of the remaining
 * capacity, and `slack` is how far it may fall below 0.
 */
interface TableUsage extends LimitUsage {
  /** The most that a router can issue to itself: one token interval at the highest capacity so far. */
  unitsPerInterval: number;
  /** The version of the capacity change in effect. */
  version: number;
  /** The partitions that served an underestimated request. */
  readonly partitions: Set<string>;
}

/** A strongly consistent page of 1 MB, with the item that crosses that size. */
const maxPageUnits = 256 + maxItemUnits.read;

/**
 * A router learns a request's cost only from the response. During a failover, more admitted requests
 * wait at routers than ever run together. A page can span partitions and cost more than any item.
 */
function allowForUnknownCosts(
  { units, of: request }: Extract<AdmissionEvent, { kind: "answered" }>,
  usage: TableUsage,
  world: World,
): void {
  if (units <= request.estimate) return;
  usage.partitions.add(request.partition);
  if (usage.remaining.level >= units) return;
  const routers = world.instancesOf(requestRouter).map(({ state }) => state);
  const admitted = routers.reduce((sum, { pending }) => sum + Math.max(1, pending.size), 0);
  usage.peakInFlight = Math.max(usage.peakInFlight, admitted);
  if (request.demand.kind === "write" || routers.every(({ steps }) => steps.size === 0)) return;
  const pageUnits = Math.min(maxPageUnits, units * usage.partitions.size);
  usage.maxUnderestimate = Math.max(usage.maxUnderestimate, pageUnits);
}

/** Adds slack when a server or router restarts, or when a router issues its own tokens. */
function addSlack(
  step: Step,
  { config }: GlobalAdmissionSetup,
  tables: ReadonlyMap<string, TableUsage>,
): void {
  const server = step.by(globalAdmissionControl);
  if (server !== undefined && server.event === undefined && server.actor.starts > 1) {
    for (const usage of tables.values())
      usage.slack += (usage.remaining.rate * config.tokenRequestInterval) / microsecondsPerSecond;
  }
  const router = step.by(requestRouter);
  if (router === undefined || tables.size === 0) return;
  const restarted = router.event === undefined && router.actor.starts > 1;
  const hasIssuedOwnTokens = router.effects.some(
    (effect) => effect.kind === "mark" && effect.name === "tokens-self-vended",
  );
  for (const usage of tables.values()) {
    if (restarted) usage.slack += config.admissionCreditUnits;
    if (hasIssuedOwnTokens) usage.slack += usage.unitsPerInterval;
  }
}

function findEventUsage(
  admission: AdmissionEvent,
  setup: GlobalAdmissionSetup,
  tables: Map<string, TableUsage>,
  world: World,
): TableUsage | undefined {
  if (admission.kind === "started" || admission.kind === "refused") return undefined;
  const { demand, from } = admission.of;
  const spec = setup.tables.get(demand.table);
  if (spec === undefined || spec.capacity.mode !== "provisioned") return undefined;
  const direction = getCapacityDirection(demand);
  const region = direction === "read" ? findReadRegion(setup, spec.name, from) : "";
  return getUsage(spec, direction, region, setup, tables, world);
}

function getUsage(
  spec: TableSpec,
  direction: Direction,
  region: string,
  setup: GlobalAdmissionSetup,
  tables: Map<string, TableUsage>,
  world: World,
): TableUsage {
  const name = `${direction}s of ${spec.name}${region && ` in ${region}`}`;
  let usage = tables.get(name);
  if (usage === undefined) {
    usage = createUsage(name, spec, direction, setup, world);
    tables.set(name, usage);
  }
  return usage;
}

function handleCapacityChange(
  step: Step,
  setup: GlobalAdmissionSetup,
  tables: Map<string, TableUsage>,
  world: World,
): void {
  const roleStep = step.by(globalAdmissionControl);
  if (roleStep === undefined) return;
  for (const { table, rates } of listCapacityUpdates(roleStep)) {
    const spec = setup.tables.get(table);
    const server = findTokenServer(table, listServers(table, world));
    if (spec === undefined || roleStep.actor.address !== server) continue;
    const reads = listReadRegions(setup, table).map((region) => ["read", region] as const);
    for (const [direction, region] of [...reads, ["write", ""] as const]) {
      const usage = getUsage(spec, direction, region, setup, tables, world);
      // An on-demand table may grow up to the per-table quota.
      const rate = rates.onDemand ? setup.config.tableQuota : rates[direction];
      if (rates.version > usage.version) changeRate(usage, rate, rates.version, setup, world);
    }
  }
}

function changeRate(
  usage: TableUsage,
  rate: number,
  version: number,
  { config }: GlobalAdmissionSetup,
  { now }: World,
): void {
  const { remaining: bucket } = usage;
  refillReferenceBucket(bucket, now);
  bucket.capacity = computeBucketCapacity(rate, config);
  // Routers may still hold some of the tokens that no longer fit.
  const maxHeld = ((bucket.rate - rate) * config.admissionTokenTtl) / microsecondsPerSecond;
  usage.slack += Math.max(0, Math.min(maxHeld, bucket.level - bucket.capacity));
  bucket.rate = rate;
  bucket.level = Math.min(bucket.level, bucket.capacity);
  usage.unitsPerInterval = Math.max(
    usage.unitsPerInterval,
    (rate * config.tokenRequestInterval) / microsecondsPerSecond,
  );
  usage.version = version;
}

const computeBucketCapacity = (
  rate: number,
  { burstSeconds, admissionTokenTtl }: GlobalAdmissionSetup["config"],
): number => rate * (burstSeconds + admissionTokenTtl / microsecondsPerSecond);

const microsecondsPerSecond = 1_000_000;

function createUsage(
  name: string,
  { capacity, name: table }: TableSpec,
  direction: Direction,
  { config }: GlobalAdmissionSetup,
  world: World,
): TableUsage {
  const rate = capacity.mode === "provisioned" ? capacity[direction] : 0;
  const unitsPerInterval = (rate * config.tokenRequestInterval) / microsecondsPerSecond;
  const bucketCapacity = computeBucketCapacity(rate, config);
  const startsFull = capacity.mode === "provisioned" && capacity.savedBurst?.[direction] === true;
  const routers = world
    .instancesOf(requestRouter)
    .filter(({ state }) => state.setup.tables?.has(table)).length;
  return {
    name,
    // The bucket starts at time 0 with one interval's tokens, unless it has saved burst capacity.
    remaining: createReferenceBucket(
      { rate, capacity: bucketCapacity, level: startsFull ? bucketCapacity : unitsPerInterval },
      0,
    ),
    unitsPerInterval,
    version: 0,
    partitions: new Set(),
    slack: routers * (config.admissionCreditUnits + maxItemUnits[direction]),
    running: 0,
    peakInFlight: 0,
    maxUnderestimate: 0,
  };
}
