/** Adapters for `quorate/scenarios/hunting/*`, the former interface of the bug search. */

import leaderCrash from "../../scenarios/catalog/failover/leader-crash.ts";
import { type BugReport, reportOn } from "../../scenarios/engine/bug-search/bug-report.ts";
import { inEveryOrder } from "../../scenarios/engine/bug-search/every-order.ts";
import {
  type InjectedBug,
  reproductionOf,
  withBug,
} from "../../scenarios/engine/bug-search/injected-bug.ts";
import { releasedReport } from "../../scenarios/engine/bug-search/released-report.ts";
import {
  type BugRun,
  runReproduction,
} from "../../scenarios/engine/bug-search/run-reproduction.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import dnsBugs from "../../scenarios/systems/dns-2025/bugs.ts";
import { bugsOfAFleet } from "../../scenarios/systems/dynamodb/bugs/fleet.ts";
import { bugsOfAGroup } from "../../scenarios/systems/dynamodb/bugs/group.ts";
import metadataBugs from "../../scenarios/systems/metadata-2015/bugs.ts";

export interface Mistake {
  readonly name: string;
  readonly where: string;
  readonly mistake: string;
  readonly caughtBy: string;
  readonly ground: (on: boolean) => Scenario;
  readonly swarm?: () => Scenario;
}

interface Listed {
  readonly system: string;
  readonly name: string;
  readonly bug: InjectedBug;
}

const listed: readonly Listed[] = [
  ...[...bugsOfAGroup, ...bugsOfAFleet].map((bug) => ({ system: "dynamodb", name: bug.name, bug })),
  ...dnsBugs.map((bug) => ({ system: "dns-2025", name: `dns-2025/${bug.name}`, bug })),
  ...metadataBugs.map((bug) => ({
    system: "metadata-2015",
    name: `metadata-2015/${bug.name}`,
    bug,
  })),
];

export const gallery: readonly Mistake[] = listed.map(({ system, name, bug }) => {
  const { underRandomFaults } = bug;
  return {
    name,
    where: bug.part ?? system,
    mistake: bug.statement,
    caughtBy: bug.caughtBy.name,
    ground: (on) => reproductionOf(bug, on),
    ...(underRandomFaults && { swarm: () => withBug(bug, underRandomFaults()) }),
  };
});

export const canary: Mistake = gallery[0]!;

function bugNamed(name: string): Listed {
  const found = listed.find((each) => each.name === name);
  if (found === undefined) throw new RangeError(`unknown bug "${name}"`);
  return found;
}

export interface ExhibitOptions {
  readonly most: number;
  readonly searches: number;
  readonly shrinkBudget: number;
  readonly swarm: boolean;
  readonly explore: boolean;
}

export type Exhibit = ReturnType<typeof releasedReport>;

export function exhibit({ name }: Mistake, { swarm, explore, ...effort }: ExhibitOptions): Exhibit {
  const { system, bug } = bugNamed(name);
  const report: BugReport = reportOn(bug, { ...effort, randomFaults: swarm, everyOrder: explore });
  return releasedReport(name, system, bug, report);
}

export type Catch = Pick<BugRun, "caught" | "broken">;

export function hunt(name: string, seed: number, on: boolean): Catch {
  const { bug } = bugNamed(name);
  const { caught, broken } = runReproduction(reproductionOf(bug, on), bug.caughtBy.name, seed);
  return { caught, broken };
}

export const huntOn = (
  ground: Scenario,
  caughtBy: string,
  seed: number,
  coverage = false,
): BugRun => runReproduction(ground, caughtBy, seed, { coverage });

export const exhaust = (bug: string): ReturnType<typeof inEveryOrder> =>
  inEveryOrder(leaderCrash, bug);

export const groundOf = (bug: string, on: boolean): Scenario =>
  reproductionOf(bugNamed(bug).bug, on);
export const fleetGroundOf = (bug: string, on: boolean): Scenario => groundOf(bug, on);
export const huntedInAFleet: readonly string[] = bugsOfAFleet.map(({ name }) => name);
export const dnsGroundOf = (bug: string, on: boolean): Scenario => groundOf(`dns-2025/${bug}`, on);
export const metadataGroundOf = (bug: string, on: boolean): Scenario =>
  groundOf(`metadata-2015/${bug}`, on);
