/** Converts a column of a comparison to a case of a study. */

import type { ComparedSystem } from "../../properties/comparison-result.ts";
import { getCheckLabel } from "../../properties/lead.ts";
import type { CaseResult } from "../../properties/result.ts";
import { sampleCase } from "../../properties/study/sample.ts";
import type { CaseSample } from "../../properties/study/study-types.ts";

export function sampleColumn(column: ComparedSystem, result: CaseResult): CaseSample {
  const { keyMetrics = [], ...sample } = sampleCase(result);
  const findings = [...(sample.findings ?? [])];
  // A comparison also checks properties that the system does not guarantee.
  for (const { aspect: topic = "other", ...check } of column.checks) {
    if (check.verdict !== "broken" || findings.some((each) => each.topic === topic)) continue;
    const tone = topic === "loss" || topic === "consistency" ? "bad" : "degraded";
    findings.push({ name: `"${getCheckLabel(check)}" violated`, topic, tone });
  }
  if (column.linearizable.verdict === "broken")
    findings.push({ name: "history not linearizable", topic: "other", tone: "degraded" });
  const tones = [sample.tone, ...findings.map(({ tone }) => tone)];
  return {
    ...sample,
    tone: tones.includes("bad") ? "bad" : (tones.find((tone) => tone !== "good") ?? "good"),
    findings,
    keyMetrics: [...new Set([...keyMetrics, "longestOutage", "availability"])],
    metrics: Object.fromEntries(
      Object.entries(sample.metrics).filter(
        ([name, { isLowerBound }]) =>
          keyMetrics.includes(name) || (isLowerBound && name in column.figures),
      ),
    ),
  };
}
