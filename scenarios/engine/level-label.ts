/** A database's plain name means its default levels, so a row with other levels must name them. */

import {
  getSettingValues,
  getSystemChecks,
  getSystemDriver,
} from "../../properties/contracts/system-checks.ts";
import { type Workload, withDefaultReads } from "../../sim/client/workload/workload.ts";
import { listReadLevels } from "./runner/prepare/read-levels.ts";
import type { Case, Scenario } from "./scenario.ts";

/** `addLevelToName` for the workloads of a file's case, which can be those of its scenario. */
export function addCaseLevel(
  name: string,
  each: Case,
  scenario: Pick<Scenario, "workload" | "tenants">,
): string {
  const { workload = scenario.workload, tenants = scenario.tenants ?? [] } = each;
  const workloads = tenants.length > 0 ? tenants.map((it) => it.workload) : [workload ?? []].flat();
  return addLevelToName(name, each.system, workloads);
}

/** For example, "dynamodb" becomes "dynamodb:strong". A name that has a level stays as it is. */
export function addLevelToName(
  name: string,
  system: Case["system"],
  given: readonly Workload[],
): string {
  const [, plain, suffix = ""] = /^([\w-]+)( \(.*)?$/.exec(name) ?? [];
  if (!plain?.startsWith(system.name)) return name;
  const driver = getSystemDriver(system);
  const workloads = given.map((each) => withDefaultReads(each, driver));
  const describe = (level = "strong") =>
    JSON.stringify(
      getSystemChecks(system).describeLevels?.(getSettingValues(system), {
        reads: [level],
        writes: [],
      }),
    );
  // A GSI has only eventual reads, so they do not count beside the workload's own level.
  const reads = workloads.flatMap((each) => {
    const levels = listReadLevels(each);
    return "mix" in each ? (levels.find((level) => level === each.reads) ?? levels) : levels;
  });
  const writes = workloads.flatMap((it) => ("mix" in it && it.writeConsistency) || []);
  const isDefault = reads.every((level) => describe(level) === describe(driver.defaultReads));
  const [write, read] = [writes, isDefault ? [] : reads].map((it) => [...new Set(it)].join(" or "));
  if (!write && !read) return name;
  // A level that reads also have, such as QUORUM, would stand for both.
  const level =
    write && !read && reads.length > 0 && write in driver.reads
      ? `${write} writes`
      : [...new Set([write, read])].filter(Boolean).join("+");
  return `${plain}:${level}${suffix}`;
}
