/** Words how an incident relates to the faults. Only a rerun justifies more than "during". */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import type { Harm, Incident } from "../results/incident.ts";
import type { FaultBand } from "../results/run-result.ts";
import { lossWordings } from "./fact-text.ts";

export const staleNouns = {
  get: "read",
  index: "index read",
  table: "range read",
  transaction: "read transaction",
};

/** Adds the time, and then the target, if another fault would have the same name. */
function nameFault(index: number, faults: readonly FaultBand[]): string {
  const { label, from, about } = faults[index]!;
  const others = faults.filter((each, at) => at !== index && each.label === label);
  if (others.length === 0) return `the ${label}`;
  return `the ${label}${others.some((each) => each.from === from) ? ` of ${about}` : ""} at ${lengthText(from)}`;
}

const maxNames = 3;

export function describeFaults({ kind, cause }: Incident, faults: readonly FaultBand[]) {
  const { test, fault, otherFaults = [], isAlsoOutsideFaults } = cause;
  if (fault === undefined) return undefined;
  // A fault can destroy an earlier write.
  const early =
    isAlsoOutsideFaults && kind !== "loss" ? ", but some of this preceded any fault" : "";
  if (test) return test.faults.map((index) => faults[index]!.summary).join(", and ") + early;
  const names = [fault, ...otherFaults].map((index) => nameFault(index, faults));
  return `during ${names.length > maxNames ? countOf(names.length, "fault") : joinWithAnd(names)}${early}`;
}

/** For example, "without the network partition: no writes lost". */
export function describeCauseTest(incident: Incident, faults: readonly FaultBand[]) {
  const { test } = incident.cause;
  if (test === undefined) return undefined;
  const names = test.faults.map((index) => nameFault(index, faults));
  const results = test.without.map((harm) => describeHarm(incident, harm));
  if (test.relation === "none") return `even without faults: ${results[0]}`;
  const { relation, alone = [] } = test;
  const describeAlone = (harm: Harm, name: string): string =>
    `with only ${name}: ${describeHarm(incident, harm)}`;
  if (relation === "redundant")
    return [
      ...alone.map((harm, at) => describeAlone(harm, names[at]!)),
      `without ${alone.length > 0 ? "them" : joinWithAnd(names)}: ${results[0]}`,
    ].join("; ");
  const subject = `the ${incident.kind.replace("-", " ")}`;
  // A lower bound does not show that the harm was smaller without a fault.
  const isSmaller = !test.without.some((harm) => harm.isLowerBound);
  return [
    relation === "joint" &&
      isSmaller &&
      `${countOf(names.length, "fault")} caused ${subject} together`,
    ...alone.map((harm) =>
      isSmaller && harm.size === 0 && !harm.isElsewhere
        ? `${joinWithAnd(names)} caused ${subject} only together with other faults`
        : describeAlone(harm, joinWithAnd(names)),
    ),
    ...names.map((name, at) => `without ${name}: ${results[at]}`),
  ]
    .filter(Boolean)
    .join("; ");
}

function describeHarm({ kind, scope }: Incident, harm: Harm): string {
  const { size, isElsewhere, isLowerBound, isTotal } = harm;
  const bound = isLowerBound ? "at least " : "";
  const count = (noun: string): string => (size > 0 ? bound + countOf(size, noun) : `no ${noun}s`);
  const length = bound + lengthText(size);
  const outage = isTotal ? `outages of ${length} in total` : `an outage of ${length}`;
  const [lost, fate] = lossWordings[scope.loss ?? "missing"];
  const texts = {
    loss: `${count(lost)} ${fate}`,
    violation: size > 0 ? "the same violation" : "no such violation",
    outage: size > 0 ? outage : `no ${scope.access} outage${scope.places ? " there" : ""}`,
    throttling: `${count("request")} throttled${size > 0 ? " at least once" : ""}`,
    failures: `${count("request")} ${scope.failure === "failed" ? "left unserved" : scope.failure}`,
    lag: size > 0 ? `a lag of ${bound || "up to "}${lengthText(size)}` : "no long lag",
    "stale-reads": count(`stale ${staleNouns[scope.source ?? "get"]}`),
  };
  return texts[kind] + (isElsewhere ? " at that time" : "");
}
