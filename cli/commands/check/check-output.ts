import type { ObjectVerdict } from "../../../properties/checks/history-files/object-verdict.ts";
import type { TransactionVerdict } from "../../../properties/checks/history-files/transaction-verdict.ts";
import { type Field, labelFirst, verdictSymbols } from "../../../reports/summary/layout.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { printable } from "../../terminal/printable.ts";
import { indented, type Paint, renderFields } from "../../terminal/terminal.ts";
import type { CheckedFile } from "./check-paths.ts";

/**
 * Renders one line for a checked file or case, followed by any details that explain the verdict.
 */
export function renderCheckedFile(
  { file, case: caseName, model, outcome }: CheckedFile,
  paint: Paint,
  width: number,
): string {
  const { verdict, sentence } = outcome;
  const isPlain =
    verdict === "holds" && ("level" in outcome ? hasLostUpdate(outcome) : outcome.uncheckedReads);
  const symbol = isPlain ? "" : `${verdictSymbols[verdict]} `;
  const verdictLabel = paint.verdict[verdict](symbol + verdict);
  const label = caseName === undefined ? file : `${file}, ${caseName}`;
  const head = `${verdictLabel}  ${paint.bold(printable(label))}  ${model}: ${printable(sentence)}\n`;
  const details = "level" in outcome ? listTransactionDetails(outcome) : listObjectDetails(outcome);
  return details.length === 0 ? head : head + indented(renderFields(details, width - 2));
}

/** `impossible` describes the first operation that cannot be linearized. */
function listObjectDetails({ impossible, contradiction = [] }: ObjectVerdict): readonly Field[] {
  const stuck: readonly Field[] =
    impossible === undefined ? [] : [["cannot linearize", impossible]];
  return [...stuck, ...labelFirst("contradiction", contradiction)];
}

/** Weak isolation levels permit lost updates. They hold then, but get no check mark. */
const hasLostUpdate = ({ anomalies }: TransactionVerdict): boolean =>
  anomalies.some(
    ({ name, called: commonName }) => name === "lost-update" || commonName === "lost update",
  );

function listTransactionDetails(outcome: TransactionVerdict): readonly Field[] {
  const { levels, anomalies } = outcome;
  const each = Object.entries(levels).map(([level, verdict]) => {
    const name = level.replaceAll("-", " ");
    if (verdict === "holds" && hasLostUpdate(outcome)) return `${name} holds`;
    return `${verdictSymbols[verdict]} ${name}`;
  });
  const anomalyLines = anomalies
    .slice(0, maxAnomalies)
    .map(({ name, called: commonName, proof }) => {
      return `${name}${commonName === undefined ? "" : ` (${commonName})`}: ${proof}`;
    });
  const more =
    anomalies.length > maxAnomalies ? [`and ${anomalies.length - maxAnomalies} more`] : [];
  return [["levels", each.join(", ")], ...labelFirst("anomaly", [...anomalyLines, ...more])];
}

/** The maximum number of anomalies to print. `--json` includes all of them. */
const maxAnomalies = 8;

/** Summarizes the verdicts, as in "of 3 histories, 1 is broken." */
export function summarizeVerdicts(
  checked: readonly CheckedFile[],
  unreadableCount: number,
): string {
  const count = (verdict: string): number =>
    checked.filter(({ outcome }) => outcome.verdict === verdict).length;
  const total = checked.length + unreadableCount;
  const totalText = `${total} ${total === 1 ? "history" : "histories"}`;
  const parts = [
    ...describeCount(count("broken"), "broken"),
    ...describeCount(count("unknown"), "unknown"),
    ...(unreadableCount === 0 ? [] : [`${unreadableCount} could not be read`]),
  ];
  const unchecked = checked.reduce(
    (sum, { outcome }) => sum + ("level" in outcome ? 0 : (outcome.uncheckedReads ?? 0)),
    0,
  );
  if (parts.length === 0 && unchecked > 0)
    return `only the writes and strong reads of ${totalText} were checked, and they have no violations. ${counted(unchecked, "other read")} may be stale: expect no-stale-reads in a scenario file to check for that.`;
  if (parts.length === 0)
    return `${totalText} checked, and ${checked.length === 1 ? "it has no" : "none has any"} violations.`;
  return `of ${totalText}, ${parts.join(", ")}.`;
}

const describeCount = (count: number, label: string): readonly string[] =>
  count === 0 ? [] : [`${count} ${count === 1 ? "is" : "are"} ${label}`];
