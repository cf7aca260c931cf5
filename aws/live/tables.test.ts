import test from "ava";
import { parseTables } from "../table-files/table-definition.ts";
import { createInitialTables } from "./tables.ts";

const template = `
Resources:
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: !Ref Mode
      ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 7 }
      AttributeDefinitions:
        - { AttributeName: !Ref KeyName, AttributeType: !Ref KeyType }
        - { AttributeName: !Sub "\${IndexKey}", AttributeType: N }
      KeySchema: [{ AttributeName: !Ref KeyName, KeyType: HASH }]
      StreamSpecification: { StreamViewType: !Ref View }
      TableClass: !Ref Class
      GlobalSecondaryIndexes:
        - IndexName: by-key
          KeySchema: [{ AttributeName: !Sub "\${IndexKey}", KeyType: HASH }]
          Projection: { ProjectionType: !Ref Projection }
          ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 }
`;

test("a template's unresolved parameters get the values that its notes announce", async (t) => {
  const tables = parseTables(template).map(({ request }) => request);
  const { account } = await createInitialTables(tables, 0);
  const table = JSON.stringify([...account.tables.values()]);
  for (const value of ["KeyName", "IndexKey", "ALL", "NEW_AND_OLD_IMAGES", "PROVISIONED"])
    t.true(table.includes(`"${value}"`), `${value} is missing from ${table}`);
});
