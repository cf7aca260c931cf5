import type { Driver } from "../../client/driver.ts";
import { plainRetries } from "../../client/retry-policy.ts";
import { ms, seconds } from "../../kernel/time.ts";

/**
 * Describes Dynamo to its clients. R is a store-wide setting, so all reads behave the same, and
 * none is linearizable.
 */
export const dynamoDriver: Driver = {
  unconditionalWrites: ["put", "update"],
  defaultReads: "eventual",
  reads: { strong: "weaker", eventual: "weaker" },
  retries: {
    retried: { ...plainRetries.retried, "too-few-replicas": "transient" },
    defaults: {
      timeout: {
        default: seconds(1),
        source: "assumption: about three times the 300 ms latency target in SOSP '07, §2.2",
      },
      attempts: { default: 2, source: "assumption; SOSP '07 does not describe client retries" },
      retryBaseDelay: {
        default: ms(0),
        source: "assumption: another node can serve the retry at once",
      },
      retryOnUnknownOutcome: {
        default: "idempotent",
        source:
          "assumption: a repeated put only adds a version with the same value (SOSP '07, §4.4)",
      },
    },
  },
};
