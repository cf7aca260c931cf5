/** Inspects a TypeScript project with the compiler's API. */

import { type Node, SyntaxKind } from "typescript/unstable/ast";
import {
  API,
  type Symbol as CompilerSymbol,
  type Project,
  SymbolFlags,
} from "typescript/unstable/sync";

export function inspectProject(configFile: string, inspect: (project: Project) => void): void {
  const api = new API({});
  try {
    inspect(api.updateSnapshot({ openProject: configFile }).getProjects()[0]!);
  } finally {
    api.close();
  }
}

export const listExports = ({ program, checker }: Project, file: string) =>
  checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!);

const namedTypes = SymbolFlags.Interface | SymbolFlags.TypeAlias | SymbolFlags.Class;

/**
 * Lists the types that the exports of `entryPoint` mention, directly or through other types, and
 * that neither it nor `mainEntryPoint` exports. Types of other packages are ignored.
 */
export function listUnexportedTypes(
  project: Project,
  entryPoint: string,
  mainEntryPoint: string,
): string[] {
  const { checker } = project;
  const resolve = (symbol: CompilerSymbol): CompilerSymbol =>
    symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  const resolveExports = (file: string) => listExports(project, file).map(resolve);
  const exported = new Set([entryPoint, mainEntryPoint].flatMap(resolveExports));
  const reached = new Set(resolveExports(entryPoint));
  const missing: string[] = [];
  for (const user of reached) {
    const nodes = user.declarations.flatMap((handle) => listNodes(handle.resolve()!));
    const names = nodes.filter(({ kind }) => kind === SyntaxKind.Identifier);
    for (const found of checker.getSymbolAtLocation(names)) {
      const symbol = found && resolve(found);
      if (symbol === undefined || reached.has(symbol) || !(symbol.flags & namedTypes)) continue;
      const { path } = symbol.declarations[0]!;
      if (/node_modules\/(?!quorate\/)/.test(path)) continue;
      reached.add(symbol);
      const file = path.replace(/^.*\/dist\/|^.*\//, "");
      if (!exported.has(symbol)) missing.push(`${symbol.name} in ${file}, used by ${user.name}`);
    }
  }
  return missing;
}

const escapeKinds: readonly SyntaxKind[] = [
  SyntaxKind.AnyKeyword,
  SyntaxKind.AsExpression,
  SyntaxKind.TypeAssertionExpression,
  SyntaxKind.NonNullExpression,
];

/** Lists a file's casts, non-null assertions and uses of `any`. `as const` is not a cast. */
export function listTypeEscapes({ program }: Project, file: string): string[] {
  const source = program.getSourceFile(file)!;
  return listNodes(source)
    .filter(({ kind }) => escapeKinds.includes(kind))
    .map(({ pos, end }) => source.text.slice(pos, end).trim())
    .filter((text) => !text.endsWith(" as const"));
}

/** Returns the doc comment of each key of the types that a file exports. */
export function listKeyComments(project: Project, file: string): Record<string, string> {
  const { checker } = project;
  const keys = listExports(project, file).flatMap((symbol) =>
    checker.getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol)),
  );
  return Object.fromEntries(keys.map((key) => [key.name, key.getDocumentationComment(checker)]));
}

function listNodes(node: Node, nodes: Node[] = []): Node[] {
  nodes.push(node);
  node.forEachChild((child) => void listNodes(child, nodes));
  return nodes;
}
