import type { ConsistencyGuarantee, Driver } from "../../client/driver.ts";
import type { EffectiveSetting } from "../../kernel/system.ts";
import { ms, seconds } from "../../kernel/time.ts";
import { findSettingValue } from "../../parts/settings/setting.ts";
import { type Engine, isolationLevels } from "./isolation.ts";

const poolSource = "assumption: a connection pool tries again while no primary accepts connections";

/**
 * Describes the database to clients: its isolation levels, and its commit levels as write
 * consistency levels. Their guarantees depend on the settings. Without a synchronous standby, no
 * commit is safe from a failover.
 */
export function relationalDriver(settings: readonly EffectiveSetting[]): Driver {
  const getSetting = (name: string) => findSettingValue(settings, name);
  // True if these settings guarantee that a synchronous commit survives a failover.
  const isSafe =
    getSetting("synchronousStandbys") !== "0" &&
    getSetting("fencing") === "on" &&
    getSetting("synchronousMode") === "on" &&
    // MySQL stops waiting for standbys after a timeout, and PostgreSQL stops if the client cancels.
    getSetting("engine") === "postgresql" &&
    getSetting("queryTimeout") === "0s";
  const bestGuarantee: ConsistencyGuarantee = isSafe ? "linearizable" : "weaker";
  const waitsForStandbys = ["on", "remote_apply"].includes(getSetting("synchronousCommit") ?? "");
  const onPrimary = waitsForStandbys ? bestGuarantee : "weaker";
  const readsStandbys = getSetting("standbyReads") === "on";
  return {
    defaultReads: "eventual",
    reads: { strong: onPrimary, eventual: readsStandbys ? "weaker" : onPrimary },
    writes: {
      off: "weaker",
      local: "weaker",
      remote_write: "weaker",
      on: bestGuarantee,
      remote_apply: bestGuarantee,
    },
    isolation: Object.fromEntries(
      Object.keys(isolationLevels[getSetting("engine") as Engine]).map((name) => [
        name,
        name === "serializable" ? bestGuarantee : "weaker",
      ]),
    ),
    locksReads: true,
    readPreference: {
      setting: "standbyReads",
      ...(readsStandbys && { value: "on" }),
      primaryLevels: ["strong"],
    },
    retries: {
      retried: {
        "time-out": "transient",
        "no-primary": "transient",
        "primary-demoted": "transient",
      },
      defaults: {
        timeout: {
          default: seconds(5),
          source: "assumption: set by the application; libpq and JDBC wait indefinitely by default",
        },
        attempts: { default: 3, source: poolSource },
        retryBaseDelay: { default: ms(50), source: poolSource },
        retryOnUnknownOutcome: {
          default: "none",
          source: "libpq and JDBC report a lost connection and never resend a statement",
        },
      },
    },
  };
}
