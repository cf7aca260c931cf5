import { countOf } from "../../../properties/number-text.ts";
import type { ExploreOptions } from "../../../scenarios/engine/model-checker/explore.ts";
import {
  type LaidOutGroup,
  smallGroupOf,
} from "../../../scenarios/engine/model-checker/small-group.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { type Changes, checkChanges, parseChanges } from "../../options/settings.ts";
import { quoted } from "../../run-store/replay-command.ts";
import { UsageError } from "../../usage-error.ts";

/** The flags of `quorate explore`, as commander hands them over. */
export interface ExploreFlags {
  readonly machines?: string;
  readonly operations?: string;
  readonly writes?: string;
  readonly delays?: string;
  readonly firings?: string;
  readonly crashes?: string;
  readonly drops?: string;
  readonly bug?: string;
  readonly set?: readonly string[];
  readonly json?: true;
  readonly quiet?: true;
  readonly depth?: string;
  readonly states?: string;
  readonly order: "sent" | "any";
  readonly color: boolean;
}

/** An exploration that was asked for, with every word of it checked. */
export interface ExploreRequest {
  readonly scenario: string;
  readonly group: LaidOutGroup;
  readonly options: ExploreOptions;
  readonly changes: Changes;
  readonly flags: ExploreFlags;
  /** The one line that explores the same again. */
  readonly replay: string;
}

/** Room for more would take more than 2 GB. */
const mostStates = 20_000_000;

/** Throws a UsageError for whatever cannot be. */
export function readExploration(scenario: Scenario, flags: ExploreFlags): ExploreRequest {
  const { set = [], bug, order } = flags;
  const changes = parseChanges([...set, ...(bug === undefined ? [] : [`bug=${bug}`])]);
  checkChanges(scenario, changes);
  const machines = parseCount("--machines", flags.machines, { least: 2, most: 7, usual: 3 });
  const group = laidOut(scenario, flags.machines === undefined ? undefined : machines, changes);
  const usual = group.deployment === undefined ? 2 : 3;
  const operations = parseCount("--operations", flags.operations, { least: 0, most: 16, usual });
  const options: ExploreOptions = {
    operations,
    ...readWrites(group, operations, flags.writes),
    bounds: {
      ...readDelays(group, flags.delays),
      firings: parseCount("--firings", flags.firings, { least: 0, most: 100, usual: 1 }),
      crashes: parseCount("--crashes", flags.crashes, { least: 0, most: 100, usual: 0 }),
      losses: parseCount("--drops", flags.drops, { least: 0, most: 100, usual: 0 }),
    },
    limit: {
      depth: parseCount("--depth", flags.depth, { least: 0, most: 1e6, usual: 1e6 }),
      states: parseCount("--states", flags.states, { least: 1, most: 1e8, usual: mostStates }),
    },
    order,
  };
  if (options.bounds.crashes > 0 && countMachines(group) < group.players.length) {
    throw new UsageError(
      `--crashes needs one role per machine, but roles of ${scenario.name} share a machine`,
    );
  }
  refuseOtherSize(scenario, group, flags.machines);
  const asked = { scenario: scenario.name, group, changes };
  return { ...asked, options, flags, replay: replayOf({ ...asked, options, flags }) };
}

export const countMachines = ({ deployment, players }: LaidOutGroup): number =>
  deployment?.machines ?? players.length;

function readWrites(
  { deployment }: LaidOutGroup,
  operations: number,
  text: string | undefined,
): { writes?: number } {
  if (deployment !== undefined) {
    return {
      writes: parseCount("--writes", text, {
        least: 0,
        most: operations,
        usual: Math.floor(operations / 2),
      }),
    };
  }
  if (text === undefined) return {};
  throw new UsageError(
    "--writes does not apply to a system that defines its own clients; use --operations",
  );
}

/** Without a delay bound, three operations of a quorum protocol have too many orders to complete. */
function readDelays({ deployment }: LaidOutGroup, text: string | undefined): { delays?: number } {
  if (text === "any" || (text === undefined && deployment === undefined)) return {};
  return { delays: parseCount("--delays", text, { least: 0, most: 100, usual: 2 }) };
}

/** Else a verdict on one machine would be taken for one on five. */
function refuseOtherSize({ name }: Scenario, group: LaidOutGroup, asked: string | undefined): void {
  if (asked === undefined || Number(asked) === countMachines(group)) return;
  const size = countOf(countMachines(group), "machine");
  throw new UsageError(
    `--machines is "${asked}": the system of ${name} always has ${size}; leave --machines out`,
  );
}

function laidOut(
  scenario: Scenario,
  machines: number | undefined,
  changes: Changes,
): ExploreRequest["group"] {
  try {
    return smallGroupOf(scenario, machines, changes);
  } catch (error) {
    throw error instanceof RangeError ? new UsageError(error.message) : error;
  }
}

function replayOf({
  scenario,
  group,
  flags,
  options: { operations, writes, bounds, limit, order },
  changes,
}: Omit<ExploreRequest, "replay">): string {
  const words = ["npx", "quorate", "explore", scenario];
  const isSized = group.deployment === undefined ? !group.isFixed : flags.machines !== undefined;
  if (isSized) words.push("--machines", `${countMachines(group)}`);
  words.push("--operations", `${operations}`);
  if (writes !== undefined) words.push("--writes", `${writes}`);
  const delays = bounds.delays ?? flags.delays;
  if (delays !== undefined) words.push("--delays", `${delays}`);
  words.push("--firings", `${bounds.firings}`);
  if (bounds.crashes > 0) words.push("--crashes", `${bounds.crashes}`);
  if (bounds.losses > 0) words.push("--drops", `${bounds.losses}`);
  if (limit.depth < 1e6) words.push("--depth", `${limit.depth}`);
  if (limit.states !== mostStates) words.push("--states", `${limit.states}`);
  if (order !== "sent") words.push("--order", order);
  for (const [name, value] of Object.entries(changes)) words.push("--set", `${name}=${value}`);
  return words.map(quoted).join(" ");
}

function parseCount(
  flag: string,
  text: string | undefined,
  { least, most, usual }: { readonly least: number; readonly most: number; readonly usual: number },
): number {
  if (text === undefined) return usual;
  const count = /^\d{1,9}$/.test(text) ? Number(text) : Number.NaN;
  if (count >= least && count <= most) return count;
  throw new UsageError(`${flag} is "${text}": expected a whole number from ${least} to ${most}`);
}
