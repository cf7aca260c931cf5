import { detectFileKind } from "../../../../scenarios/inputs/file-kind.ts";
import { shellQuote } from "../../../../sim/parts/text/shell-quote.ts";
import { readScenarioText } from "../../../catalog/user-scenario/scenario-text.ts";
import { UsageError } from "../../../process/usage-error.ts";
import { withFiles } from "../plan-tab/memory-files.ts";

/** Decodes a file that the user has opened or dropped, as the command line does. */
export async function readDroppedScenario(file: File): Promise<string> {
  const { name } = file;
  if (/\.[cm]?[jt]s$/i.test(name))
    throw new UsageError(
      `${name} is code, which only npx quorate run can load: expected YAML or JSON`,
    );
  const bytes = new Uint8Array(await file.arrayBuffer());
  const text = withFiles([{ name, bytes }], () => readScenarioText(name, name));
  // A scenario's comments may mention a template.
  const kind = /^(systems|cases):/m.test(text) ? undefined : detectFileKind(text);
  if (kind?.flag === undefined) return text;
  throw new UsageError(
    `${name} is ${kind.is}, not a scenario file: use the playground's Capacity plan tab, or npx quorate plan ${kind.flag} ${shellQuote(name)}`,
  );
}
