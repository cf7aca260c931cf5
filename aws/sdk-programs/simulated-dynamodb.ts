import { validateOptions } from "../../sim/parts/settings/options.ts";
import { parseDurationOption } from "../calls/option-values.ts";
import { type SdkConfiguration, sdkConfiguration } from "../clock/sdk.ts";
import { openServedRegion, type ServedRegion } from "../http/served-region.ts";
import { loadTables, type TableSource } from "../table-files/table-files.ts";

export interface SimulatedOptions {
  /** `CreateTable` inputs or paths of template files. The tables exist from the start. */
  readonly tables?: readonly TableSource[];
  /** Defaults to 1. */
  readonly seed?: number;
  /**
   * The replication lag of replicas and indexes, such as "500ms". Defaults to a few milliseconds.
   */
  readonly lag?: string;
  /** Makes all reads strongly consistent, updates indexes synchronously and disables throttling. */
  readonly calm?: boolean;
}

/**
 * Returns a configuration for AWS SDK v3 clients: `new DynamoDBClient(simulatedDynamoDB())`. Under
 * `everySeedPasses`, the client uses the Region of the calling run. Elsewhere it has its own
 * Region, whose clock advances in real time.
 */
export function simulatedDynamoDB(options: SimulatedOptions = {}): SdkConfiguration {
  validateOptions("simulatedDynamoDB", options, {
    tables: true,
    seed: true,
    lag: true,
    calm: true,
  });
  const { seed = 1, lag, calm = false } = options;
  const tables = loadTables(options.tables ?? []);
  const consistency = {
    lag: lag === undefined ? undefined : parseDurationOption("lag", lag),
    calm,
  };
  let region: Promise<ServedRegion> | undefined;
  return sdkConfiguration(async (operation, input) => {
    const now = { startTime: Date.now(), faults: [], delaysResponses: false };
    region ??= openServedRegion({ seed, tables, ...consistency, ...now });
    return (await region).call(operation, input);
  });
}
