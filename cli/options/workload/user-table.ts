import { formatTableLines } from "../../../scenarios/inputs/tables/table-text.ts";
import { applyTableOverrides } from "../../../scenarios/inputs/workload/table-overrides.ts";
import { parseWorkloadFlags } from "../../../scenarios/inputs/workload/workload-flag-parser.ts";
import type { RunFile } from "../../formats/run-types.ts";
import { withUsageErrors } from "../../process/usage-error.ts";

/**
 * Describes the table from `--table` after applying the table flags in `load`. Returns no lines if
 * there is no table file.
 */
export const describeUserTable = (run: Pick<RunFile, "table" | "load">): readonly string[] =>
  run.table === undefined ? [] : formatTableLines(resolveUserTable(run)!);

/** Returns the table of `--table` with the other flags applied. */
export const resolveUserTable = ({ table, load = {} }: Pick<RunFile, "table" | "load">) =>
  table &&
  applyTableOverrides(table.described, withUsageErrors(() => parseWorkloadFlags(load)).table);
