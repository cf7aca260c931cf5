/** Extracts tables from a NoSQL Workbench for DynamoDB data model. */

import { asObject, asObjectArray, type JsonObject } from "../parsing.ts";
import type { TableResource } from "./cloudformation.ts";

export const isWorkbench = (document: JsonObject): boolean => Array.isArray(document.DataModel);

export const findWorkbenchTables = ({ DataModel }: JsonObject): readonly TableResource[] =>
  asObjectArray(DataModel).map((table) => ({
    id: String(table.TableName),
    shape: {
      ...table,
      ...convertCommonFields(table),
      AttributeDefinitions: listKeyAttributes(table),
      GlobalSecondaryIndexes: asObjectArray(table.GlobalSecondaryIndexes).map((index) => ({
        ...index,
        // Some Workbench releases omit an index's capacity, so it defaults to the table's.
        ...convertCommonFields({
          ProvisionedCapacitySettings: table.ProvisionedCapacitySettings,
          ...index,
        }),
      })),
    },
  }));

function listKeyAttributes(table: JsonObject): readonly JsonObject[] | undefined {
  const attributes = [table, ...asObjectArray(table.GlobalSecondaryIndexes)]
    .flatMap(({ KeyAttributes }) => asObjectArray(Object.values(asObject(KeyAttributes))))
    .filter(({ AttributeName }) => AttributeName !== undefined);
  if (attributes.some(({ AttributeType }) => AttributeType === undefined)) return undefined;
  return [...new Map(attributes.map((each) => [each.AttributeName, each])).values()];
}

function convertCommonFields(resource: JsonObject): JsonObject {
  const { PartitionKey, SortKey } = asObject(resource.KeyAttributes);
  const { ProvisionedThroughput } = asObject(resource.ProvisionedCapacitySettings);
  const key = (attribute: unknown, KeyType: string): readonly JsonObject[] => {
    const { AttributeName } = asObject(attribute);
    return AttributeName === undefined ? [] : [{ AttributeName, KeyType }];
  };
  return {
    KeySchema: [...key(PartitionKey, "HASH"), ...key(SortKey, "RANGE")],
    ...(ProvisionedThroughput === undefined ? {} : { ProvisionedThroughput }),
  };
}
