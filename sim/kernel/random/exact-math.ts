/**
 * Logarithm and exponential functions that are bit-identical on every JavaScript engine. They use
 * only + - * /, whose rounding IEEE 754 fully specifies, whereas Math.log and similar functions
 * vary by engine. The relative error is below 1e-15.
 */

/** ln 2, split into two parts. The first ends in zero bits, so its integer multiples are exact. */
const ln2Head = 0.6931471803691238;
const ln2Tail = 1.9082149292705877e-10;

const smallestNormal = 2.2250738585072014e-308;
const bits = new DataView(new ArrayBuffer(8));

/** The natural logarithm. Returns -Infinity for 0 and NaN for negative numbers. */
export function ln(x: number): number {
  if (!(x > 0)) return x === 0 ? Number.NEGATIVE_INFINITY : Number.NaN;
  if (x === Number.POSITIVE_INFINITY) return x;
  // Subnormal numbers have no usable exponent field, so scale them into the normal range first.
  if (x < smallestNormal) return ln(x * 0x1_0000_0000_0000) - 48 * Math.LN2;
  bits.setFloat64(0, x);
  // Split the IEEE 754 bits into the exponent and a mantissa between 1 and 2.
  const high = bits.getUint32(0);
  let exponent = (high >>> 20) - 1023;
  bits.setUint32(0, (high & 0xf_ffff) | 0x3ff0_0000);
  let mantissa = bits.getFloat64(0);
  if (mantissa > Math.SQRT2) {
    mantissa /= 2;
    exponent += 1;
  }
  const rest = mantissa - 1;
  return exponent * ln2Head + (exponent * ln2Tail + twiceArtanh(rest / (2 + rest)));
}

/** ln(1 + x), accurate for small x. */
export function lnOnePlus(x: number): number {
  return x > -0.3 && x < 0.4 ? twiceArtanh(x / (2 + x)) : ln(1 + x);
}

/** 2 artanh(s) = ln((1 + s) / (1 - s)), for |s| up to 0.18: 2 s (1 + s²/3 + s⁴/5 + ...). */
function twiceArtanh(s: number): number {
  const z = s * s;
  const z4 = z * z * (z * z);
  // The series is split into three independent sums so that the CPU can evaluate them in parallel.
  const low = 1 / 3 + z * (1 / 5) + z * z * (1 / 7 + z * (1 / 9));
  const middle = 1 / 11 + z * (1 / 13) + z * z * (1 / 15 + z * (1 / 17));
  const high = 1 / 19 + z * (1 / 21) + z * z * (1 / 23);
  return 2 * s + 2 * s * (z * (low + z4 * (middle + z4 * high)));
}

/** The exact powers of two from 2^-1022 to 2^1023. */
const powersOfTwo = new Float64Array(2046);
powersOfTwo[1022] = 1;
for (let up = 1023; up < 2046; up += 1) powersOfTwo[up] = powersOfTwo[up - 1]! * 2;
for (let down = 1021; down >= 0; down -= 1) powersOfTwo[down] = powersOfTwo[down + 1]! / 2;

/** e^x. Returns Infinity above 709.7 and 0 below -708.3, which are near the limits of a double. */
export function exp(x: number): number {
  if (!(x >= -708.3)) return x < 0 ? 0 : Number.NaN;
  if (x > 709.7) return Number.POSITIVE_INFINITY;
  const binaryExponent = Math.floor(x * (1 / Math.LN2) + 0.5);
  const rest = x - binaryExponent * ln2Head - binaryExponent * ln2Tail;
  // 2^1024 overflows even when the result does not, so multiply by 2 and by the next lower power.
  // Index i of the table holds 2^(i - 1022).
  return (1 + expMinusOneSeries(rest)) * 2 * powersOfTwo[binaryExponent + 1021]!;
}

/** e^x - 1, accurate for small x. */
export function expMinusOne(x: number): number {
  return x > -0.35 && x < 0.35 ? expMinusOneSeries(x) : exp(x) - 1;
}

/** e^x - 1 for |x| up to 0.35: x + x²/2! + x³/3! + ... */
function expMinusOneSeries(x: number): number {
  const x2 = x * x;
  const x4 = x2 * x2;
  const low = 1 / 2 + x * (1 / 6) + x2 * (1 / 24 + x * (1 / 120));
  const middle = 1 / 720 + x * (1 / 5_040) + x2 * (1 / 40_320 + x * (1 / 362_880));
  const high = 1 / 3_628_800 + x * (1 / 39_916_800) + x2 * (1 / 479_001_600 + x / 6_227_020_800);
  return x + x2 * (low + x4 * (middle + x4 * high));
}
