/** Builds results by hand, for tests of the terminal output. */

import type { CaseResult, RunResult } from "../../../properties/results/run-result.ts";
import { createRunLayout } from "../../../reports/summary/run-layout.ts";
import { emptyCase } from "../../../reports/test/sample/case.ts";
import { sampleNothing } from "../../../reports/test/sample/recording.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { renderLayout } from "../../terminal/layout.ts";
import type { Paint } from "../../terminal/terminal.ts";
import { createPaint } from "../../terminal/terminal.ts";

const io = memoryIo({ directory: "/" });
export const plainPaint = createPaint(io.out, io);

export const createResult = (...cases: readonly Partial<CaseResult>[]): RunResult => ({
  ...sampleNothing().result,
  verdict: "holds",
  cases: cases.map((each) => ({ ...emptyCase, ...each })),
});

export const renderShortResult = (
  result: RunResult,
  options: { paint: Paint; width: number; showsPrice: boolean; omitsTopology?: boolean },
): string => renderLayout(createRunLayout(result, options), options.paint, options.width);
