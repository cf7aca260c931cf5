/** Generates docs/generated/api.md from the entry points and the declarations that they export. */

import { readFileSync } from "node:fs";
import { fillPageTemplate } from "../scripts/page-template.test-helper.ts";

const entryPoints = { quorate: "index.ts", "quorate/tools": "tools.ts", "quorate/aws": "aws.ts" };

interface Export {
  /** The file that declares it. */
  readonly file: URL;
  readonly local: string;
  readonly exported: string;
}

interface Section {
  /** A Markdown heading, or "" for the exports before the first heading. */
  readonly heading: string;
  readonly exports: readonly Export[];
}

const listAllSections = (): Section[] =>
  Object.entries(entryPoints).flatMap(([specifier, name]): Section[] => [
    { heading: `## \`${specifier}\``, exports: [] },
    ...listSections(new URL(name, import.meta.url), "###"),
  ]);

const isSupporting = ({ heading }: Section): boolean =>
  /^#+ (Supporting types|Types for)/.test(heading);

/** The page omits these types, because the package's declaration files define them. */
export const listSupportingTypes = (): string[] =>
  listAllSections()
    .filter(isSupporting)
    .flatMap(({ exports }) => exports.map(({ exported }) => exported));

export function formatApiReference(): string {
  const allSections = listAllSections();
  const allExports = allSections.flatMap((section) => section.exports);
  const sections = [
    ...allSections.filter((section) => !isSupporting(section)),
    { heading: "## Deprecated names", exports: [] },
  ];
  // If a declaration is also exported under its own name, any other name is deprecated.
  const publicNames = new Map<string, string>();
  for (const { file, local, exported } of allExports) {
    if (publicNames.get(`${file}#${local}`) !== local)
      publicNames.set(`${file}#${local}`, exported);
  }
  const isAlias = ({ file, local, exported }: Export): boolean =>
    publicNames.get(`${file}#${local}`) !== exported;
  const aliasRows = allExports
    .filter(isAlias)
    .map(({ local, exported }) => `| \`${exported}\` | \`${local}\` |\n`);
  const aliases = `| Deprecated name | Current name |\n| --- | --- |\n${aliasRows.sort().join("")}`;
  const contents = sections.flatMap(({ heading }) => {
    const [, level, title = ""] = /^##(#*) (.*)/.exec(heading) ?? [];
    const anchor = title.toLowerCase().replaceAll(/[`/]/g, "").replaceAll(" ", "-");
    return level === undefined ? [] : `${"  ".repeat(level.length)}- [${title}](#${anchor})\n`;
  });
  const parts = sections.flatMap(({ heading, exports }) => {
    const code = exports
      .filter((each) => !isAlias(each))
      .map((each) => formatExport(each, publicNames))
      .join("\n\n");
    return [heading && `${heading}\n`, code && `\`\`\`ts\n${code}\n\`\`\`\n`];
  });
  return fillPageTemplate("api", {
    contents: contents.join(""),
    declarations: parts.filter(Boolean).join("\n"),
    aliases,
  });
}

/** Each line comment starts a section. A file that is exported with `*` adds subsections. */
function listSections(file: URL, level: string): Section[] {
  return readFileSync(file, "utf8")
    .split(/^(?=\/\/ )/m)
    .flatMap((text) => [
      {
        heading: text.startsWith("// ") ? level + text.slice(2, text.indexOf("\n")) : "",
        exports: listBindings(text, file).map(([source, name, exported]) => ({
          ...findDeclaration(source, name)!,
          exported,
        })),
      },
      ...[...text.matchAll(/^export type \* from "([^"]+)";/gm)].flatMap(([, path = ""]) =>
        listSections(new URL(path, file), `${level}#`),
      ),
    ]);
}

/** Lists the names that a text imports or re-exports from the package's other files. */
const listBindings = (text: string, file: URL): [source: URL, name: string, alias: string][] =>
  [...text.matchAll(/^(?:import|export) (?:type )?\{([^}]*)\} from "(\.[^"]+)";/gm)].flatMap(
    ([, clause = "", path = ""]) =>
      [...clause.matchAll(/(?:type )?(\w+)(?: as (\w+))?/g)].map(
        ([, name = "", alias = name]): [URL, string, string] => [new URL(path, file), name, alias],
      ),
  );

const comment = String.raw`/\*\*(?:[^*]|\*(?!/))*\*/`;

const matchDeclaration = (text: string, name: string) =>
  new RegExp(
    `^(${comment}\n)?export ((?:async )?(function\\*?|const|class|interface|type) ${name}\\b)`,
    "m",
  ).exec(text);

/** Follows imports and re-exports. Returns undefined for a global or a type parameter. */
function findDeclaration(file: URL, name: string): Omit<Export, "exported"> | undefined {
  const text = readFileSync(file, "utf8");
  const binding = listBindings(text, file).find(([, , alias]) => alias === name);
  if (binding !== undefined) return findDeclaration(binding[0], binding[1]);
  return matchDeclaration(text, name) === null ? undefined : { file, local: name };
}

/** Returns the doc comment and a type's whole definition, or a value's signature, with public names. */
function formatExport(
  { file, local, exported }: Export,
  publicNames: ReadonlyMap<string, string>,
): string {
  const text = readFileSync(file, "utf8");
  const match = matchDeclaration(text, local)!;
  const [whole, doc = "", head = "", kind = ""] = match;
  const rest = text.slice(match.index + whole.length);
  const typeNames = new RegExp(`${comment}|//.*|"[^"\n]*"|\\b([A-Z]\\w*)`, "g");
  const code = rest.slice(0, findEnd(rest, kind)) + (kind === "class" ? formatMembers(rest) : "");
  const definition = code.replaceAll(typeNames, (token, name) => {
    const found = name && findDeclaration(file, name);
    return (found && publicNames.get(`${found.file}#${found.local}`)) ?? token;
  });
  return doc + head.slice(0, -local.length) + exported + definition;
}

/** Returns a class body that has only the public fields and method signatures. */
function formatMembers(text: string): string {
  const member = new RegExp(
    `^(  ${comment}\n)?  (?!private |static |override |constructor)\\w.*?(?=( = .*)?;$| \\{$)`,
    "gm",
  );
  const members = text.slice(0, text.indexOf("\n}\n")).match(member) ?? [];
  return members.length === 0 ? "" : ` {\n${members.join(";\n")};\n}`;
}

/** The offset at which a body or an initial value begins, or at which a type's definition ends. */
function findEnd(text: string, kind: string): number {
  const code = text.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*/g, (comment) => " ".repeat(comment.length));
  const terminator = { interface: /^\n/, type: /^;/, const: /^( =>| = [^(<]|;)/ }[kind] ?? /^ \{\n/;
  let depth = 0;
  for (let index = 0; index < code.length; index += 1) {
    const isInHeritage = kind === "interface" && code[index - 1] !== "}";
    const isReturnType = code[index - 1] === ":";
    if (
      depth === 0 &&
      !isInHeritage &&
      !isReturnType &&
      terminator.test(code.slice(index, index + 4))
    )
      return index;
    if ("([{".includes(code[index]!)) depth += 1;
    if (")]}".includes(code[index]!)) depth -= 1;
  }
  return code.length;
}
