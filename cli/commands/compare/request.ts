import { whyNotCompared } from "../../../scenarios/comparison/comparable.ts";
import type { Contender } from "../../../scenarios/comparison/compare.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { listedScenarios } from "../../catalog/scenario-index.ts";
import type { Io } from "../../io.ts";
import { scenarioAsked } from "../../options/scenario-asked.ts";
import { type ChosenSeed, chooseSeed, parseSeedRange, type SeedRange } from "../../options/seed.ts";
import { type LoadFlags, loadIn, loadWords } from "../../options/workload/load-flags.ts";
import { quoted } from "../../run-store/replay-command.ts";
import { UsageError } from "../../usage-error.ts";
import { loadContenders } from "./contenders.ts";

/** The flags of `quorate compare`, as commander hands them over. */
export interface CompareFlags extends LoadFlags {
  readonly systems?: string;
  readonly seed?: string;
  readonly seeds?: string;
  readonly pacelc?: true;
  readonly out?: string;
  readonly report: boolean;
  readonly json?: true;
  readonly color: boolean;
}

/** A comparison that was asked for, with every word of it checked. */
export interface CompareRequest extends ChosenSeed {
  readonly scenario: Scenario;
  readonly contenders: readonly Contender[];
  readonly seeds: SeedRange | undefined;
  readonly flags: CompareFlags;
  /** The one line that compares again, but for the seed. */
  readonly words: readonly string[];
}

/** Throws a UsageError for whatever cannot be. */
export async function readComparison(
  io: Io,
  name: string,
  flags: CompareFlags,
): Promise<CompareRequest> {
  const seeds = flags.seeds === undefined ? undefined : parseSeedRange(flags.seeds);
  if (flags.out === "") throw new UsageError('--out is "": expected the path of a folder');
  const load = loadIn(flags);
  const scenario = scenarioAsked(await findScenario(io, name), load);
  const reason = whyNotCompared(scenario);
  if (reason !== undefined) {
    const others = (await listedScenarios(io)).filter(({ comparable }) => comparable);
    throw new UsageError(
      `${name} ${reason}; expected one of the ${others.length} that \`quorate compare\` shows, such as network-partition`,
    );
  }
  const contenders = await (flags.pacelc
    ? loadContenders(scenario, flags.systems, ({ levels, allLevels = levels }) => allLevels)
    : loadContenders(scenario, flags.systems));
  const words = ["npx", "quorate", "compare", name];
  if (flags.pacelc) words.push("--pacelc");
  if (flags.systems !== undefined) words.push("--systems", flags.systems);
  words.push(...loadWords(load.load));
  const chosen =
    seeds === undefined
      ? chooseSeed(io, flags.seed)
      : { seed: seeds.first, seedFrom: "given" as const };
  return { scenario, contenders, seeds, flags, words, ...chosen };
}

export const replayOf = ({ words }: CompareRequest, ...seed: readonly string[]): string =>
  [...words, ...seed].map(quoted).join(" ");
