import { CST, isMap, isScalar, Lexer, parseDocument } from "yaml";

function listComments(text: string) {
  const markers: readonly string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];
  const comments: { readonly text: string; readonly offset: number }[] = [];
  let [offset, previous] = [0, ""];
  for (const token of new Lexer().lex(text.replaceAll("\u00a0", " "))) {
    if (token.startsWith("#") && previous !== CST.SCALAR)
      comments.push({ text: token.trimEnd(), offset });
    if (!markers.includes(token)) offset += token.length;
    previous = token;
  }
  return comments;
}

/** Lists the top-level keys. A section starts with the unindented comments above its key. */
function listSections(text: string) {
  const { contents } = parseDocument(text);
  if (!isMap(contents) || contents.flow) return [];
  return contents.items.flatMap(({ key }) => {
    if (!isScalar(key)) return [];
    const lines = text.slice(0, key.range[0]).split("\n").slice(0, -1);
    const firstComment = lines.findLastIndex((line) => !line.startsWith("#")) + 1;
    const findStart = (line: number) => [...lines.slice(0, line), ""].join("\n").length;
    return { key: key.value, start: findStart(firstComment), keyLine: findStart(lines.length) };
  });
}

/**
 * The YAML library deletes a comment together with its value. This puts each such comment above its
 * top-level key, or in that key's place if the edit has removed it.
 */
export function restoreComments(before: string, edited: string): string {
  const kept = listComments(edited).map(({ text }) => text);
  const lost = listComments(before).filter(({ text }) => {
    const index = kept.indexOf(text);
    if (index !== -1) kept.splice(index, 1);
    return index === -1;
  });
  if (lost.length === 0) return edited;
  const [oldSections, sections] = [listSections(before), listSections(edited)];
  const find = ({ key }: { readonly key: unknown }) => sections.find((each) => each.key === key);
  const insertions = lost.map(({ text, offset }) => {
    const index = oldSections.findLastIndex(({ start }) => start <= offset);
    const [own, ...later] = oldSections.slice(Math.max(index, 0)).map(find);
    return { text, at: own?.keyLine ?? later.find(Boolean)?.start ?? edited.length };
  });
  return insertions
    .toSorted((one, other) => one.at - other.at)
    .reduceRight((file, { text, at }) => `${file.slice(0, at)}${text}\n${file.slice(at)}`, edited);
}
