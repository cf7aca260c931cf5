/** Keeps a run that served no request from passing. */

import type { Figure } from "../../../properties/property.ts";

export const servesRequests: Figure = {
  kind: "figure",
  name: "serves-requests",
  label: "serves requests",
  statement: "The system serves at least one request, unless the file expects failures.",
  source: "guard against a run that tests nothing",
  judge(measures, _earlierCases, facts) {
    if ((measures.requestsServed?.value ?? 0) > 0)
      return { verdict: "holds", checked: 1, reason: "requests were served" };
    const [failure] = facts?.requests?.failures ?? [];
    const reason =
      failure === undefined
        ? "the workload sent no request"
        : `no request was served; most often they ${failure.cause === "failed" ? "" : "were "}${failure.cause} (${failure.reason}). If that is intended, expect requestsServed: {max: 0%} under metrics`;
    return { verdict: "unknown", checked: 0, reason };
  },
};
