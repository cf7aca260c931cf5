import test from "ava";
import * as fc from "fast-check";
import { everyScenarioHolds } from "./property-tests.ts";

/** Returns the error of an invalid draw, which has the replay line. */
function failWith(variable: string): string {
  const original = fc.readConfigureGlobal();
  fc.resetConfigureGlobal();
  process.env.PROPERTY_SEED = variable;
  try {
    everyScenarioHolds(fc.constant({ systems: "dynamodb", seeds: 2 }) as never);
    return "passed";
  } catch (error) {
    return (error as Error).message;
  } finally {
    delete process.env.PROPERTY_SEED;
    fc.configureGlobal(original);
  }
}

test("PROPERTY_SEED sets the default seed, unless it is empty", (t) => {
  t.regex(failWith("777"), /^replay: .*\{ seed: 777,/m);
  t.regex(failWith("0"), /^replay: .*\{ seed: 0,/m);
  t.regex(failWith(""), /^replay: .*\{ seed: 1,/m);
  t.is(failWith("nightly"), 'invalid PROPERTY_SEED "nightly": expected a number');
});
