import * as fc from "fast-check";

/** Returns the shrunk value for which the predicate is false, and throws if there is none. */
export async function findCounterexample<Value>(
  arbitrary: fc.Arbitrary<Value>,
  predicate: (value: Value) => boolean,
  parameters: Pick<fc.Parameters, "seed" | "numRuns">,
): Promise<Value> {
  const found: Value[] = [];
  const collect: fc.Plugin<[Value]> = () => ({
    onAllRunsComplete: ({ counterexample }) => void found.push(...(counterexample ?? [])),
  });
  // The default plugin would throw for the failure.
  await fc.assert(fc.property(arbitrary, predicate), {
    ...parameters,
    noDefaultPlugins: true,
    plugins: [collect],
  });
  if (found.length === 0) throw new Error("the predicate holds for every draw");
  return found[0]!;
}
