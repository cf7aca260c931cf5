/**
 * Evaluates the selected claims by running every scenario that demonstrates one of them. A claim is
 * a statement about a database, with an ID such as W2 whose letter names its group.
 */

import { join } from "node:path";
import type { RunResult } from "../../../properties/results/run-result.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import { worstVerdict } from "../../../properties/results/verdict.ts";
import { claims as statements } from "../../../scenarios/catalog/claims.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import type { SelectedClaim } from "../../options/claim-ids.ts";
import type { Parallelism } from "../../options/jobs.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import {
  type ClaimEvidence,
  type ClaimMetric,
  type ControlRun,
  collectClaimEvidence,
} from "./claim-results.ts";
import { type ClaimRunPlan, countSeeds, listClaimTasks } from "./claim-tasks.ts";
import { type RunFlags, readRequest } from "./run-request.ts";
import { chooseFolderFor } from "./store-run.ts";

/**
 * The result of one scenario for one claim. If no scenario demonstrates the claim, the fields that
 * come from a run are null.
 */
export interface ClaimResult {
  readonly id: string;
  readonly statement: string;
  readonly scenario: string | null;
  readonly seeds: SeedRange | null;
  /** The metrics that support the claim. */
  readonly figures: readonly ClaimMetric[];
  /** The scenario's result in one sentence. */
  readonly sentence: string | null;
  /** The verdict of the checks expected to hold, or "not shown" if there is no scenario. */
  readonly verdict: Verdict | "not shown";
  /** The control runs: checks that must fail, to show that the scenario could refute the claim. */
  readonly counterRuns: readonly ControlRun[];
  readonly replay: string | null;
  /** The folder in which the run was stored, if any. */
  readonly store: string | null;
}

export interface ClaimsEvaluation {
  /**
   * The verdict over all runs, including control runs. A claim that was selected by ID but has no
   * scenario counts as unknown.
   */
  readonly verdict: Verdict;
  readonly claims: readonly ClaimResult[];
  /** The claims that were selected through their group's letter but have no scenario. */
  readonly leftOut: readonly string[];
}

interface CompletedPlan extends ClaimRunPlan {
  readonly evidence: ClaimEvidence;
}

/**
 * Creates one plan for each scenario that demonstrates any of the claims.
 *
 * @throws UsageError, before anything runs, if the flags are invalid for one of the scenarios
 */
export function planClaims(
  io: Io,
  selected: readonly SelectedClaim[],
  scenarios: readonly Scenario[],
  flags: RunFlags,
): readonly ClaimRunPlan[] {
  const ids = new Set(selected.map(({ id }) => id));
  return scenarios
    .filter(({ claims }) => claims.some((id) => ids.has(id)))
    .map((scenario) => createPlan(io, scenario, flags));
}

/** Runs the plans, and continues after a claim fails. */
export async function evaluateClaims(
  io: Io,
  selected: readonly SelectedClaim[],
  plans: readonly ClaimRunPlan[],
  parallelism: Parallelism,
): Promise<ClaimsEvaluation> {
  try {
    const completedPlans: CompletedPlan[] = [];
    let results: RunResult[] = [];
    const tasks = listClaimTasks(io, plans);
    for await (const { result, notes } of runTasks(io, parallelism, tasks)) {
      if (notes !== "") {
        io.err.write(notes);
      }
      const plan = plans[completedPlans.length]!;
      if (results.push(result) < countSeeds(plan)) continue;
      const evidence = collectClaimEvidence(plan.request.scenario, results);
      completedPlans.push({ ...plan, evidence });
      results = [];
    }
    return collectResults(io, selected, completedPlans);
  } finally {
    io.showProgress?.();
  }
}

export const selectClaimSeed = (io: Io, seedFlag: string | undefined, first: string): string =>
  seedFlag ?? (io.environment.QUORATE_SEED || first);

function createPlan(io: Io, scenario: Scenario, flags: RunFlags): ClaimRunPlan {
  const seed = selectClaimSeed(io, flags.seed, String(scenario.seeds.first));
  const hasSeedRange = flags.seeds !== undefined;
  const request = readRequest(io, scenario, hasSeedRange ? flags : { ...flags, seed });
  const singleSeed = { first: request.parameters.seed, last: request.parameters.seed };
  return {
    request,
    seeds: request.seeds ?? singleSeed,
    folder:
      flags.out === undefined
        ? undefined
        : chooseFolderFor(io, request, join(flags.out, scenario.name)),
  };
}

function collectResults(
  io: Io,
  selected: readonly SelectedClaim[],
  completedPlans: readonly CompletedPlan[],
): ClaimsEvaluation {
  const hasScenario = (id: string): boolean =>
    completedPlans.some(({ request }) => request.scenario.claims.includes(id));
  const missing = selected.filter(({ id }) => !hasScenario(id));
  const leftOut = missing.filter(({ byId }) => !byId).map(({ id }) => id);
  const results = selected
    .filter(({ id }) => !leftOut.includes(id))
    .flatMap(({ id }) => {
      const matchingPlans = completedPlans.filter(({ request }) =>
        request.scenario.claims.includes(id),
      );
      return matchingPlans.length === 0
        ? [createUntestedResult(id)]
        : matchingPlans.map((completedPlan) => createClaimResult(io, id, completedPlan));
    });
  const verdicts = completedPlans.map(({ evidence }) => evidence.verdict);
  const unanswered = missing.length > leftOut.length ? (["unknown"] as const) : [];
  return { verdict: worstVerdict([...verdicts, ...unanswered]), claims: results, leftOut };
}

function createClaimResult(
  io: Io,
  id: string,
  { evidence, seeds, folder }: CompletedPlan,
): ClaimResult {
  return {
    id,
    statement: statements[id]!,
    scenario: evidence.scenario.name,
    seeds,
    figures: evidence.listMetrics(id),
    sentence: evidence.sentence,
    verdict: evidence.expectedChecksVerdict,
    counterRuns: evidence.controlRuns,
    replay: evidence.replay,
    store: folder === undefined ? null : displayPath(io, folder),
  };
}

const createUntestedResult = (id: string): ClaimResult => ({
  id,
  statement: statements[id]!,
  scenario: null,
  seeds: null,
  figures: [],
  sentence: null,
  verdict: "not shown",
  counterRuns: [],
  replay: null,
  store: null,
});
