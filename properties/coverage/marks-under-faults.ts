import { formatMarkFeature } from "./features.ts";

/**
 * Records each coverage mark (a named event that the simulated code reports) with the kinds of
 * fault that were active when it was emitted.
 */
export interface MarksUnderFaults {
  /** Records that a mark was emitted. */
  left(mark: string): void;
  fault(kind: string, begins: boolean): void;
  features(): readonly string[];
}

export function recordMarks(): MarksUnderFaults {
  const [marks, kinds] = [createNameTable(), createNameTable()];
  const activeCounts: number[] = [];
  // Each of the roughly twenty fault kinds has one bit. The first bit means that no fault is
  // active.
  const noFaultBit = 1 << kinds.numberOf("calm");
  const faultsByMark: number[] = [];
  let activeBits = noFaultBit;
  return {
    left(name) {
      const mark = marks.numberOf(name);
      faultsByMark[mark] = (faultsByMark[mark] ?? 0) | activeBits;
    },
    fault(name, begins) {
      const kind = kinds.numberOf(name);
      activeCounts[kind] = (activeCounts[kind] ?? 0) + (begins ? 1 : -1);
      const bits = activeCounts.reduce(
        (sum, count, bit) => (count > 0 ? sum | (1 << bit) : sum),
        0,
      );
      activeBits = bits === 0 ? noFaultBit : bits;
    },
    features: () =>
      faultsByMark.flatMap((bits, mark) =>
        Array.from({ length: 32 }, (_, bit) => bit)
          .filter((bit) => (bits & (1 << bit)) !== 0)
          .map((bit) => formatMarkFeature(marks.nameOf(mark), kinds.nameOf(bit))),
      ),
  };
}

/** Interns names as small integers, so that a run can count by number instead of by string. */
interface NameTable {
  /** Numbers start at 0 and are assigned in order of first use. */
  numberOf(name: string): number;
  nameOf(number: number): string;
}

function createNameTable(): NameTable {
  const numbers = new Map<string, number>();
  const names: string[] = [];
  return {
    numberOf(name) {
      const known = numbers.get(name);
      if (known !== undefined) return known;
      numbers.set(name, names.length);
      return names.push(name) - 1;
    },
    nameOf: (number) => names[number]!,
  };
}
