import type { ConsistencyGuarantee, Driver } from "../../client/driver.ts";
import type { SettingInForce } from "../../kernel/system.ts";
import { readLevels, writeLevels } from "./levels.ts";

const markAsWeaker = (levels: readonly string[]): Readonly<Record<string, ConsistencyGuarantee>> =>
  Object.fromEntries(levels.map((level) => [level, "weaker"]));

/**
 * Describes Cassandra's consistency guarantees and retryable errors to clients. Plain reads and
 * writes are not linearizable at any level, even ALL. Conditional writes are linearizable with
 * respect to serial reads whose quorums overlap theirs.
 */
export function cassandraDriver(settings: readonly SettingInForce[]): Driver {
  const getSetting = (name: string) => settings.find((each) => each.name === name)?.value;
  const isSingleDataCenter = getSetting("zonesAre") !== "data-centres";
  const usesGlobalQuorum = isSingleDataCenter || getSetting("serialWrites") === "SERIAL";
  const reads: Readonly<Record<string, ConsistencyGuarantee>> = {
    ...markAsWeaker(readLevels),
    SERIAL: usesGlobalQuorum ? "linearizable" : "weaker",
    LOCAL_SERIAL: isSingleDataCenter ? "linearizable" : "weaker",
  };
  return {
    reads: {
      strong: reads[String(getSetting("strongReads"))] ?? "weaker",
      eventual: "weaker",
      ...reads,
    },
    writes: markAsWeaker(writeLevels),
    retries: {
      retried: {
        "time-out": "transient",
        unavailable: "transient",
        "no-host-available": "transient",
        "read-timeout": "transient",
        "write-timeout": "transient",
      },
    },
  };
}
