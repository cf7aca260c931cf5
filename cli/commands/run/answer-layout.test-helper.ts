/** The rules for the layout of a run's answer, with their own reading of the text. */

/** @param label the label of the run's outcome */
export function* checkAnswerLayout(text: string, label: string): Generator<string> {
  const plain = text.replaceAll("\u00a0", " ");
  const [figure] = /(?<![\w.,=:-])\d+([.,]\d+)*/.exec(label) ?? [];
  // An indented line after a blank one starts a table.
  const [opening = ""] = plain
    .replace(/^.*, seed \d+.*\n/, "")
    .split(/\n\n(?= {2}|[✖?] +expect|outcome:)/);
  if (figure && !opening.match(/\d+([.,]\d+)*/g)?.includes(figure))
    yield `no figure in the answer: ${figure} is not in ${opening}`;
  const decisions = plain.match(/^((\w+ )?\w+: )?([●▲✖?] )?(Yes|No|Unknown)[.:,].*/gm) ?? [];
  if (decisions.length > 1) yield `several answers: ${decisions.join(" | ")}`;
}
