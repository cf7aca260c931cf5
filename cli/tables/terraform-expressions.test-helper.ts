/** Generates Terraform expressions, and evaluates them with the table reader and with Terraform. */

import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import seedrandom from "seedrandom";
import { hclParser } from "../../aws/table-files/hcl-parser.ts";
import { createCachedParser } from "../../scenarios/inputs/tables/hcl/hcl-expression.ts";
import { createBudget } from "../../scenarios/inputs/tables/template-budget.ts";
import { evaluate } from "../../scenarios/inputs/tables/terraform-evaluator.ts";
import { indexModule } from "../../scenarios/inputs/tables/terraform-files.ts";
import { createEnvironment } from "../../scenarios/inputs/tables/terraform-scope.ts";

const variables = {
  flags: ["map(string)", "{ small = true, n = 1 }"],
  obj: ["object({ on = bool, n = number })", '{ on = "true", n = "1", wcu = 500 }'],
  tables: [
    "map(object({ hash_key = string }))",
    '{ orders = { hash_key = "id", write_capacity = 500 } }',
  ],
  accounts: ["list(string)", "[111122223333]"],
  any: ["map(any)", '{ name = "x", on = true }'],
  empty: ["list(string)", "[]"],
  nothing: ["list(string)", "null"],
  env: ["any", '"dev"'],
  units: ["map(number)", '{ dev = "5", a = 10 }'],
  sizes: ["set(number)", '[10, "9", 9, 2]'],
  mixed: ["list(any)", '[1, "a", true]'],
  pair: ["tuple([string, number])", '[1, "2"]'],
  indexes: [
    "set(object({ a = string, n = optional(number, 5), b = optional(string) }))",
    '[{ a = "z", n = null }, { a = 1, n = "7" }]',
  ],
  no_text: ["string", "null"],
  no_number: ["number", "null"],
  no_map: ["map(string)", "null"],
};

export const declarations = `${Object.entries(variables)
  .map(([name, [type, value]]) => `variable "${name}" {\ntype = ${type}\ndefault = ${value}\n}\n`)
  .join("")}
locals {
  stage = "dev"
  wcu   = { (local.stage) = 5 }
  named = { "\${var.env}-orders" = 5 }
  m     = { b = 500, a = 5 }
  nul   = { w = null }
}
`;

/** The leaves and the other forms of a number, string, bool, primitive, key, list and map. */
const grammar: Readonly<Record<string, readonly [leaves: string, forms: string]>> = {
  N: [
    '0; 1; 2; 5; 2.5; -1; "5"; var.obj.n; var.pair[1]; var.units.dev',
    "(N + N); (N - N); (N * N); (N / 4); (N % 3); max(N, N); min(N, L...); length(L); length(M); length(S); tonumber(P); (B ? N : N); coalesce(var.no_number, N)",
  ],
  S: [
    '"a"; ""; "5"; "true"; var.env; var.pair[0]; var.flags.small',
    `"x\${P}"; lower(P); upper(S); tostring(P); join("-", L); format("%s-%d", P, N); format("%v", P); "%{if B}a%{else}b%{endif}"`,
  ],
  B: [
    'true; false; var.obj.on; "false"',
    "(P == P); (P != P); (L == L); (M == M); (L != []); (P == null); (N < N); (N >= N); (B && B); (B || B); !B; contains(L, P); can(P); tobool(P); (L == tolist(L))",
  ],
  P: [
    "N; N; S; S; B; null; var.no_text; var.no_number",
    "N; S; B; (B ? P : P); coalesce(P, P); lookup(M, K, P); try(M[K], P); try(M.a, P); L[0]; element(L, N); one(L)",
  ],
  K: ['"a"; "dev"; "n"; "on"; 1; local.stage', 'S; "a"; var.env'],
  L: [
    "[]; [1, 2]; [P]; var.empty; var.nothing; var.accounts; var.sizes; var.mixed; var.pair; var.indexes[*].n",
    "[P, P]; tolist(L); toset(L); concat(L, L); flatten([L, [P]]); keys(M); values(M); (B ? L : L); [for v in L : v if v != P]; [for k, v in M : k]; (L[*]); coalesce(L, L); (tolist([M, M])[*].a)",
  ],
  M: [
    "{}; { a = P }; var.flags; var.obj; var.any; var.units; var.no_map; var.tables.orders; local.wcu; local.named; local.m; local.nul; tolist(var.indexes)[0]",
    `{ (K) = P, b = P }; { "\${K}-x" = P }; merge(M, M); tomap(M); (B ? M : M); { for k, v in M : k => P }; { for v in L : v => N }; merge([M, M]...)`,
  ],
};

/** An error is also a result to compare, so each expression is inside `try`. */
export function generateExpressions(seed: number, count: number): readonly string[] {
  const random = seedrandom(String(seed));
  const pick = (choices: readonly string[]) => choices[Math.floor(random() * choices.length)]!;
  const expand = (symbol: string, depth: number): string =>
    pick(grammar[symbol]![depth > 0 ? 1 : 0].split("; ")).replaceAll(/[A-Z]/g, (each) =>
      expand(each, depth - (random() < 0.5 ? 1 : 3)),
    );
  const expressions = new Set<string>();
  while (expressions.size < count)
    expressions.add(`try(${expand(pick([..."NSBBPPLM"]), 3)}, "error")`);
  return [...expressions];
}

const defineResults = (expressions: readonly string[]) =>
  `${declarations}locals {\n${expressions.map((each, at) => `r${at} = ${each}\n`).join("")}}\n`;

/** An unknown result is undefined. A set becomes a list in Terraform's order. */
export function evaluateWithReader(expressions: readonly string[]): readonly unknown[] {
  const parsed = indexModule([["", hclParser.parseFile("main.tf", defineResults(expressions))]]);
  const budget = createBudget("main.tf");
  const parse = createCachedParser(hclParser, budget);
  const environment = createEnvironment({
    context: {
      budget,
      parse,
      secrets: new Set(),
      workspace: undefined,
      callers: [],
      loadModule: () => undefined,
    },
    source: { hasBlocks: true, parse: () => parsed },
    path: ".",
    prefix: "",
    calls: [],
    results: new Map(),
  });
  return expressions.map((_, at) => {
    const value = evaluate(`\${local.r${at}}`, environment);
    const text = JSON.stringify(
      Array.isArray(value) ? evaluate(`\${[for v in local.r${at} : v]}`, environment) : value,
    );
    return text.includes("${") ? undefined : JSON.parse(text);
  });
}

export function evaluateWithTerraform(
  expressions: readonly string[],
  directory: string,
): readonly unknown[] {
  writeFileSync(join(directory, "main.tf"), defineResults(expressions));
  const output = execFileSync("terraform", ["console", "-no-color"], {
    cwd: directory,
    env: { PATH: process.env.PATH, HOME: directory, CHECKPOINT_DISABLE: "1" },
    input: `jsonencode([${expressions.map((_, at) => `local.r${at}`)}])`,
    encoding: "utf8",
  });
  // Some versions print warnings before the result.
  const result = output.trimEnd().split("\n").at(-1)!;
  return JSON.parse(JSON.parse(result), (_, value) => (value === 0 ? 0 : value));
}
