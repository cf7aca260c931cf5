/**
 * Measures write outages on a real replica set and in the simulator, and prints the table in
 * docs/validation.md. Usage: node --import tsx scripts/measure-mongodb.ts [ROUNDS]
 */

import { runOnRealSet } from "../scenarios/validation/mongodb/real-faults.test-helper.ts";
import { withReplicaSet } from "../scenarios/validation/mongodb/real-replica-set.test-helper.ts";
import {
  experiments,
  simulateExperiment,
} from "../scenarios/validation/mongodb/simulated-faults.test-helper.ts";

const rounds = Number(process.argv[2] ?? 3);
if (!Number.isInteger(rounds) || rounds < 1) {
  console.error(`invalid number of rounds "${process.argv[2]}": expected a whole number such as 3`);
  process.exit(254);
}
const seeds = 21;
const tolerance = 0.25;

const real = experiments.map((): number[] => []);
await withReplicaSet(async (set) => {
  console.log(`MongoDB ${set.version}, ${rounds} rounds; ${seeds} seeds\n`);
  for (let round = 0; round < rounds; round += 1) {
    for (const [index, experiment] of experiments.entries()) {
      const { outage } = await runOnRealSet(set, experiment);
      real[index]!.push(outage);
      console.error(`${experiment.name}: ${outage.toFixed(2)} s`);
    }
  }
});

console.log("| Fault | Real (s) | Simulated median (s) | Simulated range (s) | Within 25% |");
console.log("| --- | --- | --- | --- | --- |");
const formatRange = (values: readonly number[]): string =>
  `${Math.min(...values).toFixed(2)} to ${Math.max(...values).toFixed(2)}`;
for (const [index, experiment] of experiments.entries()) {
  const measured = real[index]!;
  const simulated = Array.from(
    { length: seeds },
    (_, seed) => simulateExperiment(experiment, seed + 1).outcome.outage,
  ).sort((one, other) => one - other);
  const median = simulated[(seeds - 1) / 2]!;
  const isWithin =
    median >= (1 - tolerance) * Math.min(...measured) &&
    median <= (1 + tolerance) * Math.max(...measured);
  if (!isWithin) process.exitCode = 1;
  const cells = [formatRange(measured), median.toFixed(2), formatRange(simulated)];
  console.log(`| ${experiment.name} | ${cells.join(" | ")} | ${isWithin ? "yes" : "no"} |`);
}
