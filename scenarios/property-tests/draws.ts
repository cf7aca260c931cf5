/**
 * Generates and shrinks values as `fc.assert` does, with the same seeds and paths. That function is
 * asynchronous, and a test in AVA does not await `everyScenarioHolds`.
 */

import * as fc from "fast-check";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";
import type { Arbitrary } from "../../properties/generators/arbitrary.ts";

export interface Draw {
  readonly value: unknown;
  /** The seed of the run, unless the value has its own. */
  readonly seed: number;
  /** Its position among the draws, and then among the candidates of each shrinking step. */
  readonly path: string;
  shrink(): IteratorObject<Draw>;
}

/** Seeds are not shrunk, because a small seed is no simpler than a large one. */
const runSeeds = fc.noShrink(fc.integer({ min: 1, max: 0x7fff_ffff }));

/**
 * Yields the draw at `path`, and then the later draws or the later candidates of its shrinking step.
 *
 * @throws RangeError if there is no draw at `path`
 */
export function* generateDraws(
  scenarios: Arbitrary<unknown>,
  seed: number,
  path: string,
): Generator<Draw, void> {
  const [first = 0, ...steps] = path.split(":").map(Number);
  const property = fc.property(scenarios, runSeeds, () => {});
  let draws: IteratorObject<Draw> = generateUnshrunk(property, seed, first);
  const takeNext = (): Draw => {
    const next = draws.next();
    if (!next.done) return next.value;
    throw new RangeError(
      `the arbitrary has no draw at path "${path}": a path is valid only for the arbitrary and seed that printed it, so remove the path, or keep the printed scenario file instead`,
    );
  };
  for (const step of steps) draws = takeNext().shrink().drop(step);
  yield takeNext();
  yield* draws;
}

type DrawProperty = fc.Property<[value: unknown, seed: number]>;

function* generateUnshrunk(property: DrawProperty, seed: number, first: number): Generator<Draw> {
  // fast-check also uses the fraction of a seed.
  const generator = xorshift128plus(seed ^ ((seed - (seed | 0)) * 0x1_0000_0000));
  for (let id = 0; ; id += 1) {
    generator.jump();
    if (id < first) continue;
    const random = new fc.Random(addUnsafeNext(generator.clone()));
    yield toDraw(property, property.generate(random, id), String(id));
  }
}

/** Early releases of fast-check 4 use pure-rand 7, in which `next` is called `unsafeNext`. */
function addUnsafeNext(generator: ReturnType<typeof xorshift128plus>): typeof generator {
  const clone = generator.clone.bind(generator);
  return Object.assign(generator, {
    unsafeNext: generator.next,
    clone: () => addUnsafeNext(clone()),
  });
}

function toDraw(
  property: DrawProperty,
  drawn: ReturnType<DrawProperty["generate"]>,
  path: string,
): Draw {
  const [value, seed] = drawn.value_;
  // fast-check 4 returns a stream of its own, whose `map` passes no index.
  const shrink = () =>
    Iterator.from(property.shrink(drawn)).map((candidate, index) =>
      toDraw(property, candidate, `${path}:${index}`),
    );
  return { value, seed, path, shrink };
}
