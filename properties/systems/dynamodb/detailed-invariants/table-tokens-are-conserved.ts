import type { Direction } from "../../../../sim/systems/dynamodb/admission/demand.ts";
import {
  type GlobalAdmissionSetup,
  type GlobalAdmissionState,
  globalAdmissionControl,
} from "../../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import type {
  PeakRecord,
  RatesChanged,
  TableRates,
  TokenRequest,
} from "../../../../sim/systems/dynamodb/admission/messages.ts";
import { controlPlane } from "../../../../sim/systems/dynamodb/control-plane/control-plane.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleStep, World } from "../../../contracts/property.ts";
import { createPeakTracker } from "../admission/peak-tracker.ts";
import { findReadRegion, listReadRegions } from "../admission/read-regions.ts";
import { directions } from "../admission/reference-bucket.ts";
import {
  createTableLedger,
  forfeitGrant,
  recordExchange,
  setRate,
  type TableLedger,
} from "../admission/table-ledger.ts";

/**
 * Checks each grant of tokens (capacity units) that an admission server sends to a router against
 * the checker's own ledger. Tokens may be lost in only three ways: the bucket is full, the server
 * restarts, or a router never reports on its last grant. `tables-throttle-only-without-tokens` checks
 * how routers spend the tokens.
 */
export const tableTokensAreConserved = defineInvariant({
  name: "table-tokens-are-conserved",
  label: "tables get their capacity",
  aspect: "availability",
  violation: "a table got more or less than its capacity",
  statement:
    "An admission server grants only capacity that a table or GSI has earned at its current provisioned or on-demand rate and not consumed, and withholds at most one token interval of it from waiting requests.",
  source: "ATC '22, §4.2; developer guide, provisioned, on-demand and burst capacity",
  watches: [globalAdmissionControl],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const servers = new Map<string, ServerLedger>();
    return (step) => {
      const { actor, event, effects } = step;
      if (event === undefined)
        servers.set(actor.address, createServerLedger(step, servers.get(actor.address)));
      const server = servers.get(actor.address)!;
      if (
        effects.some((effect) => effect.kind === "send" && effect.message.kind === "ask-capacity")
      )
        server.ignoredRequests = 0;
      if (event?.kind !== "message") return undefined;
      const { from, message, at } = event;
      if (message.kind === "rates-changed") changeCapacity(server, message, at);
      // `life` is the start time of the server that requested the capacity.
      if (message.kind === "current-capacity" && message.life === server.startedAt)
        loadCapacity(server, message.changes, at, world);
      if (message.kind !== "ask-tokens") return undefined;
      const error = checkResponse(server, from, message, step, count);
      return error && `${actor.address} ${error}`;
    };
  },
});

type ServerStep = RoleStep<GlobalAdmissionState, DynamoMessage, PeakRecord>;

/** The ledgers by Region. Writes have one, with an empty name. */
type TableLedgers = Record<Direction, ReadonlyMap<string, TableLedger>>;

interface ServerLedger {
  readonly setup: GlobalAdmissionSetup;
  readonly startedAt: number;
  readonly isRestart: boolean;
  readonly storedPeaks: readonly PeakRecord[];
  /** The newest update of each table that this server has received since it started. */
  readonly rates: Map<string, TableRates>;
  /** The updates that it received before its last restart, which must not undo them. */
  readonly earlierRates: Map<string, TableRates>;
  readonly tables: Map<string, TableLedgers>;
  /** The newest token request, by router and table. */
  readonly requests: Map<string, TokenRequest>;
  /** True from a restart until the control plane has sent the current capacity. */
  awaitsCapacity: boolean;
  /** The token requests ignored since the server last asked the control plane for the capacity. */
  ignoredRequests: number;
}

/** A generous bound, since a server repeats its capacity request as often as routers retry. */
const maxIgnoredRequests = 50;

const createServerLedger = (
  { actor }: ServerStep,
  previous: ServerLedger | undefined,
): ServerLedger => ({
  setup: actor.state.setup,
  startedAt: actor.clock,
  isRestart: actor.state.restarted,
  storedPeaks: [...actor.disk],
  rates: new Map(),
  earlierRates: new Map([...(previous?.earlierRates ?? []), ...(previous?.rates ?? [])]),
  tables: new Map(),
  requests: new Map(),
  awaitsCapacity: actor.state.restarted && actor.state.setup.control !== undefined,
  ignoredRequests: 0,
});

function loadCapacity(
  server: ServerLedger,
  changes: readonly RatesChanged[],
  at: number,
  world: World,
): void {
  if (!server.awaitsCapacity) return;
  // A restarted control plane may resend older capacity if its clock was set back.
  if (world.at(server.setup.control!, controlPlane)?.starts !== 1) server.earlierRates.clear();
  for (const change of changes) changeCapacity(server, change, at);
  server.awaitsCapacity = false;
}

function changeCapacity(server: ServerLedger, { table, rates }: RatesChanged, at: number): void {
  if (rates.version <= (server.rates.get(table)?.version ?? 0)) return;
  const ledgers = server.awaitsCapacity ? server.tables.get(table) : getLedgers(server, table);
  server.rates.set(table, rates);
  if (ledgers === undefined) return;
  for (const direction of directions) {
    for (const ledger of ledgers[direction].values()) {
      ledger.onDemand = rates.onDemand ? createPeakTracker(rates[direction] / 2, at) : undefined;
      setRate(ledger, rates[direction], Math.max(at, findCreationTime(server, table) ?? at));
    }
  }
}

function findCreationTime({ setup }: ServerLedger, name: string): number | undefined {
  const [table = "", index] = name.split("/");
  return setup.tables.get(table)?.indexes?.find((each) => each.name === index)?.from;
}

function getLedgers(server: ServerLedger, table: string): TableLedgers | undefined {
  const { setup, startedAt, isRestart, tables } = server;
  const capacity = setup.tables.get(table)?.capacity;
  if (tables.has(table) || capacity === undefined) return tables.get(table);
  const earnsFrom = Math.max(startedAt, findCreationTime(server, table) ?? startedAt);
  const [current, earlier] = [server.rates.get(table), server.earlierRates.get(table)];
  const rates = (earlier?.version ?? 0) > (current?.version ?? 0) ? earlier : current;
  const start = { capacity, rates, isRestart, startedAt, earnsFrom };
  const peaks = server.storedPeaks.findLast((record) => record.table === table);
  const create = (direction: Direction): TableLedger =>
    createTableLedger({ storedPeak: peaks?.[direction] ?? 0, ...start }, direction, setup.config);
  const read = new Map(listReadRegions(setup, table).map((region) => [region, create("read")]));
  tables.set(table, { read, write: new Map([["", create("write")]]) });
  return tables.get(table);
}

function checkResponse(
  server: ServerLedger,
  router: string,
  request: TokenRequest,
  { actor, effects }: ServerStep,
  count: () => void,
): string | undefined {
  const { table, life: incarnation, ask: requestNumber } = request;
  const [response] = effects.flatMap((effect) =>
    effect.kind === "send" && effect.message.kind === "tokens" ? [effect.message] : [],
  );
  if (response === undefined && server.awaitsCapacity) {
    server.ignoredRequests += 1;
    return server.ignoredRequests > maxIgnoredRequests
      ? "keeps ignoring token requests without asking the control plane for the current capacity"
      : undefined;
  }
  const ledgers = getLedgers(server, table);
  if (ledgers === undefined) return undefined;
  count();
  const newest = server.requests.get(`${router} ${table}`);
  const isNew =
    newest === undefined ||
    incarnation > newest.life ||
    (incarnation === newest.life && requestNumber > newest.ask);
  if (isNew !== (response !== undefined))
    return `${isNew ? "ignored a new" : "responded to an outdated"} token request of ${router} for ${table}`;
  if (response === undefined) return undefined;
  server.requests.set(`${router} ${table}`, request);
  for (const direction of directions) {
    const region = direction === "read" ? findReadRegion(server.setup, table, router) : "";
    const ledger = ledgers[direction].get(region)!;
    if (incarnation !== newest?.life) forfeitGrant(ledger, router, actor.clock);
    const peak = ledger.onDemand?.peak;
    const [report, grant] = [request[direction], response[direction]];
    const error = recordExchange(ledger, router, report, grant, actor.clock);
    if (error !== undefined) return `${error} (${direction}s of ${table} through ${router})`;
    if (ledger.onDemand?.peak !== peak && !effects.some(({ kind }) => kind === "persist"))
      return `did not persist the new ${direction} peak of ${table}`;
  }
  return undefined;
}
