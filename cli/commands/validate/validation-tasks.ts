import type { CheckedRow } from "../../../scenarios/validation/row.ts";
import {
  checkRows,
  type Estimates,
  groupMeasurements,
  measureGroup,
  type ValidationOptions,
} from "../../../scenarios/validation/validate.ts";
import type { Parallelism } from "../../options/jobs.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import type { TaskRunner } from "../../parallel/task-list.ts";
import type { Io } from "../../terminal/io.ts";

export function createValidationRunner(
  _io: unknown,
  { rows, seed }: ValidationOptions,
): TaskRunner<Estimates> {
  const groups = groupMeasurements(rows);
  return (index) => measureGroup(groups[index]!, seed);
}

/** Each run of a model is one task. */
export async function validate(
  io: Io,
  parallelism: Parallelism,
  input: ValidationOptions,
): Promise<readonly CheckedRow[]> {
  const groups = groupMeasurements(input.rows);
  const run = createValidationRunner(io, input);
  const tasks = { kind: "validation", count: groups.length, input, run, canAbandon: true } as const;
  const results: Estimates[] = [];
  const showNextRow = (): void => {
    const row = groups[results.length]?.[0]?.row;
    io.showProgress?.(row && `${row.table}: ${row.row}`);
  };
  showNextRow();
  for await (const estimates of runTasks(io, parallelism, tasks)) {
    results.push(estimates);
    showNextRow();
  }
  return checkRows(input.rows, groups, results);
}
