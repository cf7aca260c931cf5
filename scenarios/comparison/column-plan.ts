/** Runs the cases of a comparison as one ordinary run, and arranges its result in columns. */

import { getSettingValues } from "../../properties/contracts/system-checks.ts";
import { survivalCheck } from "../../properties/facts/losses.ts";
import { findEarlyStop } from "../../properties/outcome/case-outcome.ts";
import type { ComparedSystem, ControlRun } from "../../properties/results/comparison.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import type { CaseResult, RunResult } from "../../properties/results/run-result.ts";
import { isImplicit } from "../../properties/results/verdict.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { type CasePlan, type Progress, performPlan, planRun } from "../engine/run.ts";
import { expectationVerdict } from "../engine/runner/evaluate/case-verdict.ts";
import { replaceChecks } from "../engine/runner/evaluate/fault-effects.ts";
import type { CaseDetails, CaseRun } from "../engine/runner/run-case.ts";
import type { Case } from "../engine/scenario.ts";
import type { ScriptOperation } from "../engine/shrinking/script.ts";
import { createRequestObserver } from "../engine/shrinking/script-recorder.ts";
import { getComparisonProfile } from "../systems/registry/databases.ts";
import { type ColumnCase, type ComparisonSetup, combineColumns } from "./column-case.ts";
import { readColumnHistory, toCheckOutcome } from "./column-history.ts";
import { describeColumnSetup, listResultNotes } from "./column-setup.ts";
import { identifySentRequests } from "./shared-world.ts";

/** The run of a case, with what only its own thread can find out. */
export type ColumnRun = CaseRun &
  Pick<ComparedSystem, "setup" | "control" | "notComparable"> & {
    readonly seen: ReturnType<typeof readColumnHistory>;
    readonly sent: ReturnType<typeof identifySentRequests>;
  };

interface ColumnOptions {
  readonly seed: number;
  readonly maxEvents?: number;
  onProgress?(contender: string, done: Progress): void;
}

/** @param columns can all run */
export function planColumns(
  setup: ComparisonSetup,
  columns: readonly ColumnCase[],
  { seed, maxEvents, onProgress }: ColumnOptions,
  hasControls = true,
): CasePlan<ColumnRun, { readonly run: RunResult; readonly systems: readonly ComparedSystem[] }> {
  let details: CaseDetails;
  let sent: ScriptOperation[] = [];
  const plan = planRun(
    combineColumns(setup, columns),
    {
      ...{ seed, mode: "fast", record: false, deadline: setup.deadline },
      ...(maxEvents && { maxEvents }),
      onMeasured: (measured) => (details = measured),
      onProgress: (done) => {
        const at = plan.cases.findIndex(({ name }) => name === done.caseName);
        onProgress?.(columns[at]!.name, done);
      },
    },
    (assembled) => (setup.script ? [] : [createRequestObserver(assembled, sent, true)]),
  );
  function runControl(index: number, { seen }: Pick<ColumnRun, "seen">): ControlRun | undefined {
    const { case: own, ...column } = columns[index]!;
    const { setting, control: value } = getComparisonProfile(own!.system).assumption ?? {};
    const violated = listViolated(seen);
    if (!hasControls || setting === undefined || violated.length === 0) return undefined;
    const system = own!.system.with({ [setting]: value! });
    const assumed = getSettingValues(own!.system)[setting]!;
    if (assumed === getSettingValues(system)[setting]) return undefined;
    const changed = [{ ...column, case: { ...own!, system } }];
    const options = { seed, ...(maxEvents && { maxEvents }) };
    const [rerun] = performPlan(planColumns(setup, changed, options, false)).systems;
    if (rerun!.notComparable) return undefined;
    const decides = violated.filter((name) => !listViolated(rerun!).includes(name));
    return { setting, assumed, value: value!, decides, figures: rerun!.figures };
  }
  return {
    ...plan,
    *start(index) {
      const requests = (sent = []);
      const run = yield* plan.start(index);
      const [column, prepared, { result }] = [columns[index]!, plan.cases[index]!, run.recording];
      const seen = readColumnHistory(setup, prepared.assembled, details, result);
      // A system that a file lists has the result of `run`, in which such requests are not served.
      const lack = column.column.ownCase?.column ? undefined : seen.lack;
      if (lack) voidChecks(result, prepared.chosen, lack);
      const isStopped = result.events > (maxEvents ?? Number.POSITIVE_INFINITY);
      const notComparable = isStopped ? describeEventLimit("the run", maxEvents!) : lack;
      const control = notComparable ? undefined : runControl(index, { seen });
      return {
        ...{ ...run, seen, sent: identifySentRequests(requests) },
        ...(notComparable && { notComparable }),
        ...(control && { control }),
        setup: describeColumnSetup(column.column, prepared, result),
      };
    },
    combine(runs) {
      const run = plan.combine(runs).recording.result;
      const systems = runs.map((each, at) => toColumn(columns[at]!, each, setup));
      return { run, systems };
    },
  };
}

export const describeEventLimit = (subject: string, maxEvents: number): string =>
  `${subject} stopped at the limit of ${countOf(maxEvents, "event")}`;

type Checked = { readonly name?: string; readonly verdict: string };

const listViolated = (column: { linearizable: Checked; checks: readonly Checked[] }) =>
  [{ ...column.linearizable, name: "linearizable" }, ...column.checks].flatMap(
    ({ name, verdict }) => (verdict === "broken" ? name! : []),
  );

/** Only invariants are meaningful for a workload that the system cannot run. */
function voidChecks(result: CaseResult, { expect }: Case, reason: string): void {
  const isOwn = (name: string) =>
    !isImplicit({ name }) && expect.some(({ property }) => property.name === name);
  const undecided = { verdict: "unknown", expectation: "unknown", reason } as const;
  replaceChecks(
    result,
    result.properties.flatMap((row) =>
      row.kind === "invariant" ? row : isOwn(row.name) ? { ...row, ...undecided } : [],
    ),
  );
}

/** Returns the column of a system that cannot run the workload. */
export const createEmptyColumn = (name: string, reason: string): ComparedSystem => ({
  ...{ name, figures: {}, checks: [], unsupported: [], broken: [], course: [] },
  linearizable: { verdict: "unknown", reason, operations: [] },
  notComparable: reason,
});

function toColumn(
  { name, column, lacks, case: own }: ColumnCase,
  { recording: { result }, seen: { lack: _, checks, ...seen }, sent, ...extra }: ColumnRun,
  { script }: ComparisonSetup,
): ComparedSystem {
  const { setup, control, notComparable } = extra;
  const { properties, fingerprint } = result;
  const isExpected = (check: string) => own!.expect.some(({ property }) => property.name === check);
  const expectations = properties
    .filter((it) => isExpected(it.name) && (!isImplicit(it) || it.verdict !== "holds"))
    .map((it) => ({
      ...{ name: it.name, verdict: expectationVerdict(it), reason: it.reason },
      label: getCheckLabel(it) + (it.expected === "broken" ? " is violated" : ""),
      ...(it.expected === "broken" && { expected: it.expected }),
    }));
  // A column that replays another case's requests also shows that case's checks in its cells.
  const shown = script ? checks.filter((it) => it.name !== survivalCheck) : [];
  const checked = {
    result: { ...result, name, properties: [...new Set([...properties, ...shown])] },
    unsupported: seen.unsupported,
    ...(findEarlyStop(result) && { setup: { ...setup!, notes: [] } }),
    ...(!script && { sentRequests: sent }),
    broken: properties
      .filter((it) => it.expected === "holds" && it.verdict === "broken" && !isExpected(it.name))
      .map((it) => `${it.name}: ${it.reason}`),
    ...(expectations.length > 0 && { expectations }),
  };
  if (notComparable) return { ...createEmptyColumn(name, notComparable), ...checked };
  const missingFeatures = [
    ...(column.setup.lacks ?? []),
    ...seen.unsupported.map((it) => ({ feature: it, reason: `no ${it} (counted as not served)` })),
  ];
  return {
    ...{ name, ...seen, ...checked, fingerprint },
    checks: checks.map(({ name, label, aspect, statement, ...row }) => ({
      ...{ name, statement, ...(label && { label }), ...(aspect && { aspect }) },
      ...toCheckOutcome(row),
    })),
    setup: { ...setup!, notes: [...setup!.notes, ...listResultNotes(result)] },
    ...(control && { control }),
    ...(missingFeatures.length > 0 && { missingFeatures }),
    ...(lacks.length > 0 && { lacks }),
  };
}
