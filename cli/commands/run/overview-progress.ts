/** The progress of several scenarios, which any thread can report and the main thread shows. */

/**
 * For each scenario, the index of its current case and the percentage of that case's workload that
 * is done.
 */
export type ScenarioPositions = readonly Int32Array[];

export const createPositions = (count: number): ScenarioPositions =>
  Array.from({ length: count }, () => new Int32Array(new SharedArrayBuffer(8)));

export function reportPosition(
  position: Int32Array,
  caseIndex: number,
  workloadDone: number,
): void {
  position.set([caseIndex, Math.floor(100 * workloadDone)]);
}

/** For example, "cp-vs-ap: case 7 of 15, 40 %". The cases are counted across all scenarios. */
export function formatPosition(
  scenarios: readonly { readonly name: string; readonly caseCount: number }[],
  positions: ScenarioPositions,
  index: number,
): string {
  const countCases = (end: number): number =>
    scenarios.slice(0, end).reduce((sum, { caseCount }) => sum + caseCount, 0);
  const [caseIndex = 0, percent = 0] = positions[index]!;
  const number = countCases(index) + caseIndex + 1;
  return `${scenarios[index]!.name}: case ${number} of ${countCases(scenarios.length)}, ${percent} %`;
}
