import type { Driver } from "../../../client/driver.ts";
import type { EffectiveSetting } from "../../../kernel/system.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import { findSettingValue } from "../../../parts/settings/setting.ts";
import { writeConcerns } from "../concerns.ts";

/**
 * Describes MongoDB's read and write concerns to clients. The guarantees of a strong read, and of a
 * write with no explicit concern, depend on the settings.
 */
export function mongodbDriver(settings: readonly EffectiveSetting[]): Driver {
  const getSetting = (name: string) => findSettingValue(settings, name);
  const preference = getSetting("readPreference")!;
  const primaryLevels = ["strong", "eventual"].filter(
    (level) => getSetting(`${level}ReadLevel`) === "linearizable",
  );
  return {
    defaultReads: "eventual",
    reads: {
      strong: getSetting("strongReadLevel") === "linearizable" ? "linearizable" : "weaker",
      eventual: "weaker",
      local: "weaker",
      available: "weaker",
      majority: "weaker",
      snapshot: "weaker",
      linearizable: "linearizable",
    },
    writes: {
      ...Object.fromEntries(writeConcerns.map((concern) => [concern, "weaker" as const])),
      majority: "linearizable",
    },
    // The routers of a sharded cluster do not support interactive transactions.
    ...(getSetting("shards") === "0" ? { isolation: { snapshot: "weaker" } as const } : {}),
    // Only the choice among several members depends on the reads that a client has canceled.
    ...(preference !== "primary" && { reportsOutcomes: true }),
    readPreference: {
      setting: "readPreference",
      ...(preference !== "primary" && { value: preference }),
      primaryLevels: [...primaryLevels, "linearizable"],
    },
    retries: {
      // The driver role performs MongoDB's own retries. These settings describe the application.
      defaults: {
        timeout: {
          default: seconds(75),
          source:
            "assumption: a real application has no time limit by default, but a simulated client needs one; longer than a request can wait for a silent member (70 s with a pending connection)",
        },
        attempts: {
          default: 1,
          source: "the application does not retry; the driver does, see retryWrites and retryReads",
        },
        retryBaseDelay: { default: ms(5), source: "assumption" },
        retryOnUnknownOutcome: {
          default: "none",
          source: "a write that the application repeats is a new write, which may be applied twice",
        },
      },
      retried: {
        "network-error": "transient",
        "time-out": "transient",
        "no-primary": "transient",
        "primary-stepped-down": "transient",
        // Retry only a single-request transaction. An interactive transaction must start over and
        // read again.
        "write-conflict": "transient",
      },
    },
  };
}
