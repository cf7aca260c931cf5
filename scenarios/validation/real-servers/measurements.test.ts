/** Compares the model with the recorded measurements of real servers, and keeps the manual's table true. */

import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import {
  failoverTolerances,
  formatMedian,
  formatRange,
  listDisagreements,
  modelSeeds,
  simulateTrial,
} from "../../../scripts/real-servers/comparison.ts";
import { expandShorthand } from "../../../scripts/real-servers/configurations.ts";
import { readFileCases } from "../../../scripts/real-servers/file-cases.ts";
import {
  failoverPath,
  type Measurement,
  readMeasurements,
} from "../../../scripts/real-servers/measurements.ts";
import type { Summary } from "../../../scripts/real-servers/summary.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

const rows = readMeasurements(failoverPath);

const formatComparison = (real: readonly Summary[], model: readonly Summary[]): string[] => [
  String(real.length),
  formatRange(real, "outageSeconds"),
  formatMedian(model, "outageSeconds"),
  ...["failed", "lost"].map(
    (count) => `${formatRange(real, count)} / ${formatRange(model, count)}`,
  ),
];

async function simulateSeed(row: Measurement, seed: number): Promise<Summary> {
  if ("file" in row)
    return simulateTrial(
      (await readFileCases(JSON.stringify(row.file)))[row.caseIndex]!.scenario,
      seed,
    );
  // Each seed starts the fault in another phase of the heartbeats and of Patroni's 10 s loop.
  const start = 20_000 + Math.round((10_000 * (seed - 0.5)) / modelSeeds.length);
  const scenario = await parseScenario(JSON.stringify(expandShorthand(row, start)));
  // The seed also shifts Patroni's loop, which would undo the even spacing of the phases.
  return simulateTrial(scenario, row.system === "postgres" ? 1 : seed);
}

const simulated = new Map<Measurement, Promise<readonly Summary[]>>();

function simulateRow(row: Measurement): Promise<readonly Summary[]> {
  if (!simulated.has(row))
    simulated.set(row, Promise.all(modelSeeds.map((seed) => simulateSeed(row, seed))));
  return simulated.get(row)!;
}

const formatEntry = (entry: object) =>
  `\`${JSON.stringify(entry).slice(1, -1).replaceAll('"', "").replaceAll(/[:,]/g, "$& ")}\``;

/** Returns the servers and the faults. */
function nameRow(row: Measurement): readonly string[] {
  const { systems, faults } =
    "file" in row ? (row.file as ReturnType<typeof expandShorthand>) : expandShorthand(row);
  const entry = systems["file" in row ? row.caseIndex : 0]!;
  const { system, settings = {} } = typeof entry === "string" ? { system: String(entry) } : entry;
  const servers = system.replace(/^mongodb/, "MongoDB").replace(/^postgres/, "Patroni");
  const shared = "file" in row ? (row.file as { settings?: object }).settings : {};
  const values = Object.entries({ ...shared, ...settings }).map(
    ([name, value]) => `\`${name}\` ${value}`,
  );
  const entries = faults.map(({ at, ...rest }) => (faults.length > 1 ? { at, ...rest } : rest));
  return [[servers, ...values].join(", "), entries.map(formatEntry).join("; ")];
}

for (const row of rows) {
  test(`${nameRow(row).join(", ")}: the model agrees with real servers [slow]`, async (t) => {
    t.true(row.trials.length >= 3);
    const model = await simulateRow(row);
    t.deepEqual(
      listDisagreements(row.trials, model, failoverTolerances),
      [],
      formatComparison(row.trials, model).join(" | "),
    );
  });
}

async function formatRow(row: Measurement): Promise<string> {
  const cells = [...nameRow(row), ...formatComparison(row.trials, await simulateRow(row))];
  return `| ${cells.join(" | ")} |\n`;
}

test("docs/generated/failover.md has the current figures [golden real-servers] [slow]", async (t) => {
  const path = "docs/generated/failover.md";
  const text = readFileSync(path, "utf8");
  const table = /(\| Servers \| Fault \|.*\n\| ---.*\n)(\|.*\n)*/;
  t.regex(text, table);
  const body = (await Promise.all(rows.map(formatRow))).join("");
  const expected = text.replace(table, (_, head) => head + body);
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(path, expected);
  else t.is(text, expected);
});
