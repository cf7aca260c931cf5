/**
 * The CPU cost of the metadata service's work, which explains the incident. With the defaults:
 *
 * - A membership list has 200 x (1 + 4 indexes) = 1,000 partitions and takes 1,000 x 0.2 ms = 200
 * ms. Before GSIs, 200 partitions took 40 ms.
 * - Four cores produce 4 / 200 ms = 20 lists per second (100 before GSIs).
 * - 120 servers that renew every 10 s need 12 lists per second, which is 60% of capacity (12%
 * before GSIs).
 * - 120 servers that time out and retry every second need 120 lists per second, which is 600% (120%
 * before GSIs).
 */

import type { Duration } from "../../kernel/time.ts";
import type { Config } from "./settings.ts";

export const countPartitionsPerServer = ({
  partitionsPerServer,
  indexesPerTable,
}: Config): number => partitionsPerServer * (1 + indexesPerTable);

/** Returns the CPU time to build one full membership list. */
export const computeListTime = (config: Config): Duration =>
  (countPartitionsPerServer(config) * config.cpuTimePerPartition) as Duration;

/** Returns the CPU time of one push, which is the same whether or not it contains changes. */
export const computePushTime = ({ changesPerPush, cpuTimePerPartition }: Config): Duration =>
  (changesPerPush * cpuTimePerPartition) as Duration;
