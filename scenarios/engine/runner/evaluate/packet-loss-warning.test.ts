import test from "ava";
import { parseScenario } from "../../../scenario-file/scenario-file.ts";
import { simulate } from "../../testing/simulate.ts";

const loss = (share: string): string =>
  `faults: [{ at: 100ms, packet-loss: ${share}, for: 500ms }]`;

for (const [system, faults, isExpected] of [
  ["postgres", loss("20%"), true],
  ["postgres", loss("10%"), false],
  ["postgres", loss("100%"), false],
  ["cassandra", loss("20%"), false],
] as const) {
  test(`${system} with ${faults} has ${isExpected ? "a" : "no"} warning about pools`, async (t) => {
    const scenario = await parseScenario(
      `systems: [${system}]\nworkload: { rate: 20/s }\nduration: 1s\n${faults}`,
    );
    const { warnings = [] } = simulate(scenario, { seed: 1 }).cases[0]!;
    t.is(
      warnings.some((text) => text.includes("connection pools")),
      isExpected,
    );
  });
}
