/** The text of a flag, or a value of a scenario file. */
export type Scalar = string | number;

/** The parts of a value such as "batch=5,bisect", or the entries of the same mapping. */
export type NamedParts = readonly (readonly [name: string, value?: Scalar])[];

/** Splits text such as "1..25". A number is a single part. */
export const splitScalar = (value: Scalar, separator: string): readonly Scalar[] =>
  typeof value === "number" ? [value] : value.split(separator);

export const toNamedParts = (value: Scalar | NamedParts): NamedParts =>
  typeof value === "object"
    ? value
    : `${value}`.split(",").map((part) => {
        const [name = "", ...rest] = part.trim().split("=");
        return rest.length === 0 ? [name] : [name, rest.join("=")];
      });

/**
 * One table or workload option. Its flag, its key in a scenario file, its JSON Schema and its row in
 * the manual all come from this record.
 */
export interface OptionRecord {
  /** The name of the value in the help. Omitted for a switch, whose text is "". */
  readonly value?: string;
  /** Returns undefined for an invalid value. Only a mapping is passed as parts. */
  parse(value: Scalar | NamedParts): unknown;
  /** Completes "expected ..." in the error for an invalid value. */
  readonly expected: string;
  /** Values that editors suggest and that generated test files use. They suit a small run. */
  readonly examples: readonly (string | number | boolean)[];
  readonly choices?: readonly string[];
  /** How a scenario file may write the comma-separated parts of the value. */
  readonly parts?: "list" | "mapping";
  /** The line in the help. */
  readonly summary: string;
  /** What the manual and the schema add to the summary. */
  readonly details?: string;
  readonly default: string;
  /** CloudWatch metrics give the request volume, but leave this option open. */
  readonly suitsMetrics?: true;
}

export const switchOption = {
  parse: (value: Scalar) => value === "" || undefined,
  expected: "no value",
  examples: [true],
};

export const choiceOption = <Choice extends string>(...choices: readonly Choice[]) => ({
  choices,
  examples: choices,
  parse: (value: Scalar): string | undefined => choices.find((each) => each === value),
  expected: choices.join(" or "),
});

export const describeOption = ({ summary, details }: OptionRecord): string =>
  `${summary[0]!.toUpperCase()}${summary.slice(1)}.${details === undefined ? "" : ` ${details}`}`;
