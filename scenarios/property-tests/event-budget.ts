/** Stops a draw that would otherwise never end, such as one with a message storm. */

import type { RunResult } from "../../properties/results/run-result.ts";
import type { MessageRecord, Observer } from "../../sim/kernel/observer.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { staysWithinEventBudget } from "../engine/runner/evaluate/early-stop.ts";
import { mapScenario, type Scenario } from "../engine/scenario.ts";
import { simulateDraw } from "../engine/testing/simulate.ts";

interface BudgetOverrun {
  readonly budget: number;
  readonly message: string;
}

export interface BudgetedRun {
  /** It has the budget, so that the runs of `CheckFailure`'s shrinker end too. */
  readonly scenario: Scenario;
  readonly result: RunResult;
  /** The caller's option, which also applies to repetitions of the run. */
  readonly maxEvents: number | undefined;
  readonly overrun: BudgetOverrun | undefined;
}

export function runWithinBudget(
  drawn: Scenario,
  seed: number,
  maxEvents: number | undefined,
): BudgetedRun {
  const scenario = mapScenario(drawn, (each) => ({
    ...each,
    drawBudget: maxEvents ?? each.eventBudget ?? "estimated",
  }));
  const cases: { readonly budget: number; readonly messages: MessageCounter }[] = [];
  const result = simulateDraw(scenario, seed, ({ drawBudget }) => {
    const messages = new MessageCounter();
    cases.push({ budget: drawBudget!, messages });
    return [messages];
  });
  const stopped = result.cases.findIndex(({ properties }) =>
    properties.some(({ name }) => name === staysWithinEventBudget.name),
  );
  if (stopped === -1) return { scenario, result, maxEvents, overrun: undefined };
  const { budget, messages } = cases[stopped]!;
  const message = [
    `A run exceeded its budget of ${countOf(budget, "event")} on seed ${seed} (${result.cases[stopped]!.name}), so its result is unknown.`,
    messages.describeMostFrequent(),
    `If the run needs more events, raise the option maxEvents, as in { maxEvents: ${10 * budget} }.`,
  ].join(" ");
  return { scenario, result, maxEvents, overrun: { budget, message } };
}

class MessageCounter implements Observer {
  private readonly counts = new Map<string, number>();

  onMessage({ message: { kind } }: MessageRecord): void {
    this.counts.set(kind, (this.counts.get(kind) ?? 0) + 1);
  }

  describeMostFrequent(): string {
    const [first] = [...this.counts].sort(([, one], [, other]) => other - one);
    return first
      ? `The most frequent message was "${first[0]}" (${countOf(first[1], "time")}).`
      : "No message was delivered.";
  }
}
