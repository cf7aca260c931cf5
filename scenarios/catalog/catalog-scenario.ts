/** Defines a scenario of the catalog. Results and JSON keep the case names of earlier releases. */

import {
  defineMetricCheck,
  type MetricProperty,
  runCheck,
} from "../../properties/contracts/property.ts";
import { type AnswerPart, hasParts } from "../engine/runner/evaluate/answer.ts";
import { type Case, type ScenarioInput, scenario } from "../engine/scenario.ts";
import { table as aliasesByScenario } from "./generated/tables/case-aliases.generated.ts";

/** Like `scenario`, but a case that has an alias gets it as its name, and its name as its label. */
export function catalogScenario(input: ScenarioInput): ReturnType<typeof scenario> {
  const aliases = aliasesByScenario[input.name] ?? {};
  const renamed = new Map(
    input.cases.flatMap(({ name, system }) =>
      name !== undefined && name in aliases ? [[name, aliases[name] || system.name] as const] : [],
    ),
  );
  const toAlias = (name: string): string => renamed.get(name) ?? name;
  const labels = Object.fromEntries([...renamed].map(([name, alias]) => [alias, name]));
  // The relational database has a name of its own for this metric.
  const isRelational = input.cases.every(({ system }) => system.name === "relational");
  const toKey = (name: string): string =>
    isRelational ? name.replace("acknowledgedRolledBack", "acknowledgedThrownAway") : name;
  // The name of a relative check quotes the other case, whose metrics it finds by name.
  const renameCheck = (check: MetricProperty): MetricProperty =>
    defineMetricCheck({
      ...check,
      name: toKey(check.name).replace(/"(.+)"$/, (_, name) => `"${toAlias(name)}"`),
      check: (metrics, earlier, facts) =>
        runCheck(
          check,
          metrics,
          new Map([...earlier].map(([alias, each]) => [labels[alias] ?? alias, each])),
          facts,
        ),
    });
  const cases = input.cases.map(({ name, ...each }): Case => {
    const alias = name && (aliases[name] ?? name);
    const expect = each.expect.map((it) =>
      it.property.kind === "figure" ? { ...it, property: renameCheck(it.property) } : it,
    );
    return { ...(alias && { name: alias }), ...each, expect };
  });
  const { answer, lead, compared, figures } = input;
  const ownLabels = Object.entries(lead?.labels ?? {}).map(([name, text]) => [toKey(name), text]);
  const renameParts = (parts: readonly AnswerPart[]) =>
    parts.map((part) => ({ ...part, cases: part.cases.map(toAlias) }));
  const [main, contrast] = lead?.cases?.map((name) => toAlias(name!)) ?? [];
  return scenario({
    ...input,
    cases,
    ...(compared && { compared: cases[input.cases.indexOf(compared)] ?? compared }),
    ...(hasParts(answer) && {
      answer: {
        ...(answer.outcome?.length && { outcome: renameParts(answer.outcome) }),
        result: renameParts(answer.result),
        cause: renameParts(answer.cause ?? []),
        ...(answer.notes && { notes: renameParts(answer.notes) }),
      },
    }),
    ...(figures && {
      figures: Object.fromEntries(
        Object.entries(figures).map(([claim, names]) => [claim, names.map(toKey)]),
      ),
    }),
    lead: {
      ...lead,
      ...(lead?.metrics && { metrics: lead.metrics.map(toKey) }),
      ...(main && { cases: contrast === undefined ? [main] : [main, contrast] }),
      ...(renamed.size + ownLabels.length > 0 && {
        labels: { ...labels, ...Object.fromEntries(ownLabels) },
      }),
    },
  });
}
