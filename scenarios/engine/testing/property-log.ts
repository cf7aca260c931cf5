/** Collects the runs of a property test for its page. */

import { describeSearchEvidence, EvidenceTotals } from "../../../properties/outcome/evidence.ts";
import { formatSetupLine, type LabeledSetup } from "../../../properties/outcome/setup-line.ts";
import type {
  ExpectationSummary,
  PropertyReport,
  ShownRun,
} from "../../../properties/results/property-report.ts";
import type {
  FormatReplay,
  Study,
  Variant,
  Variation,
} from "../../../properties/results/study-result.ts";
import { StudyCollector } from "../../../properties/study/collector.ts";
import { DrawnTotals } from "../../../properties/study/drawn-values.ts";
import {
  ExpectationMargins,
  findClosestLimit,
} from "../../../properties/study/expectation-margins.ts";
import type { OptionKeys } from "../../../sim/parts/settings/options.ts";
import { CheckFailure, describeFailure } from "./check-failure.ts";
import { shortenStack } from "./error-stack.ts";
import type { RunRecord } from "./run-record.ts";

export interface PropertyPageOptions {
  /**
   * The path of an HTML page about the runs, which is written whether the test passes or fails. The
   * report of the failing or worst run is written next to it. `false` also keeps the test out of
   * the folder that `QUORATE_REPORT_DIR` names.
   */
  readonly page?: string | false;
  /** The heading of that page, such as the name of the test. Defaults to the expectations. */
  readonly title?: string;
}

export const pageKeys: OptionKeys<PropertyPageOptions> = { page: true, title: true };

/** Writes the pages of one test, and returns the path of the main one. */
export type PageWriter = (report: PropertyReport) => string;

/** The library's entry point supplies the files. Returns undefined if no page is wanted. */
export type OpenPage = (options: PropertyPageOptions) => PageWriter | undefined;

interface LogOptions {
  readonly noun: string;
  readonly vary?: Variation;
  readonly formatReplay: FormatReplay;
  /** @param worst the ID of the run that came closest to failing */
  findShownRun(worst: number | undefined): ShownRun | undefined;
}

export class PropertyLog {
  readonly notes: string[] = [];
  private readonly study: StudyCollector;
  private readonly margins = new ExpectationMargins();
  private readonly drawn = new DrawnTotals();
  private readonly evidence = new EvidenceTotals();
  private readonly setups = new Map<string, LabeledSetup>();
  private readonly faults = new Set<string>();
  private readonly questions = new Set<string | undefined>();
  /** By the number and the varied values that a run has in the study. */
  private readonly ids = new Map<string, number>();
  private readonly options: LogOptions;
  private runs = 0;

  constructor(options: LogOptions) {
    this.options = options;
    this.study = new StudyCollector(options.vary);
  }

  /** @param seed the run's number in the study, if it is not a draw */
  add(id: number, record: RunRecord, seed?: number, { values }: Variant = { values: {} }): void {
    const cases = record.cases.map((it) =>
      seed === undefined ? { ...it, isDraw: true as const } : it,
    );
    this.runs += 1;
    this.study.add({ scenario: "", values, seed: seed ?? id, cases });
    this.ids.set(JSON.stringify([seed ?? id, values]), id);
    this.margins.add(id, record.expectations);
    this.drawn.add(record.drawn);
    this.evidence.add(record.evidence);
    this.questions.add(record.question);
    this.faults.add(JSON.stringify([...new Set(cases.map(({ setup }) => setup?.faults?.text))]));
    for (const { setup, case: name, label = name } of cases)
      if (setup)
        this.setups.set(JSON.stringify([label, { ...setup, faults: 0 }]), { ...setup, label });
  }

  /** Runs the test, and writes its page however it ends. */
  report<Result>(write: PageWriter, test: () => Result): Result {
    let result: Result;
    try {
      result = test();
    } catch (error) {
      // The message can end with a scenario file, which the added line must keep valid.
      throw shortenStack(error, [`# ${this.writeFailure(write, error)}`]);
    }
    write(this.createReport());
    return result;
  }

  /** A full disk must not hide the counterexample. */
  private writeFailure(write: PageWriter, error: unknown): string {
    try {
      return `Report: ${write(this.createReport({ error }))}`;
    } catch (cause) {
      return `The report was not written: ${String(cause).split("\n")[0]}`;
    }
  }

  /** The charts open with the metric and the run that came closest to a limit. */
  private selectWorst(study: Study, expectations: readonly ExpectationSummary[]) {
    const closest = findClosestLimit(expectations);
    const { id, compared } = closest?.runs.at(-1) ?? {};
    const findId = (point: number, seed?: number) =>
      this.ids.get(JSON.stringify([seed, study.points[point]?.values]));
    if (id === undefined) {
      const [first] = this.ids.values();
      return { study, worst: findId(study.worst?.point ?? 0, study.worst?.seed) ?? first };
    }
    const [selected] = study.points.flatMap(({ label, case: name }, point) => {
      const seed = study.columns[point]!.seeds.find((each) => findId(point, each) === id);
      return seed !== undefined && (label ?? name) === closest!.group ? { point, seed } : [];
    });
    const metric = compared!.metric ?? compared!.ratioOf;
    const leadMetrics = [...new Set([metric ?? [], study.leadMetrics].flat())];
    return { study: { ...study, leadMetrics, ...(selected && { worst: selected }) }, worst: id };
  }

  private createReport(failure?: { readonly error: unknown }): PropertyReport {
    const { noun, formatReplay, findShownRun } = this.options;
    const expectations = this.margins.summarize();
    const { study, worst } = this.selectWorst(this.study.finish(), expectations);
    const differing = { text: `the faults differ by ${noun}.` };
    const setups = [...this.setups.values()].map((each) =>
      this.faults.size > 1 ? { ...each, faults: differing } : each,
    );
    const { error } = failure ?? {};
    return {
      question: this.questions.size === 1 ? [...this.questions][0] : undefined,
      noun,
      runs: this.runs,
      verdict: !failure ? "holds" : error instanceof CheckFailure ? "broken" : "unknown",
      failure: failure && describeFailure(error),
      setup: formatSetupLine(setups, "usual", noun),
      expectations,
      drawn: this.drawn.summarize(),
      study,
      evidence: describeSearchEvidence(this.evidence.summarize()),
      notes: this.notes,
      shown: findShownRun(worst),
      formatReplay,
    };
  }
}
