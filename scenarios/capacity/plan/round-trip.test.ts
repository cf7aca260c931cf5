import test, { type ExecutionContext } from "ava";
import { runRoundTrip, situationNames } from "./round-trip.test-helper.ts";

function checkRoundTrip(t: ExecutionContext, name: string, seed: number, minutes: number): void {
  const { isThrottled, share, cost } = runRoundTrip(name, seed, minutes);
  const values = `seed ${seed}: ${JSON.stringify({ share, cost })}`;
  t.true(isThrottled ? share.events > 0.03 : share.events === 0, values);
  t.true(Math.abs(share.plan - share.events) <= 0.02, values);
  t.true(Math.abs(cost.plan - cost.events) <= 0.03 * cost.events, values);
}

// Odd seeds export JSON, and even seeds export CSV.
for (const [position, name] of situationNames.entries()) {
  test(`a simulated table's metrics give its throttling and cost: ${name} [slow]`, (t) => {
    t.timeout(120_000);
    checkRoundTrip(t, name, 101 + position, 8);
  });
}
