// An unmodified application, with a module-level client that has no configuration.
const { DynamoDBClient } = require("@aws-sdk/client-dynamodb");
const { DynamoDBDocument } = require("@aws-sdk/lib-dynamodb");

const db = DynamoDBDocument.from(new DynamoDBClient({}));

/** Counts twice if the SDK retries after a lost response. */
async function countVisit(id) {
  const { Attributes } = await db.update({
    TableName: "things",
    Key: { id },
    UpdateExpression: "ADD visits :one",
    ExpressionAttributeValues: { ":one": 1 },
    ReturnValues: "ALL_NEW",
  });
  return Attributes.visits;
}

module.exports = { db, countVisit };
