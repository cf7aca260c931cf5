/** Reports the scenario's own faults that affected nothing, so that no expectation passes untested. */

import { listLossyDisks } from "../../../../properties/checks/exemptions/disk-exemptions.ts";
import type { CaseFacts } from "../../../../properties/results/case-facts.ts";
import type { CaseResult, RunResult } from "../../../../properties/results/run-result.ts";
import { isOwnExpectation, worstVerdict } from "../../../../properties/results/verdict.ts";
import { endOfWorkload } from "../../../../sim/faults/fault-interval.ts";
import { describeLateHeal, isOpenCrash } from "../../../../sim/faults/heal.ts";
import {
  describeFault,
  explainEmptyFault,
  type FaultSpec,
  getFaultEnd,
  getFaultKind,
} from "../../../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../../../sim/faults/unknown-targets.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import { groupBy } from "../../../../sim/parts/collections/group-by.ts";
import { formatDuration } from "../../../../sim/parts/text/duration-text.ts";
import type { Assembled } from "../prepare/assemble.ts";
import type { FaultOrigin } from "../prepare/fault-roles.ts";
import { createGuardResult, expectationVerdict } from "./case-verdict.ts";
import { summarizeCase } from "./result-summary.ts";

type FaultEffects = NonNullable<CaseFacts["faultEffects"]>;

/** The guard needs these before the other facts, which a property test may never compute. */
const effectsByResult = new WeakMap<CaseResult, FaultEffects>();

export const setFaultEffects = (result: CaseResult, effects: FaultEffects): void =>
  void effectsByResult.set(result, effects);

/** A result from another thread has all of its facts. */
export const getFaultEffects = (result: CaseResult): FaultEffects =>
  effectsByResult.get(result) ?? result.facts.faultEffects ?? [];

/** Lists what each planned fault affected, unless the run ended before the fault did. */
export function listFaultEffects(
  {
    schedule,
    origins,
    writtenFaults = 0,
    emptyFaults = [],
    network,
    phases: { loadEnds },
  }: Assembled,
  simulation: Simulation,
): FaultEffects {
  const counts = simulation.countFaultEffects();
  // A crash can lose falsely flushed writes after the fault has ended.
  const falseFlushes = simulation.world.falseFlushes?.();
  const lossy = new Set<FaultSpec>(listLossyDisks({ faults: schedule, falseFlushes }));
  const finished = schedule.flatMap((spec, position) => {
    const { index = Number.POSITIVE_INFINITY, written = spec } = origins?.get(spec) ?? {};
    const hasEnded =
      spec.from < loadEnds && Math.min(getFaultEnd(spec), loadEnds) <= simulation.now;
    const count = counts[position]! || Number(lossy.has(spec));
    return index < writtenFaults && hasEnded ? { written, count } : [];
  });
  const empty = emptyFaults.map((written) => ({ written, count: 0 }));
  // An entry with a list of machines or zones gives faults that differ only in their target.
  const entries = groupBy([...finished, ...empty], ({ written }) =>
    JSON.stringify({ ...written, machine: undefined, zone: undefined }),
  );
  return [...entries.values()].map((faults) => {
    const { written } = faults[0]!;
    const spec = getFaultEnd(written) === endOfWorkload ? { ...written, until: loadEnds } : written;
    const affected = faults.reduce((sum, { count }) => sum + count, 0);
    return {
      fault: describeFault(spec),
      kind: spec.kind,
      affected,
      ...(affected === 0 && {
        reason: explainEmptyFault(spec) ?? explain(spec),
        advice: suggestChange(spec, network),
      }),
    };
  });
}

function explain(spec: FaultSpec): string {
  if (spec.kind === "step-down") return "the machine was not a leader";
  if (spec.kind === "slow-disk") return "the machine did not use a disk";
  const message = "message" in spec ? `"${spec.message}" message` : "message";
  return {
    kill: "its target was already down",
    pause: "its target was already paused or down",
    cut: `no ${message} was sent across it`,
    packet: `it changed no ${message}`,
    disk: "the machine did not crash with an unflushed write",
    clock: "this database does not use its clients' clocks",
  }[getFaultKind(spec).family];
}

/** Returns a change to the scenario that gives the fault an effect. */
function suggestChange(spec: FaultSpec, { connections }: Assembled["network"]): string {
  if (explainEmptyFault(spec)) return "raise that value";
  if (spec.kind === "step-down") return "write step-down: leader, at a time when a leader is up";
  if (spec.kind === "slow-disk")
    return "choose a machine that stores data, such as leader, at a time when it receives writes";
  if (spec.kind === "duplication" && connections)
    return "set topology.transport to datagrams, because a connection discards duplicates";
  const [machine] = listFaultTargets(spec);
  const messages = "message" in spec ? "messages of exactly that kind" : "messages";
  const traffic = `make it last longer, between running machines that exchange ${messages}`;
  const running = "choose a machine or a time at which no other fault has stopped its target";
  return {
    kill: running,
    pause: running,
    cut: traffic,
    packet: "share" in spec && spec.share !== 1 ? `raise its share or ${traffic}` : traffic,
    disk: `crash that machine during the fault, and keep its writes unflushed for longer by adding the fault { at: "${formatDuration(spec.from)}", "slow-disk": "${machine}", factor: 1000 }`,
    clock: "choose a server, such as leader",
  }[getFaultKind(spec).family];
}

export function listFaultWarnings(
  { system, lateHeals = [], origins = new Map<FaultSpec, FaultOrigin>() }: Assembled,
  effects: FaultEffects,
): readonly string[] {
  const unused = effects.flatMap(({ fault, reason }) =>
    reason ? `A fault had no effect on ${system.name}, because ${reason}: ${fault}.` : [],
  );
  // After `crash: leader`, the role usually belongs to another machine when `restart: leader` comes.
  const otherRestarts = [...origins].flatMap(([restart, { written: role }]) => {
    if (role.kind !== "restart") return [];
    const [crash] =
      [...origins].find(
        ([spec, { written }]) =>
          isOpenCrash(written) &&
          written.machine === role.machine &&
          spec.from < role.from &&
          role.from < getFaultEnd(spec),
      ) ?? [];
    return crash
      ? `The restart of ${role.machine} hit ${listFaultTargets(restart)}, and ${listFaultTargets(crash)} stayed down. To bring it back, write heal: ${role.machine}.`
      : [];
  });
  // The fault of a late heal was still tested, so that heal does not count for `checkFaultEffects`.
  return [...unused, ...lateHeals.map(describeLateHeal), ...otherRestarts];
}

/** Returns the check that stays unknown if one of a case's faults affected none of the cases. */
export function checkFaultEffects(own: FaultEffects = [], all: FaultEffects = own) {
  const unused = own.find(
    ({ fault }) => !all.some((each) => each.fault === fault && each.affected),
  );
  const statement = "Every fault affects the run.";
  return unused && createGuardResult("faults-take-effect", statement, describeUnusedFault(unused));
}

export const describeUnusedFault = ({ fault, reason }: FaultEffects[number]): string =>
  `a fault had no effect, because ${reason}: ${fault}`;

/** Makes the verdict of a case unknown if it would meet the user's expectations without a fault. */
export function guardFaultEffects(cases: readonly CaseResult[]): void {
  const all = cases.flatMap(getFaultEffects);
  for (const result of cases) {
    const { properties } = result;
    const guard = checkFaultEffects(getFaultEffects(result), all);
    if (guard && properties.some(isOwnExpectation)) replaceChecks(result, [...properties, guard]);
  }
}

/** True for the checks that require a run's faults to take effect. */
export const isFaultGuard = ({ name }: { readonly name: string }): boolean =>
  name === "faults-injected" || name === "faults-take-effect";

/**
 * In a search, a run whose faults had no effect is an ordinary sample, so these checks are marked as
 * skipped. `SearchTotals` still requires the faults to take effect on at least one seed.
 */
export function skipFaultGuards<Result extends Pick<RunResult, "cases">>(run: Result): Result {
  for (const result of run.cases) {
    const { properties, evidence } = result;
    const guards = properties.filter(isFaultGuard);
    if (guards.length === 0 || evidence === undefined) continue;
    const skipped = guards.map(({ name, reason }) => ({ name, cause: "nothing-to-check", reason }));
    Object.assign(evidence, { skipped: [...evidence.skipped, ...skipped] });
    replaceChecks(
      result,
      properties.filter((each) => !isFaultGuard(each)),
    );
    const verdict = worstVerdict(run.cases.map((each) => each.verdict));
    Object.assign(run, { verdict, ...(verdict === "holds" && { sentence: result.sentence }) });
  }
  return run;
}

/** The result is changed in place, because a copy would lack its `metrics`. */
export function replaceChecks(result: CaseResult, properties: CaseResult["properties"]): void {
  // A deferred answer must be written from the checks as they ran.
  const { sentence } = result;
  Object.assign(result, { properties, verdict: worstVerdict(properties.map(expectationVerdict)) });
  if (sentence) Object.assign(result, { sentence: summarizeCase(result) });
}
