import type { Arbitrary } from "../../properties/generators/arbitrary.ts";
import type { ShownRun } from "../../properties/results/property-report.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import type { Scenario } from "../engine/scenario.ts";
import { SearchTotals } from "../engine/search-verdict.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { shortenStack, withShortStack } from "../engine/testing/error-stack.ts";
import { Progress } from "../engine/testing/progress.ts";
import { type OpenPage, type PageWriter, PropertyLog } from "../engine/testing/property-log.ts";
import { listWarnings, warnOfUnchecked } from "../engine/testing/seed-search.ts";
import { recordRun } from "../engine/testing/simulate.ts";
import { UnusedInput } from "../engine/testing/unused-input.ts";
import type { DrawnDescription } from "../scenario-file/schema/description-type.ts";
import { DrawKeys } from "./draw-key.ts";
import {
  type DrawSummary,
  findDoubt,
  isPassed,
  recordDraw,
  summarizeDraw,
  type UnknownDraw,
} from "./draw-outcome.ts";
import { DrawPrefetch, type DrawThreads } from "./draw-prefetch.ts";
import { countEvents, DrawSource, type ReadSeed } from "./draw-source.ts";
import { type GeneratedOptions, validateInput } from "./generated-options.ts";
import type { Sample } from "./sample.ts";
import { type Failure, shrinkDraw } from "./shrink-draw.ts";
import { flatten } from "./shrink-step.ts";
import { UnguaranteedPasses } from "./unguaranteed-passes.ts";

/** What a property test needs from Node.js. */
export interface PropertyHost {
  readonly openPage: OpenPage;
  readonly readSeed?: ReadSeed;
  countCores(): number;
  startThreads(count: number): DrawThreads;
}

/** api/property-tests/property-tests.ts documents it, and supplies `host`. */
export function everyScenarioHolds(
  scenarios: Arbitrary<Scenario | DrawnDescription>,
  options: GeneratedOptions = {},
  host?: PropertyHost,
): void {
  withShortStack(() => {
    validateInput(scenarios, options);
    const write = host?.openPage(options);
    const open = (changes?: GeneratedOptions) =>
      new DrawSource(scenarios, { ...options, ...changes }, host?.readSeed);
    const source = open();
    const replayed = replayShrunkDraw(source);
    // Only other shrunk values of a draw follow its path. If the draw no longer fails, a search
    // from there would test far less than one without a path.
    if (replayed && isPassed(replayed)) new PropertySearch(open({ path: "" }), host).run(write);
    else new PropertySearch(source, host, replayed).run(write);
  });
}

/** Returns undefined unless the path names a shrunk draw. */
function replayShrunkDraw(source: DrawSource): Sample | undefined {
  if (!source.options.path.includes(":")) return undefined;
  const [draw] = source.listDraws();
  return new UnguaranteedPasses().challenge(source.run(draw!.value, draw!.seed));
}

const addedReadBackNote =
  "# The draw passed without a guarantee, so it was repeated with readBack and new keys.\n";

class PropertySearch {
  private readonly source: DrawSource;
  private readonly host: PropertyHost | undefined;
  /** The run of the first draw, if that is already known to fail. */
  private readonly failedSample: Sample | undefined;
  private readonly progress = new Progress("everyScenarioHolds");
  private readonly totals = new SearchTotals<UnknownDraw>();
  private readonly passes = new UnguaranteedPasses();
  private readonly unused = new UnusedInput();
  private readonly counts = { draws: 0, repeats: 0, empty: 0, lengthened: 0, events: 0 };
  private log: PropertyLog | undefined;
  /** The draw that explains why the test did not pass. */
  private showFailure: (() => ShownRun) | undefined;

  constructor(source: DrawSource, host: PropertyHost | undefined, failedSample?: Sample) {
    this.source = source;
    this.host = host;
    this.failedSample = failedSample;
  }

  run(write: PageWriter | undefined): void {
    if (write === undefined) return this.test();
    this.log = new PropertyLog({
      noun: "draw",
      formatReplay: (_, id) => this.formatDrawCall(id),
      findShownRun: (worst) =>
        this.showFailure?.() ??
        (worst === undefined ? undefined : this.showDraw("the worst draw", worst)),
    });
    this.log.report(write, () => this.test());
  }

  private test(): void {
    const { source, progress, counts } = this;
    const prefetch = this.startPrefetch();
    let failure: Failure | undefined;
    try {
      failure = this.findFailure(prefetch);
    } finally {
      prefetch?.stop();
    }
    if (failure === undefined) return;
    progress.startStage();
    const onRun = () => progress.report(`draw ${counts.draws} failed, and is being shrunk`);
    const shrunk = shrinkDraw(failure, { source, searchEvents: counts.events, onRun });
    this.logFailure(shrunk);
    throw this.createError(shrunk);
  }

  private startPrefetch(): DrawPrefetch | undefined {
    const { source, host } = this;
    const { jobs = 1, checks, runs, maxEvents } = source.options;
    if (host === undefined || jobs === 1 || checks.length > 0) return undefined;
    const threads = Math.min(jobs, host.countCores()) - 1;
    if (threads === 0) return undefined;
    const options = { runs, maxEvents, hasPage: this.log !== undefined };
    return new DrawPrefetch(host.startThreads(threads), source.listDraws(), options);
  }

  /** @throws Error if no draw fails, but the runs do not show that the property holds */
  private findFailure(prefetch: DrawPrefetch | undefined): Failure | undefined {
    const { source, counts, passes, log } = this;
    const { runs } = source.options;
    const keys = new DrawKeys();
    const seen = new Set<string>();
    let failure: Failure | undefined;
    for (const draw of source.listDraws()) {
      const { value, seed } = draw;
      const position = counts.draws + counts.repeats;
      const { text: key, isPortable } = keys.identify(value, seed);
      // The draw is skipped, and not generated differently, so that a printed path stays valid.
      if (seen.has(key)) {
        if (++counts.repeats >= source.maxDraws) break;
        continue;
      }
      seen.add(key);
      counts.draws += 1;
      const id = source.firstId + position;
      const prefetched = prefetch?.take(key, position);
      const isFinal =
        prefetched && !(prefetched.isRepeatable && passes.needsRepetition(prefetched.passes));
      if (isFinal) this.add(id, prefetched);
      else {
        const sample = this.failedSample ?? passes.challenge(source.run(value, seed));
        if (isPassed(sample)) this.add(id, summarizeDraw(sample, value, log !== undefined));
        else {
          failure = { sample, id, draw, value: flatten(value) };
          counts.events += countEvents(sample);
        }
      }
      if (failure || this.totals.hasEnoughDraws(runs) || counts.draws >= source.maxDraws) break;
      this.progress.report(
        () =>
          `no failure in ${countOf(counts.draws, "draw")} (runs: ${runs})${this.adviseOnJobs(isPortable)}`,
      );
    }
    log?.notes.push(...this.describeCounts());
    if (failure) return failure;
    const verdict = this.totals.decide();
    const doubt = findDoubt(verdict);
    if (doubt) {
      const { id, file } = verdict.example ?? {};
      if (id !== undefined) this.showFailure = () => this.showDraw("the unknown draw", id);
      throw new Error(`${doubt}\n${source.formatReplay(file)}`);
    }
    if (counts.repeats >= source.maxDraws && verdict.runs < runs)
      this.unused.addSentences([
        `the arbitrary gave only ${countOf(counts.draws, "different run")} (runs: ${runs}): remove the seed from its scenarios, or draw more values`,
      ]);
    this.unused.warn("everyScenarioHolds");
    warnOfUnchecked("everyScenarioHolds", verdict.evidence);
    for (const line of passes.describe()) console.warn(`quorate: ${line}`);
    log?.notes.push(...listWarnings(this.unused, verdict.evidence), ...passes.describe());
    return undefined;
  }

  private add(id: number, summary: DrawSummary): void {
    const { outcome, record } = summary;
    const draw = outcome.draw!;
    this.totals.add({
      ...outcome,
      draw: { ...draw, example: draw.example && { ...draw.example, id } },
    });
    this.passes.add(summary.passes);
    this.unused.addSentences(summary.unused).addResult(summary);
    this.counts.events += countEvents(summary);
    if (draw.isEmpty) this.counts.empty += 1;
    if (summary.wasLengthened) this.counts.lengthened += 1;
    if (record) this.log?.add(id, record);
  }

  private adviseOnJobs(isPortable: boolean): string {
    const { jobs, checks } = this.source.options;
    if (!isPortable || checks.length > 0)
      return (jobs ?? 1) > 1 ? "; jobs does not apply to scenarios in code or to checks" : "";
    const cores = this.host?.countCores() ?? 1;
    return jobs === undefined && cores > 1 ? `; jobs: ${cores} would use all cores` : "";
  }

  private describeCounts(): readonly string[] {
    const { empty, lengthened } = this.counts;
    return [
      empty > 0
        ? `not counted: ${countOf(empty, "draw")} in which a check had nothing to examine`
        : [],
      lengthened > 0
        ? `repeated with a longer workload to decide a limit: ${countOf(lengthened, "draw")} that ended during an outage or lag`
        : [],
    ].flat();
  }

  private formatDrawCall(id: number): string {
    return this.source.formatCall(this.source.toPath(id), ", runs: 1");
  }

  /** Runs the draw again, because the search keeps no results. */
  private showDraw(name: string, id: number): ShownRun {
    const [draw] = this.source.listDraws(this.source.toPath(id));
    const sample = this.source.run(draw!.value, draw!.seed);
    const longest = sample.kind === "holds" ? sample.longerRuns?.at(-1) : undefined;
    return showSample(name, this.formatDrawCall(id), { ...sample, ...longest });
  }

  /** The page describes the counterexample that it shows, and not the draw that led to it. */
  private logFailure({ sample, id, draw }: Failure): void {
    const { log, counts } = this;
    if (log === undefined || sample.kind !== "broken") return;
    const { hasAddedReadBack, isLengthened, source } = sample;
    const isRepetition = hasAddedReadBack || isLengthened;
    log.add(id, recordDraw(sample, (isRepetition && source?.data) || draw.value));
    if (hasAddedReadBack)
      log.notes.push(
        "the draw passed without a guarantee, and failed when it was repeated with readBack and new keys",
      );
    if (isLengthened)
      log.notes.push(
        "the draw's result was unknown, and it failed when it was repeated with a longer workload",
      );
    if (counts.draws > 1 && (isRepetition || draw.path.includes(":")))
      log.notes.push(`the tables and charts show the counterexample in place of draw ${id}`);
  }

  private createError({ sample, draw: { path } }: Failure): unknown {
    const { source } = this;
    const call = source.formatCall(path);
    const name = `the ${path.includes(":") ? "shrunk " : ""}${sample.kind === "broken" ? "counterexample" : "draw"}`;
    this.showFailure = () => showSample(name, call, sample);
    if (sample.kind !== "broken") {
      const replay = source.formatReplay(sample.formatFile(), path);
      return sample.kind === "invalid"
        ? shortenStack(sample.error, [replay])
        : new Error(`${sample.overrun!.message}\n${replay}`);
    }
    const { scenario, result, failed } = sample;
    const isOwn = source.options.checks.some(({ name }) => name === failed.row.name);
    const file = sample
      .formatFile()
      ?.concat(isOwn ? "# The command repeats the run without your checks.\n" : "")
      .concat(sample.hasAddedReadBack ? addedReadBackNote : "");
    return new CheckFailure(
      {
        scenario,
        seed: result.seed,
        changes: {},
        result,
        replay: [call + (file ?? "")],
        hasShrunkFile: result.descriptionHash !== undefined && file !== undefined,
        budget: source.options.shrinkBudget,
      },
      failed,
    );
  }
}

function showSample(name: string, replay: string, sample: Sample): ShownRun {
  const hasReport = sample.kind !== "invalid" && sample.kind !== "over-budget";
  const recording = hasReport
    ? recordRun(sample.scenario, { seed: sample.result.seed }, replay)
    : undefined;
  return { name, replay, file: sample.formatFile(), recording };
}
