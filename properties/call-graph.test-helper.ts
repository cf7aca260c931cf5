/**
 * Builds a call graph from the source code, to find which functions a file can reach through its
 * imports.
 */

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path/posix";
import { fileURLToPath } from "node:url";
import { parseSync } from "@swc/core";

const root = fileURLToPath(new URL("../", import.meta.url));

/** A file and a declaration, such as "sim/parts/replication/quorum.ts majority". */
export type DeclarationId = string;

interface Source {
  /** The value imports (not type imports), keyed by local name. */
  readonly imports: ReadonlyMap<string, DeclarationId>;
  /** The names that each declaration in the file uses. */
  readonly declared: ReadonlyMap<string, ReadonlySet<string>>;
}

/** The subset of the parser's AST that is needed here. */
interface Node {
  readonly type: string;
  readonly value?: string;
  readonly typeOnly?: boolean;
  readonly isTypeOnly?: boolean;
  readonly source?: Node;
  readonly specifiers?: readonly Node[];
  readonly local?: Node;
  readonly imported?: Node | null;
  readonly declaration?: Node;
  readonly declarations?: readonly Node[];
  readonly identifier?: Node;
  readonly id?: Node;
  readonly init?: Node;
}

const sources = new Map<string, Source>();

/** @param file a path relative to the repository root */
export function parseSource(file: string): Source {
  const known = sources.get(file);
  if (known !== undefined) return known;
  const imports = new Map<string, DeclarationId>();
  const declared = new Map<string, ReadonlySet<string>>();
  const module = parseSync(readFileSync(root + file, "utf8"), { syntax: "typescript" });
  for (const item of module.body as unknown as readonly Node[]) {
    if (item.type === "ImportDeclaration") noteImport(file, item, imports);
    const inner = item.declaration ?? item;
    if (inner.type === "FunctionDeclaration")
      declared.set(nameOf(inner.identifier), findReferencedNames(inner));
    if (inner.type !== "VariableDeclaration") continue;
    for (const each of inner.declarations ?? []) {
      // Roles are not followed. A check refers to a role only to see which one took a step, not to
      // reuse its logic.
      const isRole = JSON.stringify(each.id).includes('"value":"Role"');
      declared.set(nameOf(each.id), isRole ? new Set() : findReferencedNames(each.init));
    }
  }
  const source = { imports, declared };
  sources.set(file, source);
  return source;
}

function noteImport(file: string, item: Node, imports: Map<string, DeclarationId>): void {
  const from = nameOf(item.source);
  if (item.typeOnly === true || !from.startsWith(".")) return;
  for (const each of item.specifiers ?? []) {
    if (each.isTypeOnly === true) continue;
    const local = nameOf(each.local);
    const name = each.imported ? nameOf(each.imported) : local;
    imports.set(local, `${join(dirname(file), from)} ${name}`);
  }
}

const nameOf = (identifier: Node | null | undefined): string => identifier?.value ?? "";

/**
 * AST keys under which an identifier is a type, a property name or a new binding instead of a
 * reference.
 */
const labels = /^(property|key|typeAnnotation|returnType|type(Params|Parameters|Args|Arguments))$/;
const given = /^(id|pat|params)$/;

/** Returns the value names that the code references, excluding those that it declares itself. */
function findReferencedNames(code: unknown): ReadonlySet<string> {
  const names = new Set<string>();
  const own = new Set<string>();
  const visit = (part: unknown, into: Set<string>): void => {
    if (Array.isArray(part)) for (const each of part) visit(each, into);
    if (typeof part !== "object" || part === null) return;
    const node = part as Node;
    if (node.type === "Identifier") into.add(nameOf(node));
    for (const [field, value] of Object.entries(node)) {
      const isComputed = (value as Node | null)?.type === "Computed";
      if (labels.test(field) && !isComputed) continue;
      visit(value, given.test(field) ? own : into);
    }
  };
  visit(code, names);
  return new Set([...names].filter((name) => !own.has(name)));
}

/**
 * Returns the call path from a declaration to the first matching one, or undefined if there is
 * none.
 */
export function findCallPath(
  from: DeclarationId,
  isLookedFor: (place: DeclarationId) => boolean,
  seen = new Set<DeclarationId>(),
): readonly DeclarationId[] | undefined {
  if (isLookedFor(from)) return [from];
  if (seen.has(from)) return undefined;
  seen.add(from);
  const [file = "", name = ""] = from.split(" ");
  const { imports, declared } = parseSource(file);
  for (const each of declared.get(name) ?? []) {
    const next = imports.get(each) ?? (declared.has(each) ? `${file} ${each}` : undefined);
    const way = next && findCallPath(next, isLookedFor, seen);
    if (way) return [from, ...way];
  }
  return undefined;
}
