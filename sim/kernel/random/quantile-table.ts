import type { Duration } from "../time.ts";
import type { RandomStream } from "./random.ts";
import type { QuantileFunction } from "./smooth-quantiles.ts";

const cells = 4096;
/**
 * The number of cells at each end that are computed exactly, because the quantile function is far
 * from linear there.
 */
const endCells = 16;

const u32Range = 0x1_0000_0000;
const drawsPerCell = u32Range / cells;
const firstInTable = endCells * drawsPerCell;
const firstInTail = (cells - endCells) * drawsPerCell;

/** Samples are capped at 2^50 µs (about 35 years) so that sums of times stay exact. */
const maxSample = 0x4_0000_0000_0000;

/**
 * Creates a sampler from a quantile function. Most samples interpolate linearly in a table of 4096
 * quantiles and consume one u32. One sample in 128 falls in a tail, consumes a second u32, and is
 * exact down to a probability of 2^-64.
 */
export function tableSampler(
  quantile: QuantileFunction,
): (random: Pick<RandomStream, "u32">) => Duration {
  const table = new Float64Array(cells + 1);
  for (let edge = endCells; edge <= cells - endCells; edge += 1) {
    table[edge] = quantile(edge / cells, (cells - edge) / cells);
  }
  return (random) => {
    const draw = random.u32();
    if (draw < firstInTable || draw >= firstInTail) return sampleTail(quantile, draw, random.u32());
    // The top 12 bits select one of the 4096 cells.
    const cell = draw >>> 20;
    const low = table[cell]!;
    const fraction = (draw & (drawsPerCell - 1)) / drawsPerCell;
    return Math.floor(low + (table[cell + 1]! - low) * fraction + 0.5) as Duration;
  };
}

function sampleTail(quantile: QuantileFunction, draw: number, extraBits: number): Duration {
  const within = (extraBits + 0.5) / u32Range;
  const tailProbability =
    (draw < firstInTable ? draw + within : u32Range - 1 - draw + within) / u32Range;
  const value =
    draw < firstInTable
      ? quantile(tailProbability, 1 - tailProbability)
      : quantile(1 - tailProbability, tailProbability);
  return Math.floor(Math.min(value, maxSample) + 0.5) as Duration;
}
