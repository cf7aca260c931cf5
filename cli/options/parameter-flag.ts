import { Option } from "commander";
import { UsageError } from "../process/usage-error.ts";
import { withheldValue } from "../tables/used-parameters.ts";
import { collect } from "./settings.ts";

export const parameterOption = (): Option =>
  new Option(
    "--parameter <name=value>",
    "set a parameter or variable of the table file; may be repeated",
  ).argParser(collect);

export interface ParameterFlag {
  readonly parameter?: readonly string[];
}

/** Returns undefined without `--parameter`. The last value of a name counts. */
export function parseParameters({
  parameter,
  table,
}: ParameterFlag & { readonly table?: unknown }) {
  if (parameter === undefined) return undefined;
  if (table === undefined)
    throw new UsageError(
      "--parameter requires --table and does not apply to a scenario file: set a default in its table file, or a value in terraform.tfvars",
    );
  const entries = parameter.map((text) => {
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
    if (value === withheldValue)
      throw new UsageError(
        `the parameter ${name} is a secret: replace ${value} with its value, or use \`quorate replay\` with the stored run`,
      );
    if (name !== undefined) return [name, value!] as const;
    throw new UsageError("invalid --parameter: expected NAME=VALUE, such as Stage=live");
  });
  return Object.fromEntries(entries);
}
