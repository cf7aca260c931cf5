/** Reports the child modules of Terraform source code, which are not read. */

import { asObject, type JsonObject } from "../parsing.ts";
import { describeUnreadScaling } from "./missing-values.ts";
import { type Note, warnIgnored } from "./notes.ts";
import type { TableResource } from "./table-resource.ts";
import type { TemplateBudget } from "./template-budget.ts";
import { listSection } from "./terraform-evaluator.ts";
import { firstBlock, tableType } from "./terraform-resource.ts";

const capacityArgument = /(?:read|write).*(?:min|max|capacity)|(?:min|max).*(?:read|write)|[rw]cu/;

/**
 * Returns a function that lists the notes for a table. A module can scale a table only if it
 * receives the table or its name. So do the modules of the application, so the module must also be
 * about DynamoDB, scaling or capacity.
 */
export function createModuleAudit(
  files: readonly JsonObject[],
  assignments: readonly JsonObject[],
  budget: TemplateBudget,
  explainEmptyModule: (name: string, body: JsonObject) => readonly Note[] | undefined,
) {
  const definitions = new Map<string, unknown>([
    ...listSection(files, "locals").map(([name, value]) => [`local.${name}`, value] as const),
    ...[
      ...listSection(files, "variable").map(([name, each]) => [name, firstBlock(each).default]),
      ...assignments.flatMap(Object.entries),
    ].map(([name, value]) => [`var.${name}`, value] as const),
  ]);
  /** Returns the JSON of a value and of the locals and variables that it refers to. */
  const expand = (value: unknown): string => {
    const texts = new Set([JSON.stringify(value)]);
    for (const text of texts) {
      for (const [reference] of budget.read(text).matchAll(/\b(?:local|var)\.[\w-]+/g))
        texts.add(budget.read(JSON.stringify(definitions.get(reference) ?? null)));
    }
    return [...texts].join();
  };
  const modules = listSection(files, "module").flatMap(([name, blocks]) => {
    const { source, depends_on: _, ...inputs } = firstBlock(blocks);
    const isRelated =
      /dynamo|scal/i.test(`${name} ${source}`) ||
      Object.keys(inputs).some((key) => capacityArgument.test(key));
    if (!isRelated) return [];
    const emptyNotes = explainEmptyModule(name, inputs);
    return { address: `module.${name}`, source: String(source), text: expand(inputs), emptyNotes };
  });
  const tables = new Map(
    listSection(files, "resource").flatMap(([type, named]) =>
      type === tableType ? Object.entries(asObject(named)) : [],
    ),
  );
  return ({ id, shape }: TableResource): readonly Note[] =>
    budget.read(modules).flatMap(({ address, source, text, emptyNotes }) => {
      const names = [shape.TableName, firstBlock(tables.get(id)).name ?? id];
      const receivesTable =
        text.match(/\baws_dynamodb_table\.[\w-]+/g)?.includes(`${tableType}.${id}`) ||
        names.some((name) => text.includes(`"${name}"`) || text.includes(`"table/${name}`));
      if (emptyNotes !== undefined) return receivesTable ? emptyNotes : [];
      const note = warnIgnored(
        address,
        `Ignored ${address}: modules are read only from a plan (terraform show -json PLAN).`,
      );
      if (receivesTable) return { ...note, ...describeUnreadScaling(address) };
      return /dynamo/i.test(source) ? note : [];
    });
}
