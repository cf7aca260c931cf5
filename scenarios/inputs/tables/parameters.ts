/** The values that `--parameter` gives to the parameters and variables of a table file. */

import { didYouMean, oneOf } from "../../../sim/parts/text/nearest.ts";
import { asObject, InputError, type JsonObject } from "../parsing.ts";
import { isOn, quote } from "./table-resource.ts";

export type ParameterValues = Readonly<Record<string, string>>;

export const regionParameter = "AWS::Region";

/** CloudFormation's pseudo parameters, which a template has without declaring them. */
export const stackParameters = [
  regionParameter,
  "AWS::AccountId",
  "AWS::Partition",
  "AWS::StackName",
];

export class UnknownParameterError extends InputError {
  readonly parameter: string;

  constructor(message: string, parameter: string) {
    super(message);
    this.parameter = parameter;
  }
}

/** @throws UnknownParameterError for a name that the file does not have */
export function validateParameterNames(
  given: ParameterValues,
  names: readonly string[],
  from: string,
): void {
  const unknown = Object.keys(given).find((name) => !names.includes(name));
  if (unknown === undefined) return;
  const hint = names.length === 0 ? "" : didYouMean(unknown, [...new Set(names)]);
  throw new UnknownParameterError(`${from} has no parameter ${quote(unknown)}${hint}`, unknown);
}

/** The value is not repeated, because it may be a secret. */
export function rejectParameter(from: string, name: string, expected: string): never {
  throw new InputError(`${from}: invalid parameter ${name}: expected ${expected}`);
}

export const isNumeric = (text: string): boolean => /^-?\d+(?:\.\d+)?$/.test(text);

export const splitList = (value: unknown): readonly string[] =>
  String(value)
    .split(",")
    .map((each) => each.trim());

export const isListType = (type: unknown): boolean =>
  /(?:^|<)(?:CommaDelimitedList|List<)/.test(String(type));

/** Checks values against the type, range and allowed values of CloudFormation parameters. */
export function validateParameterValues(
  given: ParameterValues,
  declarations: JsonObject,
  from: string,
): void {
  for (const [name, text] of Object.entries(given)) {
    const { Type, AllowedValues, MinValue, MaxValue, NoEcho } = asObject(declarations[name]);
    const reject = (expected: string) => rejectParameter(from, name, expected);
    const allowed = Array.isArray(AllowedValues) ? AllowedValues.map(String) : undefined;
    for (const value of isListType(Type) ? splitList(text) : [text]) {
      if (allowed?.includes(value) === false)
        reject(isOn(NoEcho) ? "one of its AllowedValues" : oneOf(allowed));
      if ((Type === "Number" || Type === "List<Number>") && !isNumeric(value)) reject("a number");
      if (Number(value) < Number(MinValue)) reject(`at least ${MinValue}`);
      if (Number(value) > Number(MaxValue)) reject(`at most ${MaxValue}`);
    }
  }
}
