/**
 * Adapters for `quorate/scenarios/hunting/*`, the released interface of the bug search. The
 * exported names are kept for compatibility. In these names, a "mistake" is an injectable bug, its
 * "ground" is the scenario that reproduces it, a "hunt" is one run of that scenario, and an
 * "exhibit" is a bug report.
 */

import dnsBugs from "../../scenarios/bugs/dns-2025/catalog.ts";
import { fleetBugCatalog } from "../../scenarios/bugs/dynamodb/fleet.ts";
import { groupBugCatalog } from "../../scenarios/bugs/dynamodb/group.ts";
import metadataBugs from "../../scenarios/bugs/metadata-2015/catalog.ts";
import leaderCrash from "../../scenarios/catalog/generated/leader-crash.generated.ts";
import { type BugReport, buildBugReport } from "../../scenarios/engine/bug-search/bug-report.ts";
import { modelCheckBug } from "../../scenarios/engine/bug-search/exhaustive-search.ts";
import {
  buildReproduction,
  type InjectedBug,
  withBug,
} from "../../scenarios/engine/bug-search/injected-bug.ts";
import { toPublicBugReport } from "../../scenarios/engine/bug-search/released-report.ts";
import {
  type BugRun,
  runReproduction,
} from "../../scenarios/engine/bug-search/run-reproduction.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";

export interface Mistake {
  readonly name: string;
  readonly where: string;
  /** A description of the bug. */
  readonly mistake: string;
  readonly caughtBy: string;
  /** Builds the reproduction scenario, with the bug enabled if `on` is true. */
  readonly ground: (on: boolean) => Scenario;
  /** Builds a scenario that exposes the bug under random faults, if there is one. */
  readonly swarm?: () => Scenario;
}

interface ListedBug {
  readonly system: string;
  readonly name: string;
  readonly bug: InjectedBug;
}

const listedBugs: readonly ListedBug[] = [
  ...[...groupBugCatalog, ...fleetBugCatalog].map((bug) => ({
    system: "dynamodb",
    name: bug.name,
    bug,
  })),
  ...dnsBugs.map((bug) => ({ system: "dns-2025", name: `dns-2025/${bug.name}`, bug })),
  ...metadataBugs.map((bug) => ({
    system: "metadata-2015",
    name: `metadata-2015/${bug.name}`,
    bug,
  })),
];

export const gallery: readonly Mistake[] = listedBugs.map(({ system, name, bug }) => {
  const { underRandomFaults } = bug;
  return {
    name,
    where: bug.part ?? system,
    mistake: bug.statement,
    caughtBy: bug.caughtBy.name,
    ground: (on) => buildReproduction(bug, on),
    ...(underRandomFaults && { swarm: () => withBug(bug, underRandomFaults()) }),
  };
});

/** A bug that the checks must catch on every seed. */
export const canary: Mistake = gallery[0]!;

function findBug(name: string): ListedBug {
  const found = listedBugs.find((each) => each.name === name);
  if (found === undefined) throw new RangeError(`unknown bug "${name}"`);
  return found;
}

export interface ExhibitOptions {
  /** The max number of seeds for each search. */
  readonly most: number;
  readonly searches: number;
  readonly shrinkBudget: number;
  /** Whether to also search with random faults. */
  readonly swarm: boolean;
  /** Whether to also search all event orderings. */
  readonly explore: boolean;
}

export type Exhibit = ReturnType<typeof toPublicBugReport>;

export function exhibit({ name }: Mistake, { swarm, explore, ...effort }: ExhibitOptions): Exhibit {
  const { system, bug } = findBug(name);
  const report: BugReport = buildBugReport(bug, {
    ...effort,
    randomFaults: swarm,
    everyOrder: explore,
  });
  return toPublicBugReport(name, system, bug, report);
}

export type Catch = Pick<BugRun, "caught" | "broken">;

export function hunt(name: string, seed: number, on: boolean): Catch {
  const { bug } = findBug(name);
  const { caught, broken } = runReproduction(buildReproduction(bug, on), bug.caughtBy.name, seed);
  return { caught, broken };
}

export const huntOn = (
  ground: Scenario,
  caughtBy: string,
  seed: number,
  coverage = false,
): BugRun => runReproduction(ground, caughtBy, seed, { coverage });

/** Searches all event orderings for the bug with the model checker. */
export const exhaust = (bug: string): ReturnType<typeof modelCheckBug> =>
  modelCheckBug(leaderCrash, bug);

export const groundOf = (bug: string, on: boolean): Scenario =>
  buildReproduction(findBug(bug).bug, on);
export const fleetGroundOf = (bug: string, on: boolean): Scenario => groundOf(bug, on);
export const huntedInAFleet: readonly string[] = fleetBugCatalog.map(({ name }) => name);
export const dnsGroundOf = (bug: string, on: boolean): Scenario => groundOf(`dns-2025/${bug}`, on);
export const metadataGroundOf = (bug: string, on: boolean): Scenario =>
  groundOf(`metadata-2015/${bug}`, on);
