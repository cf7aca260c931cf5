/** Tables of a data model of NoSQL Workbench for DynamoDB. */

import { type Part, partOf, partsIn } from "../parsing.ts";
import type { FoundTable } from "./cloudformation.ts";

export const isWorkbench = (document: Part): boolean => Array.isArray(document.DataModel);

export const tablesInModel = ({ DataModel }: Part): readonly FoundTable[] =>
  partsIn(DataModel).map((table) => ({
    id: String(table.TableName),
    shape: {
      ...table,
      ...commonOf(table),
      AttributeDefinitions: listKeyAttributes(table),
      GlobalSecondaryIndexes: partsIn(table.GlobalSecondaryIndexes).map((index) => ({
        ...index,
        // Not every release of the Workbench writes down an index's own.
        ...commonOf({ ProvisionedCapacitySettings: table.ProvisionedCapacitySettings, ...index }),
      })),
    },
  }));

function listKeyAttributes(table: Part): readonly Part[] | undefined {
  const attributes = [table, ...partsIn(table.GlobalSecondaryIndexes)]
    .flatMap(({ KeyAttributes }) => partsIn(Object.values(partOf(KeyAttributes))))
    .filter(({ AttributeName }) => AttributeName !== undefined);
  if (attributes.some(({ AttributeType }) => AttributeType === undefined)) return undefined;
  return [...new Map(attributes.map((each) => [each.AttributeName, each])).values()];
}

function commonOf(of: Part): Part {
  const { PartitionKey, SortKey } = partOf(of.KeyAttributes);
  const { ProvisionedThroughput } = partOf(of.ProvisionedCapacitySettings);
  const key = (attribute: unknown, KeyType: string): readonly Part[] => {
    const { AttributeName } = partOf(attribute);
    return AttributeName === undefined ? [] : [{ AttributeName, KeyType }];
  };
  return {
    KeySchema: [...key(PartitionKey, "HASH"), ...key(SortKey, "RANGE")],
    ...(ProvisionedThroughput === undefined ? {} : { ProvisionedThroughput }),
  };
}
