/** Formats the results of a sweep as the JSON document of `run --seeds`. */

import { createHash } from "node:crypto";
import { EvidenceTotals, type SearchEvidence } from "../../../properties/outcome/evidence.ts";
import type { Verdict } from "../../../properties/results/verdict.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import { applyVariant } from "../../options/vary.ts";
import { formatReproCommand } from "../sweep/failure-groups.ts";
import type { Summary } from "../sweep/summary.ts";
import type { SweepReport } from "../sweep/sweep-output.ts";
import { formatConditionsPrefix } from "./run-seed.ts";
import { Tally, type TallyRow } from "./tally.ts";

type SharedField = "verdict" | "sentence" | "interrupted" | "failureShare" | "events";

export interface Campaign extends Pick<Summary, SharedField | "outcome" | "points"> {
  readonly scenario: string;
  /** The hash for the first seed. With random faults, each seed has a different hash. */
  readonly configHash: string;
  /** A hash of the fingerprints of all seeds, in order. */
  readonly fingerprint: string;
  readonly seeds: SeedRange & { readonly count: number };
  readonly failures: { readonly broken: number; readonly unknown: number };
  /** Up to 100 failures, in the order of their seeds. Broken runs displace unknown ones. */
  readonly failing: readonly Failure[];
  /** The verdict counts of each check in each case. */
  readonly rows: readonly TallyRow[];
  readonly evidence: SearchEvidence;
}

interface Failure {
  readonly seed: number;
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly replay: string;
}

const maxFailures = 100;

export function summarizeCampaign({ plan, lines, summary, study }: SweepReport): Campaign {
  const { verdict, sentence, interrupted, broken, unknown, failureShare, events } = summary;
  const tally = new Tally();
  const fingerprints = createHash("sha256");
  for (const { seed, fingerprint, campaign } of lines) {
    tally.add(campaign!);
    fingerprints.update(`${seed} ${fingerprint}\n`);
  }
  const { first } = plan.seeds;
  const last = lines.at(-1)?.seed ?? first - 1;
  const select = (wanted: Verdict) => lines.filter((line) => line.verdict === wanted);
  const kept = new Set([...select("broken"), ...select("unknown")].slice(0, maxFailures));
  const failing = lines.filter((line) => kept.has(line));
  return {
    scenario: plan.scenarios[0]!,
    configHash: lines[0]?.configHash ?? "",
    fingerprint: fingerprints.digest("hex").slice(0, 16),
    verdict,
    sentence,
    ...(interrupted && { interrupted }),
    seeds: { first, last, count: last - first + 1 },
    failures: { broken, unknown },
    failureShare,
    failing: failing.map((line) => ({
      seed: line.seed,
      verdict: line.verdict,
      sentence:
        formatConditionsPrefix(applyVariant(plan.manner, line.variant)) + line.campaign!.sentence,
      replay: formatReproCommand(line, plan),
    })),
    rows: tally.rows(),
    events,
    evidence: summary.evidence ?? new EvidenceTotals().summarize(),
    ...(study && { outcome: study.outcome, points: study.points }),
  };
}
