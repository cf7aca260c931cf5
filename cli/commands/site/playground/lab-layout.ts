/** The YAML library formats a whole file again, so the lab takes only the changed entries from it. */

import { type CST, isCollection, isMap, isPair, type ParsedNode, parseDocument, visit } from "yaml";
import { InputError } from "../../../../scenarios/inputs/parsing.ts";
import { removeListPadding } from "../../../../scenarios/scenario-file/copy.ts";
import { formatSorted } from "./lab-catalog.ts";

/** A key or a dash with its value, but without the comment after it. */
interface Entry {
  /** The text of the whole file. */
  readonly text: string;
  readonly key: string | undefined;
  readonly node: ParsedNode;
  readonly from: number;
  readonly to: number;
  readonly children: readonly Entry[];
}

type Splice = readonly [from: number, to: number, insert: string];

function toEntry(text: string, node: ParsedNode, from = node.range[0], key?: string): Entry {
  const children = (isCollection(node) ? node.items : []).map((item, index) => {
    if (isPair(item))
      return toEntry(text, item.value ?? item.key, item.key.range[0], String(item.key));
    const { start = [] } = (node.srcToken as CST.BlockSequence).items[index] ?? {};
    return toEntry(text, item, start.find(({ type }) => type === "seq-item-ind")?.offset);
  });
  const last = isFlow(node) ? undefined : children.at(-1);
  const to = last?.to ?? text.slice(0, node.range[1]).trimEnd().length;
  return { text, key, node, from, to, children };
}

const parse = (text: string) =>
  parseDocument(text.replaceAll("\u00a0", " "), { keepSourceTokens: true });
const isFlow = (node: ParsedNode): boolean => isCollection(node) && node.flow === true;
const isSame = (one: Entry, other?: Entry): boolean =>
  JSON.stringify(one.node) === JSON.stringify(other?.node);
const findLineStart = ({ text, from }: Entry): number => text.lastIndexOf("\n", from);
const findLineEnd = ({ text, to }: Entry): number => text.indexOf("\n", to);
const getIndent = (entry: Entry): string => "\n".padEnd(entry.from - findLineStart(entry));

/** Returns the text of an entry for the column of another one. */
const indentLike = (entry: Entry, other: Entry): string =>
  entry.text.slice(entry.from, entry.to).replaceAll(getIndent(entry), getIndent(other));

function listSplices(old: Entry, edited: Entry): readonly Splice[] {
  if (isSame(old, edited)) return [];
  // After the first change in a list, items correspond by their distance from its end.
  const firstChange = old.children.findIndex((it, index) => !isSame(it, edited.children[index]));
  const [olds, news] = [old, edited].map(({ children }) =>
    children.map(
      ({ key }, at) => key ?? (firstChange === -1 || at < firstChange ? at : at - children.length),
    ),
  );
  const removed = old.children.filter((_, index) => !news!.includes(olds![index]!));
  const last = old.children.at(-1);
  const hasOwnLines = (it: Entry) => !it.text.slice(findLineStart(it), it.from).trim();
  if (
    !last ||
    !isCollection(edited.node) ||
    isMap(old.node) !== isMap(edited.node) ||
    isFlow(old.node) !== isFlow(edited.node) ||
    removed.some((each) => isFlow(old.node) || !hasOwnLines(each))
  ) {
    // A comment stays on the first line.
    const [firstLine = "", otherLines = ""] = indentLike(edited, old).split(/(\n.*)/s);
    return [
      [old.from, old.to, firstLine],
      [findLineEnd(old), findLineEnd(old), otherLines],
    ];
  }
  const [end, separator] = isFlow(old.node)
    ? [last.to, ", "]
    : [findLineEnd(last), getIndent(last)];
  return [
    ...removed.map((each): Splice => [findLineStart(each), findLineEnd(each), ""]),
    ...edited.children.flatMap((each, index): readonly Splice[] => {
      const match = old.children[olds!.indexOf(news![index]!)];
      return match ? listSplices(match, each) : [[end, end, separator + indentLike(each, last)]];
    }),
  ];
}

/** Formats a file without its comments, which the old text has, and with the braces of that text. */
function formatLike(edited: string, before: string): string {
  const document = parse(edited);
  visit(document, {
    Node: (_, node) => void Object.assign(node, { comment: null, commentBefore: null }),
  });
  const flowCollectionPadding = before.includes("{ ");
  return removeListPadding(document.toString({ lineWidth: 0, flowCollectionPadding }));
}

/**
 * Returns the data of `edited` in the text of `before`, whose other lines stay byte for byte. If an
 * unusual layout would then have other data, it returns `edited`.
 */
export function keepLayout(before: string, edited: string): string {
  if (before === edited) return edited;
  // Every line then has a line break on both sides.
  const [old, changed] = [before, formatLike(edited, before)]
    .map((text) => `\n${text.replace(/\n?$/, "\n")}`)
    .map((text) => toEntry(text, parse(text).contents!));
  const merged = listSplices(old!, changed!)
    .toSorted((one, other) => one[0] - other[0] || one[1] - other[1])
    .reduceRight((text, [from, to, add]) => text.slice(0, from) + add + text.slice(to), old!.text)
    .slice(1);
  try {
    return formatSorted(merged) === formatSorted(edited) ? merged : edited;
  } catch (error) {
    if (error instanceof InputError) return edited;
    throw error;
  }
}
