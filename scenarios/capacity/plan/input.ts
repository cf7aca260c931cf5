import type { ClientSettings } from "../../../sim/client/settings.ts";
import type { OpenArrivals } from "../../../sim/client/workload/arrivals.ts";
import type { DrawnWorkload, RecordedWorkload } from "../../../sim/client/workload/workload.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import type { DescribedTable } from "../../engine/described-table.ts";
import type { WorkloadOverrides } from "../../engine/overrides/workload-overrides.ts";
import type { Metrics } from "../../inputs/metrics/metrics-file.ts";

export interface Load {
  /** The stated period, and a longer one if that is too short to show the lasting rate. */
  readonly periods: readonly number[];
  /** The lasting rate is the mean over this much of the last period's end. Absent if the load ends. */
  readonly lastingWindow?: number | undefined;
}

export interface PlanInput extends Load {
  /** The table after the flags are applied. */
  readonly table: DescribedTable;
  /** The table before the flags are applied, which is the one that recorded any metrics. */
  readonly definition: Partial<DescribedTable>;
  /** True if only flags give the table's capacity. */
  readonly isResized: boolean;
  readonly overrides: WorkloadOverrides;
  /** For a request log, this supplies only the index keys. */
  readonly workload: DrawnWorkload;
  /** The workloads that run side by side, of which `workload` is the first. */
  readonly tenants: readonly DrawnWorkload[];
  /** The fraction of the reads that go to the planned Region, as rate steps. */
  readonly regionShare: OpenArrivals;
  readonly unmodeled: readonly string[];
  /** False if `overrides` does not show which values of the workload the user chose. */
  readonly hasDefaults: boolean;
  readonly log: RecordedWorkload | undefined;
  readonly metrics: Metrics | undefined;
  readonly isPreset: boolean;
  readonly scale: number;
  /** The period of a generated workload that is planned. */
  readonly length: Duration;
  /** The rates come from a recording, or from the workers of a run. */
  readonly isMeasured: boolean;
  /** The rate that the table has been serving, relative to that of the first step. */
  readonly firstRateFactor: number;
  readonly clients: number;
  readonly config: Config;
  readonly client: ClientSettings;
  readonly changes: Readonly<Record<string, string>>;
  /** The seed's placement of the keys, which also decides the items of a sparse index. */
  readonly keySalt?: string | undefined;
}
