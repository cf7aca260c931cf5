import type { FailReason, RejectReason } from "../parts/requests/operation.ts";
import type { ClientSettings } from "./settings.ts";

/** Selects the backoff to use before the next attempt. */
export type ErrorClass = "transient" | "throttling";

export type ErrorName = RejectReason | FailReason | "time-out";

/** How a system's clients handle its errors. Plain data. */
export interface RetryPolicy {
  /** The errors that are retried. Any other error is returned to the caller immediately. */
  readonly retried: Readonly<Partial<Record<ErrorName, ErrorClass>>>;
  /**
   * Errors in `retried` that the driver does not retry even for an idempotent request. Only an
   * application that retries everything (`client.retryOnUnknownOutcome=all`) does.
   */
  readonly rethrown?: readonly ErrorName[];
  /**
   * Overrides of the default backoff, attempt and quota settings. A scenario may override them
   * again.
   */
  readonly settings?: Partial<ClientSettings>;
  /** The defaults of the system's own driver. If omitted, clients have the AWS SDKs' defaults. */
  readonly defaults?: DriverDefaults;
  /** A retry carries the ID of its first attempt, so that the system can recognize it. */
  readonly identifiesRetries?: true;
  /** The system supports batches, whose responses may leave some requests unprocessed. */
  readonly batches?: true;
  /**
   * A transaction was canceled by a conflict if it fails with this error and its cancellation
   * reasons include this reason.
   */
  readonly cancelled?: { readonly error: ErrorName; readonly reason: string };
  /** If omitted, the `client.sdk` setting does not exist. */
  readonly sdks?: SdkPresets;
}

export type SourcedDefaults<Name extends keyof ClientSettings> = {
  readonly [Each in Name]: {
    readonly default: NonNullable<ClientSettings[Each]>;
    readonly source: string;
  };
};

/**
 * A driver's default values, each with its source. Unless listed, there is no retry quota, no
 * jitter and no connection limit.
 */
export type DriverDefaults = SourcedDefaults<
  "timeout" | "attempts" | "retryBaseDelay" | "retryOnUnknownOutcome"
> &
  Partial<SourcedDefaults<keyof ClientSettings>>;

/** Published SDKs with different retry behavior. */
export interface SdkPresets {
  /** The default SDK, which must be a key of `figures`. */
  readonly usual: string;
  /** Each SDK's overrides of the default settings. */
  readonly figures: Readonly<Record<string, Partial<ClientSettings>>>;
  /** The product and versions that each key of `figures` stands for. */
  readonly versions?: Readonly<Record<string, string>>;
  /** The description of the `client.sdk` setting. */
  readonly meaning: string;
  /** Where the SDKs' values are documented. */
  readonly source: string;
}

/** The default policy, which retries timeouts and temporary unavailability. */
export const plainRetries: RetryPolicy = {
  retried: {
    "time-out": "transient",
    "no-leader": "transient",
    "leader-changed": "transient",
    "no-answer": "transient",
    throttled: "throttling",
  },
};
