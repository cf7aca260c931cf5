/** Up to 0.10.0, the metrics of the Region "us-east-1" had the prefix "us_east_1". */

import type { CaseFacts } from "../../properties/results/case-facts.ts";
import { toRegionId } from "../../properties/results/display-names.ts";
import { toStandardMetric } from "../../properties/results/metric-aliases.ts";
import {
  isReplicaMetric,
  isTenantMetric,
} from "../../properties/results/metric-records/metric-prefixes.ts";
import { isWrittenBefore, type Versioned } from "./releases.ts";

export const hasRegionIds = (file: Versioned): boolean => isWrittenBefore(file, "0.11.0");

/** Returns its argument itself if that has nothing to convert. */
type Migration = <Value extends object | string>(value: Value) => Value;

/** Stored data does not always list its Regions, but those of AWS are recognizable. */
const awsRegionId = /^[a-z]{2}(_[a-z]+)+_\d+$/;

/**
 * Converts the names of metrics wherever they are: in keys, in the names of limits and in commands.
 *
 * @param regions the real names of the Regions, as far as they are known
 * @param ownNames the names that the user chose, which may have underscores
 */
function createMigration(regions: Iterable<string>, ownNames: ReadonlySet<string>): Migration {
  const realNames = new Map([...regions].map((region) => [toRegionId(region), region]));
  const rename = (id: string, storedMetric: string): string => {
    const metric = toStandardMetric(storedMetric);
    const region = realNames.get(id);
    if (region !== undefined && isReplicaMetric(metric)) return region;
    if (ownNames.has(id) || !(isReplicaMetric(metric) || isTenantMetric(metric))) return id;
    return region ?? (awsRegionId.test(id) ? id.replaceAll("_", "-") : id);
  };
  return (value) => {
    const json = JSON.stringify(value);
    const renamed = json.replace(/(?<=\\[nt]|[^\w\\-])[a-z][a-z\d]*_\w*(?=\.(\w+))/gi, rename);
    return renamed === json ? value : JSON.parse(renamed);
  };
}

/** For the results of these cases. */
export function createResultMigration(
  cases: Iterable<{ readonly facts?: CaseFacts | undefined }>,
): Migration {
  const [regions, tenants] = [new Set<string>(), new Set<string>()];
  for (const { facts } of cases) {
    for (const { kind, name } of facts?.lags ?? [])
      if (kind === "region" && name) regions.add(name);
    for (const name of facts?.tenants ?? []) tenants.add(name);
  }
  return createMigration(regions, tenants);
}

/** For a scenario file and its edits. A name that also occurs without a metric is the user's own. */
export function createInputMigration(text = "", changes: object = {}): Migration {
  const input = [text.replace(/(^|\s)#.*/g, ""), ...Object.entries(changes).flat()].join("\n");
  const paths = input.match(/[\w-]+(\.[\w-]+)*/g) ?? [];
  const words = paths.filter((path) => !path.includes("."));
  const regions = words.filter((word) => word.includes("-"));
  return createMigration(regions, new Set(words));
}

/** Returns the name that a limit could have up to 0.10.0. */
export const toOldLimitName = (name: string): string =>
  name.replace(/[\w-]+(?=\.[a-z])/g, toRegionId);
