import type { ConsistencyGuarantee, Driver } from "../../../client/driver.ts";
import type { RetryPolicy } from "../../../client/retry-policy.ts";
import type { EffectiveSetting } from "../../../kernel/system.ts";
import { seconds } from "../../../kernel/time.ts";
import { findSettingValue } from "../../../parts/settings/setting.ts";
import { readLevels, writeLevels } from "../levels.ts";

const markAsWeaker = (levels: readonly string[]): Readonly<Record<string, ConsistencyGuarantee>> =>
  Object.fromEntries(levels.map((level) => [level, "weaker"]));

/**
 * Describes Cassandra's consistency guarantees and retryable errors to clients. Plain reads and
 * writes are not linearizable at any level, even ALL. Conditional writes are linearizable with
 * respect to serial reads whose quorums overlap theirs.
 */
export function cassandraDriver(settings: readonly EffectiveSetting[]): Driver {
  const getSetting = (name: string) => findSettingValue(settings, name);
  const isSingleDataCenter = getSetting("zoneMapping") !== "data-centers";
  const usesGlobalQuorum = isSingleDataCenter || getSetting("serialConsistency") === "SERIAL";
  const reads: Readonly<Record<string, ConsistencyGuarantee>> = {
    ...markAsWeaker(readLevels),
    SERIAL: usesGlobalQuorum ? "linearizable" : "weaker",
    LOCAL_SERIAL: isSingleDataCenter ? "linearizable" : "weaker",
  };
  return {
    // An update increments a counter column, which lightweight transactions do not support.
    unconditionalWrites: ["update"],
    defaultReads: "eventual",
    reads: {
      strong: reads[String(getSetting("strongReadLevel"))] ?? "weaker",
      eventual: "weaker",
      ...reads,
    },
    writes: markAsWeaker(writeLevels),
    reportsOutcomes: true,
    retries: createRetryPolicy(getSetting("defaultIdempotence") === "on"),
  };
}

const policySource = "Java driver 4, DefaultRetryPolicy";

/**
 * The Java driver's default policy retries on the next node after an Unavailable error, and after
 * a closed connection if the statement is idempotent. It rethrows timeouts.
 */
const createRetryPolicy = (isIdempotent: boolean): RetryPolicy => ({
  retried: {
    "time-out": "transient",
    "connection-reset": "transient",
    unavailable: "transient",
    "no-host-available": "transient",
    "read-timeout": "transient",
    "write-timeout": "transient",
  },
  // Without idempotence, any `client.retryOnUnknownOutcome` other than the default describes the application.
  ...(isIdempotent && { rethrown: ["time-out", "read-timeout", "write-timeout"] }),
  identifiesRetries: true,
  defaults: {
    timeout: { default: seconds(2), source: "Java driver 4, basic.request.timeout" },
    attempts: { default: 2, source: `${policySource}: at most one retry` },
    retryBaseDelay: { default: seconds(0), source: `${policySource}: no backoff` },
    retryOnUnknownOutcome: {
      default: isIdempotent ? "idempotent" : "none",
      source: "Java driver 4, idempotence: only statements marked idempotent (defaultIdempotence)",
    },
  },
});
