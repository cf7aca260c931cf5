import type { CaseFacts } from "../results/case-facts.ts";
import type { Incident, IncidentKind } from "../results/incident.ts";
import type { Problem } from "./findings.ts";
import { getLossTone } from "./loss.ts";
import type { Violation } from "./violations.ts";

/** Lists the incidents that a finding states, in the order of its wording and then by size. */
export function selectIncidents(
  problem: Problem,
  { incidents = [], writes }: CaseFacts,
): readonly Incident[] {
  const { aspect, failure, tone, check } = problem as Problem & Partial<Pick<Violation, "check">>;
  const select = (test: (each: Incident) => unknown) => incidents.filter(test).sort(bySize);
  const ofKind = (kind: IncidentKind) => select((each) => each.kind === kind);
  if (check !== undefined) return select(({ scope }) => scope.check === check.name);
  if (failure !== undefined)
    return select(({ scope, unserved }) => unserved && (scope.failure ?? "failed") === failure);
  switch (aspect) {
    case "loss":
      return [
        ...writes.losses
          .filter(({ kind }) => getLossTone(kind) === tone)
          .flatMap(({ kind }) => select(({ scope }) => scope.loss === kind)),
        ...ofKind("violation").filter(({ scope }) => scope.check === undefined),
      ];
    case "outage":
      return ofKind("outage").sort((one, other) => rankOutage(one) - rankOutage(other));
    case "availability":
      return ofKind("throttling");
    case "lag":
      return ofKind("lag");
    case "staleness":
      return ofKind("stale-reads").sort(
        (one, other) => Number("source" in one.scope) - Number("source" in other.scope),
      );
    default:
      return [];
  }
}

const rankOutage = ({ scope: { side, access }, outage }: Incident): number =>
  access === "read" ? 4 : side ? 2 : outage!.isOutsidePartition ? 3 : 1;

const getSize = ({ outage, scope, count }: Incident): number =>
  outage?.series ? 0 : outage ? outage.until - outage.from : (scope.lag?.max ?? count);

const bySize = (one: Incident, other: Incident): number => getSize(other) - getSize(one);
