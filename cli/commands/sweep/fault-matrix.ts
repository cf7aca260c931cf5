/** `--faults each` and `--faults pairs`: a sweep whose variants are the cells of a fault matrix. */

import type { Command } from "commander";
import { getFileVariation, validateValues } from "../../../scenarios/engine/overrides/variants.ts";
import { planMatrix } from "../../../scenarios/fault-matrix/matrix-plan.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { readCatalogText } from "../../catalog/catalog-files.ts";
import type { SystemFlag } from "../../catalog/system-suffix.ts";
import { parseParallelism } from "../../options/jobs.ts";
import { getLoadOptions } from "../../options/parameter-flag.ts";
import { readVaryFlags, type VaryFlags } from "../../options/vary.ts";
import type { ExitCode } from "../../process/exit-code.ts";
import { rejectAsUsage, UsageError, withRangeErrorsAsUsage } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { runSweep } from "./run-sweep.ts";
import { sweepExitCode } from "./summary.ts";
import { readSweep, type SweepFlags } from "./sweep-request.ts";

type MatrixFlags = Omit<SweepFlags, "shrink"> & SystemFlag & VaryFlags & { readonly seed?: string };

const otherFlags =
  /^(weather|pct|for|duration|length|baseline|workload|scale|guided|coverage|until-plateau|metrics|check|check-determinism|trace-all|report-only|bill|prices|advise|max-throttled|max-cost)$/;

export async function runMatrix(
  io: Io,
  names: readonly string[],
  { faults: depth, ...flags }: MatrixFlags,
  command: Command,
): Promise<ExitCode> {
  const unused = command.options.find(
    (it) => otherFlags.test(it.name()) && it.attributeName() in flags,
  );
  if (unused)
    throw new UsageError(
      `${unused.long} does not apply to a fault matrix, which chooses its own faults and times`,
    );
  if (names.length !== 1)
    throw new UsageError(
      "a fault matrix takes one scenario: list several systems or cases in its file",
    );
  const scenario = await findScenario(io, names[0]!, {
    ...getLoadOptions(flags),
    usesFailureRates: true,
  });
  const { file } = scenario;
  const seed =
    flags.seed ?? (file?.hasSeeds && !scenario.isDemonstration ? undefined : (file?.seed ?? 1));
  const base = readSweep(io, [scenario], {
    ...(seed !== undefined && { seeds: `${seed}..${seed}` }),
    ...flags,
    shrink: false,
  });
  const { manner: options } = base.plan;
  const text = await readCatalogText(io, scenario.name);
  const own = text
    ? { name: scenario.name, text, tables: options.fileTables ?? [] }
    : file?.content;
  if (own === undefined)
    throw new UsageError(
      `${scenario.name} is written in code, but a fault matrix needs a YAML or JSON scenario, such as one with the line systems: [dynamodb]`,
    );
  const { changes, load, table } = options;
  const content = { ...own, tables: [...own.tables, ...(table ? [table] : [])] };
  if (base.redis && content.tables.length > 0)
    throw new UsageError(
      "remote workers do not read table files: with --redis, write the table inline",
    );
  const vary = { ...getFileVariation(file, changes), ...readVaryFlags(flags.vary, scenario) };
  withRangeErrorsAsUsage(() => validateValues(vary));
  const faults = depth === "pairs" ? depth : "each";
  const matrix = await planMatrix(content, {
    faults,
    changes,
    vary,
    system: flags.system,
    isBuiltIn: Boolean(text),
    flags: { load, table, quotas: changes },
  }).catch(rejectAsUsage);
  // The question of a demonstration is about its own faults, which the matrix replaces.
  const question = file && !text && !scenario.isDemonstration ? scenario.question : undefined;
  const request = {
    ...base,
    parallelism: parseParallelism(flags.jobs),
    plan: { ...base.plan, matrix: { ...matrix, ...(question && { question }) } },
    inputs: { tables: content.tables },
  };
  return sweepExitCode(await runSweep(io, request));
}
