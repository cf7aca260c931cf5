/** The client settings, each with its meaning, unit, default and source. */

import { type Duration, ms, seconds } from "../kernel/time.ts";
import { choice, count, duration, onOff, type Values } from "../parts/settings/setting.ts";

const jitters = ["full", "half", "none"] as const;

export const clientSettings = {
  timeout: duration({
    default: seconds(1),
    meaning: "How long a client waits for the response to one attempt.",
    source:
      "set by client.sdk, or assumed for a system without SDKs: Java has 30 s, botocore has 60 s and JavaScript has none (modeled as 15 min, about the 924.6 s of tcp_retries2 in Linux's ip-sysctl documentation)",
  }),
  maxConnections: count({
    default: 0,
    meaning:
      "Maximum concurrent requests per client, each using one connection. Additional requests queue in the client, except batches. 0 means unlimited.",
    source:
      "set by client.sdk: JavaScript (maxSockets) and Java (maxConnections) allow 50, and botocore opens more as needed",
  }),
  retries: onOff({
    default: true,
    meaning: "Whether an attempt that fails or times out is retried.",
    source: "AWS SDKs and tools reference, retry behavior",
  }),
  attempts: count({
    default: 4,
    meaning: "Maximum number of attempts per request.",
    source: "AWS SDKs, 2026 retry behavior: 4 for DynamoDB",
  }),
  retryBaseDelay: duration({
    default: ms(25),
    meaning: "Maximum backoff before the first retry. It doubles with each retry.",
    source: "AWS SDKs, 2026 retry behavior: 25 ms for DynamoDB's transient errors",
  }),
  throttlingBaseDelay: duration({
    default: seconds(1),
    meaning:
      "Maximum backoff before the first retry after a throttling error. It doubles with each retry.",
    source: "AWS SDKs, 2026 retry behavior: 1,000 ms",
  }),
  retryJitter: choice({
    default: "full",
    words: jitters,
    meaning:
      "How much of a backoff is randomized: all of it (full), its second half (half), or none.",
    source: "AWS SDKs, 2026 retry behavior: full",
  }),
  throttlingJitter: choice({
    default: "full",
    words: jitters,
    meaning: "How much of a backoff after a throttling error is randomized: full, half or none.",
    source: "AWS SDKs, 2026 retry behavior: full",
  }),
  maxBackoff: duration({
    default: seconds(20),
    meaning: "Upper limit for any backoff.",
    source: "AWS SDKs, 2026 retry behavior: 20 s",
  }),
  retryQuota: count({
    default: 500,
    meaning:
      "Size of a client's retry quota, in tokens. When it is exhausted, requests fail without a retry.",
    source: "AWS SDKs, 2026 retry behavior: 500 per client",
  }),
  transientRetryCost: count({
    default: 14,
    meaning:
      "Retry quota tokens spent on retrying a transient error. They are refunded if the retry succeeds.",
    source: "AWS SDKs, 2026 retry behavior: 14",
  }),
  throttlingRetryCost: count({
    default: 5,
    meaning:
      "Retry quota tokens spent on retrying a throttling error. They are refunded if the retry succeeds.",
    source: "AWS SDKs, 2026 retry behavior: 5",
  }),
} as const;

/** Settings for systems that offer a choice of SDK. */
export const modeSettings = {
  connectionTimeout: duration({
    default: ms(0),
    meaning:
      "How long an attempt that finds no idle connection waits for a new one to open. It then fails without having been sent. 0 leaves only client.timeout.",
    source:
      "set by client.sdk: Java has 2 s, botocore has 60 s and JavaScript has none (modeled as the 131 s of tcp_syn_retries in Linux's ip-sysctl documentation)",
  }),
  connectionAcquisitionTimeout: duration({
    default: ms(0),
    meaning:
      "How long an attempt waits for one of client.maxConnections to become free. It then fails without having been sent, and is retried. 0 means no limit.",
    source:
      "set by client.sdk: Java has 10 s, after which its synchronous client (Apache 5) retries. Its asynchronous client (Netty) does not.",
  }),
  adaptiveRetryMode: onOff({
    default: false,
    meaning:
      "Enables adaptive retry mode: after being throttled, a client limits all requests, including first attempts, to the rate at which it was recently served. Batches are not limited.",
    source: "AWS SDKs and tools reference, retry behavior; DefaultRateLimiter of @smithy/core",
  }),
} as const;

/**
 * Settings for the application's retries of unprocessed batch items, which the SDK does not retry.
 */
export const batchSettings = {
  batchAttempts: count({
    default: 5,
    meaning:
      "Maximum number of times that an application sends a batch's items, including the first. The SDKs do not retry unprocessed items.",
    source: "AWS code examples for BatchGetItem: five attempts, doubling the delay each time",
  }),
} as const;

/** Settings for the application's retries of transactions that were canceled by a conflict. */
export const transactionSettings = {
  transactionAttempts: count({
    default: 1,
    meaning:
      "Maximum number of times that an application sends a transaction that is canceled by a conflict, including the first. The SDKs do not retry it.",
    source: "developer guide, transactions: the application must retry a canceled transaction",
  }),
} as const;

/** Settings for drivers that distinguish an unknown outcome from a definite failure. */
export const unknownOutcomeSettings = {
  retryOnUnknownOutcome: choice({
    default: "all",
    words: ["none", "reads", "idempotent", "all"],
    meaning:
      "Which requests are retried after an attempt with an unknown outcome, such as a timeout: none, reads, also unconditional puts and deletes (idempotent), or all.",
    source: "set by each driver",
  }),
} as const;

export type ClientSettings = Values<typeof clientSettings> & {
  /** Absent if the driver retries every request alike, as the AWS SDKs do. */
  readonly retryOnUnknownOutcome?: Values<typeof unknownOutcomeSettings>["retryOnUnknownOutcome"];
  /** Absent if the system has no batches. */
  readonly batchAttempts?: number;
  /** Absent if the system never cancels a transaction because of a conflict. */
  readonly transactionAttempts?: number;
  /** Absent if the system offers no choice of SDK. */
  readonly adaptiveRetryMode?: boolean;
  /** Absent if the system offers no choice of SDK. */
  readonly connectionTimeout?: Duration;
  /** Absent if the system offers no choice of SDK. */
  readonly connectionAcquisitionTimeout?: Duration;
  /** The SDK whose retry settings are used. Absent if the system offers no choice of SDK. */
  readonly sdk?: string;
};
