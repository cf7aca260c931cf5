import type { TokenResponse } from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { requestRouter } from "../../../../sim/systems/dynamodb/request-path/request-router.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { differs, directions } from "../admission/reference-bucket.ts";
import {
  advanceLedger,
  createRouterLedger,
  type RouterLedger,
  recordDecision,
  recordGrant,
  recordTokenRequest,
} from "../admission/router-ledger.ts";
import {
  type RouterDecision,
  type RouterRequests,
  type RouterStep,
  trackCompletions,
  trackDecisions,
} from "../admission/router-requests.ts";

/**
 * Replays each router's decisions to admit, delay or throttle a request against the checker's own
 * ledger of the tokens (capacity units) that the router was granted.
 *
 * `table-tokens-are-conserved` checks the grants. Together they imply that a table is throttled in
 * only two cases:
 * - At the router's last grant, the unused capacity that no router held was less than one token
 *   interval's units plus the waiting requests.
 * - The admission server does not respond, and the router has used up its fallback tokens.
 */
export const tablesThrottleOnlyWithoutTokens = defineInvariant({
  name: "tables-throttle-only-without-tokens",
  label: "tables are throttled only without tokens",
  aspect: "availability",
  violation: "a router's decision did not match its tokens",
  statement:
    "A request router charges each request its cost once, admits requests exactly while it has tokens, and requests more before it throttles a table or GSI that has unused capacity.",
  source: "ATC '22, §4.2; developer guide, provisioned and on-demand capacity",
  watches: [requestRouter],
  appliesTo(first) {
    const { config, admission = [] } = first.by(requestRouter)!.actor.state.setup;
    return config.admission === "gac" && admission.length > 0;
  },
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const routers = new Map<string, RouterAccounts>();
    return (step) => {
      const { address, state } = step.actor;
      const isStart = step.event === undefined;
      if (isStart) routers.set(address, createAccounts(state.setup.config));
      const error = checkStep(routers.get(address)!, step, count);
      return error && `${address} ${error}`;
    };
  },
});

interface RouterAccounts extends RouterRequests {
  readonly config: Config;
  readonly tables: Map<string, RouterLedger>;
}

const createAccounts = (config: Config): RouterAccounts => ({
  config,
  tables: new Map(),
  waiting: new Map(),
  inFlight: new Map(),
  batches: new Set(),
});

function checkStep(
  router: RouterAccounts,
  roleStep: RouterStep,
  count: () => void,
): string | undefined {
  const { clock } = roleStep.actor;
  const message = roleStep.event?.kind === "message" ? roleStep.event.message : undefined;
  const hasNewGrant = message?.kind === "tokens" && applyGrant(router, message, clock);
  // A prepaid request, such as a transaction's commit, takes no tokens.
  const decisions = trackDecisions(router, roleStep).filter(
    ({ request, outcome }) => request.estimate > 0 || outcome !== "admitted",
  );
  for (const decision of decisions) {
    const ledger = router.tables.get(decision.request.table) ?? createRouterLedger();
    router.tables.set(decision.request.table, ledger);
    if (!hasNewGrant) advanceLedger(ledger, clock, router.config);
    count();
    const error = recordDecision(ledger, decision, clock, router.config);
    if (error !== undefined) return error;
  }
  const isBatch = message?.kind === "batch-get" || message?.kind === "batch-write";
  const error = checkReports(router, roleStep, isBatch) ?? checkRenewals(router, decisions, clock);
  settleCompletedRequests(router, roleStep);
  return error;
}

/** Returns false if the response is outdated. */
function applyGrant({ tables, config }: RouterAccounts, response: TokenResponse, at: number) {
  const ledger = tables.get(response.table);
  return ledger !== undefined && recordGrant(ledger, response, at, config);
}

/** Charges the difference between each completed request's actual cost and its estimate. */
function settleCompletedRequests(router: RouterAccounts, roleStep: RouterStep): void {
  for (const { request, units } of trackCompletions(router, roleStep)) {
    const ledger = router.tables.get(request.table);
    if (ledger === undefined) continue;
    if (units === undefined) ledger.isExact = false;
    else ledger[request.direction].spent += units - request.estimate;
  }
}

/** Checks the router's reports to its admission server and to auto scaling. */
function checkReports(
  router: RouterAccounts,
  { effects, actor }: RouterStep,
  isBatch: boolean,
): string | undefined {
  for (const effect of effects) {
    if (effect.kind !== "send") continue;
    const { message } = effect;
    if (message.kind === "ask-tokens") {
      const waiting = [...router.waiting.values()].filter(({ table }) => table === message.table);
      const ledger = router.tables.get(message.table);
      if (ledger === undefined)
        return `requested tokens for ${message.table}, which it has not been asked to serve`;
      const error = recordTokenRequest(ledger, message, waiting, actor.clock, isBatch);
      if (error !== undefined) return error;
    }
    for (const total of message.kind === "consumed" ? message.totals : []) {
      const ledger = router.tables.get(total.table);
      const wrongDirection = directions.find(
        (each) => ledger?.isExact && differs(total[each], ledger[each].spent),
      );
      if (wrongDirection !== undefined)
        return `reported ${total[wrongDirection]} consumed ${wrongDirection} units of ${total.table} to auto scaling, expected ${ledger![wrongDirection].spent}`;
    }
  }
  return undefined;
}

/**
 * A router that lacks tokens must keep requesting them. The longest pause is the timeout of a token
 * request (`tokenRequestTimeout`) or the minimum time between two (`minTokenRequestInterval`).
 */
function checkRenewals(
  { tables, config }: RouterAccounts,
  decisions: readonly RouterDecision[],
  at: number,
): string | undefined {
  for (const { request, outcome, hasWaited } of decisions) {
    if (outcome === "admitted" || hasWaited) continue;
    const { unansweredSince, requestedAt } = tables.get(request.table)!;
    const isOverdue =
      outcome === "waits"
        ? unansweredSince === undefined
        : at - requestedAt > Math.max(config.tokenRequestTimeout, config.minTokenRequestInterval);
    if (isOverdue) return `has no tokens for ${request.table} and did not request any`;
  }
  return undefined;
}
