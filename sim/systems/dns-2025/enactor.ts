/**
 * A DNS enactor, of which each zone has one. On each run, it fetches the newest plan, checks that
 * it is newer than the applied plan, and updates the endpoints' records one at a time. It then
 * cleans up old plans. As in the 2025 incident, the check happens only once, at the start, so the
 * enactor overwrites any plan that another enactor applies in the meantime (PES25, AWS's post-event
 * summary).
 *
 * With compare-and-set, each update names the generation that it replaces and is rejected if the
 * record has a different one. If the record's plan is newer than this enactor's, the enactor gives
 * up. If it is older, the enactor retries.
 */

import type { Address, Role } from "../../kernel/role.ts";
import type { Duration } from "../../kernel/time.ts";
import { describe } from "./describe.ts";
import type {
  DeletePlans,
  DnsEffects,
  DnsMessage,
  Fetch,
  FetchResponse,
  List,
  ListResponse,
  PointRecord,
  PointRecordResponse,
} from "./messages.ts";
import type { Config } from "./settings.ts";

// An enactor's state and its requests to the DNS service. It sends one request at a time and
// retries until it gets a response.

export interface EnactorSetup {
  /** The enactor's zero-based index, which staggers its runs. */
  readonly index: number;
  readonly enactors: number;
  readonly dns: Address;
  readonly config: Config;
}

type EnactorRequest = Fetch | PointRecord | List | DeletePlans;

/** A plan that is being applied to the records. */
interface PlanRollout {
  readonly generation: number;
  /** The generation of each record, as of the initial check or the last failed compare-and-set. */
  readonly seen: number[];
  /** The index of the next record to update. */
  endpoint: number;
}

export interface EnactorState {
  readonly setup: EnactorSetup;
  /** The number of requests sent so far. */
  requestCount: number;
  /** The request that is awaiting a response, if any. */
  pendingRequest: EnactorRequest | undefined;
  /** The plan rollout in progress, if any. */
  application: PlanRollout | undefined;
  isHalted: boolean;
}

const nextEnactorRequestId = (state: EnactorState): number => state.requestCount + 1;

function sendEnactorRequest(
  state: EnactorState,
  request: EnactorRequest,
  effects: DnsEffects,
): void {
  state.requestCount = request.number;
  state.pendingRequest = request;
  sendPendingRequest(state, effects);
}

function sendPendingRequest({ pendingRequest, setup }: EnactorState, effects: DnsEffects): void {
  if (pendingRequest === undefined) return;
  effects.send(setup.dns, pendingRequest);
  effects.setTimer("limit", setup.config.enactorRequestTimeout, setup.config.enactorRequestTimeout);
}

export const enactor: Role<EnactorState, DnsMessage, never, EnactorSetup> = {
  name: "enactor",
  describe,

  start(_self, setup, _disk, _at, effects) {
    const { index, enactors, config } = setup;
    const initialDelay = Math.round(
      (config.enactorRunInterval * (index + 1)) / enactors,
    ) as Duration;
    effects.setTimer("turn", initialDelay, initialDelay);
    return {
      setup,
      requestCount: 0,
      pendingRequest: undefined,
      application: undefined,
      isHalted: false,
    };
  },

  handle(state, event, effects) {
    if (event.kind === "timer") return onTimer(state, event.timer, effects);
    if (event.kind !== "message") return;
    const { message } = event;
    if (message.kind === "halt") {
      state.isHalted = true;
      return effects.mark("automation-halted");
    }
    // Ignore stale and duplicate responses.
    if (!("number" in message) || message.number !== state.pendingRequest?.number) return;
    state.pendingRequest = undefined;
    effects.cancelTimer("limit");
    if (message.kind === "fetched") onFetched(state, message, effects);
    else if (message.kind === "pointed") onPointed(state, message, effects);
    else if (message.kind === "listed") onListed(state, message, effects);
    else state.application = undefined;
  },
};

/** The timer "turn" starts a run, "limit" is the request timeout, and "pace" spaces updates. */
function onTimer(state: EnactorState, timer: string, effects: DnsEffects): void {
  const { enactorRunInterval: runInterval } = state.setup.config;
  if (timer === "turn") effects.setTimer("turn", runInterval, runInterval);
  if (state.isHalted) return;
  const { pendingRequest, application: rollout } = state;
  if (timer === "limit") sendPendingRequest(state, effects);
  else if (timer === "pace") updateNextRecord(state, effects);
  else if (pendingRequest === undefined && rollout === undefined) {
    sendEnactorRequest(state, { kind: "fetch", number: nextEnactorRequestId(state) }, effects);
  }
}

/**
 * The one-time check that the newest plan is newer than the applied one. It looks only at the first
 * record.
 */
function onFetched(
  state: EnactorState,
  { newest, applied }: FetchResponse,
  effects: DnsEffects,
): void {
  if (newest <= applied[0]!) return effects.mark("nothing-newer");
  state.application = { generation: newest, seen: [...applied], endpoint: 0 };
  updateNextRecord(state, effects);
}

function updateNextRecord(state: EnactorState, effects: DnsEffects): void {
  const { application: rollout, setup } = state;
  if (rollout === undefined) return;
  const { generation, seen: knownGenerations, endpoint } = rollout;
  const expected =
    setup.config.recordUpdateCheck === "compare-and-set" ? knownGenerations[endpoint] : undefined;
  const number = nextEnactorRequestId(state);
  sendEnactorRequest(state, { kind: "point", number, endpoint, generation, expected }, effects);
}

function onPointed(
  state: EnactorState,
  { outcome, current }: PointRecordResponse,
  effects: DnsEffects,
): void {
  const rollout = state.application!;
  const { config } = state.setup;
  if (outcome === "overtaken") {
    const isOwnPlanNewer = rollout.generation > current;
    if (!isOwnPlanNewer && !config.bugs.includes("expects-whatever-is-there")) {
      return giveUp(state, "overtaken", effects);
    }
    rollout.seen[rollout.endpoint] = current;
    return updateNextRecord(state, effects);
  }
  if (outcome !== "done") return giveUp(state, outcome, effects);
  rollout.endpoint += 1;
  if (rollout.endpoint === config.endpoints) beginCleanUp(state, effects);
  else effects.setTimer("pace", config.recordUpdateInterval, config.recordUpdateInterval);
}

/** Abandons the current plan until the enactor's next run. */
function giveUp(state: EnactorState, reason: string, effects: DnsEffects): void {
  state.application = undefined;
  effects.mark(`gave-up-${reason}`);
}

/**
 * Plan cleanup. After an enactor applies a plan, it deletes the plans that are many generations
 * older. As in the 2025 incident, it assumes that such old plans are no longer in use (PES25, AWS's
 * post-event summary).
 */
function beginCleanUp(state: EnactorState, effects: DnsEffects): void {
  effects.mark("plan-applied");
  sendEnactorRequest(state, { kind: "list", number: nextEnactorRequestId(state) }, effects);
}

function onListed(
  state: EnactorState,
  { stored, referenced }: ListResponse,
  effects: DnsEffects,
): void {
  const { bugs, retainedGenerations } = state.setup.config;
  const applied = state.application!.generation;
  const newest = stored.reduce((max, each) => Math.max(max, each), 0);
  const referenceGeneration = bugs.includes("age-from-the-newest-plan") ? newest : applied;
  const spared = bugs.includes("references-read-too-early") ? referenced : [];
  const generations = stored.filter(
    (each) => each < referenceGeneration - retainedGenerations && !spared.includes(each),
  );
  const number = nextEnactorRequestId(state);
  if (generations.length === 0) state.application = undefined;
  else sendEnactorRequest(state, { kind: "delete-plans", number, generations }, effects);
}
