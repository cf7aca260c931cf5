import { tableLines } from "../../../scenarios/inputs/tables/table-text.ts";
import { withQuantities } from "../../../scenarios/inputs/workload/table-quantities.ts";
import { readTold } from "../../../scenarios/inputs/workload/told-load.ts";
import type { RunFile } from "../../run-store/run-file.ts";
import { withUsageErrors } from "../../usage-error.ts";

/** The table of a file as the run has it, with what flags say of it; none without a file. */
export const askedTable = ({
  table,
  load = {},
}: Pick<RunFile, "table" | "load">): readonly string[] =>
  table === undefined
    ? []
    : tableLines(withQuantities(table.described, withUsageErrors(() => readTold(load)).table));
