import { markFeature } from "./features.ts";

/** Marks, each with the kinds of faults that were in force when it was left. */
export interface MarksUnderFaults {
  left(mark: string): void;
  fault(kind: string, begins: boolean): void;
  features(): readonly string[];
}

export function recordMarks(): MarksUnderFaults {
  const [marks, kinds] = [numbered(), numbered()];
  const inForce: number[] = [];
  // A bit for each kind, of which there are some twenty; the first stands for none.
  const calm = 1 << kinds.numberOf("calm");
  const seen: number[] = [];
  let now = calm;
  return {
    left(name) {
      const mark = marks.numberOf(name);
      seen[mark] = (seen[mark] ?? 0) | now;
    },
    fault(name, begins) {
      const kind = kinds.numberOf(name);
      inForce[kind] = (inForce[kind] ?? 0) + (begins ? 1 : -1);
      const bits = inForce.reduce((sum, count, bit) => (count > 0 ? sum | (1 << bit) : sum), 0);
      now = bits === 0 ? calm : bits;
    },
    features: () =>
      seen.flatMap((bits, mark) =>
        Array.from({ length: 32 }, (_, bit) => bit)
          .filter((bit) => (bits & (1 << bit)) !== 0)
          .map((bit) => markFeature(marks.nameOf(mark), kinds.nameOf(bit))),
      ),
  };
}

/** Small numbers for names, so that a run counts numbers and not texts. */
export interface Numbered {
  /** From 0, in the order in which names come. */
  numberOf(name: string): number;
  nameOf(number: number): string;
}

export function numbered(): Numbered {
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
