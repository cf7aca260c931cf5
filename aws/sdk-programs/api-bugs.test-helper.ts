/** Programs that rely on more than the API reference promises, each with its fixed version. */

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { DynamoDB, type TransactionCanceledException } from "@aws-sdk/client-dynamodb";
import type { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { connect } from "./known-bugs.test-helper.ts";
import type { Program } from "./run-program.ts";

const TableName = "books";
export const books = {
  TableName,
  BillingMode: "PAY_PER_REQUEST" as const,
  AttributeDefinitions: [
    { AttributeName: "shelf", AttributeType: "S" as const },
    { AttributeName: "slot", AttributeType: "N" as const },
  ],
  KeySchema: [
    { AttributeName: "shelf", KeyType: "HASH" as const },
    { AttributeName: "slot", KeyType: "RANGE" as const },
  ],
};
const keys = [1, 2, 3, 4].map((slot) => ({ shelf: "a", slot }));
const Key = keys[0]!;
const ConsistentRead = true;

async function putAll(db: DynamoDBDocument, items: readonly object[]): Promise<void> {
  for (const Item of items) await db.put({ TableName, Item });
}

const read = async (db: DynamoDBDocument) =>
  (await db.get({ TableName, Key, ConsistentRead })).Item;

async function countItems(db: DynamoDBDocument, ExclusiveStartKey?: object): Promise<number> {
  const page = await db.scan({ TableName, ConsistentRead, ExclusiveStartKey });
  return page.Count! + (page.LastEvaluatedKey ? await countItems(db, page.LastEvaluatedKey) : 0);
}

interface ApiBug {
  /** The weakest mode that finds the bug. */
  readonly mode: "random" | "strict";
  /** The fault that remains after shrinking, apart from its target. */
  readonly fault: object;
  create(isFixed: boolean): Program;
}

export const apiBugs: Readonly<Record<string, ApiBug>> = {
  "batch results matched to keys by position": {
    mode: "random",
    fault: { kind: "reorder", of: "batch-items" },
    create: (isFixed) => async (world) => {
      const db = connect(world);
      const Keys = [..."abcdef"].map((shelf) => ({ shelf, slot: 1 }));
      await putAll(db, Keys);
      const { Responses } = await db.batchGet({
        RequestItems: { books: { Keys, ConsistentRead } },
      });
      const shelves = Responses!.books!.map(({ shelf }) => shelf);
      if (isFixed) shelves.sort();
      if (shelves.length === Keys.length) assert.equal(shelves.join(""), "abcdef", "the bug");
    },
  },

  "a set used as a list": {
    mode: "random",
    fault: { kind: "reorder", of: "sets" },
    create: (isFixed) => async (world) => {
      const db = connect(world);
      const authors = ["Achebe", "Mann", "Woolf"];
      await putAll(db, [{ ...Key, authors: isFixed ? authors : new Set(authors) }]);
      assert.deepEqual([...(await read(db))!.authors], authors, "the bug");
    },
  },

  "maps compared as JSON": {
    mode: "random",
    fault: { kind: "reorder", of: "attributes" },
    create: (isFixed) => async (world) => {
      const db = connect(world);
      const size = { height: 24, width: 16 };
      await putAll(db, [{ ...Key, size }]);
      const stored = (await read(db))!.size;
      if (isFixed) assert.deepEqual(stored, size);
      else assert.equal(JSON.stringify(stored), JSON.stringify(size), "the bug");
    },
  },

  "ignored errors of single statements": {
    mode: "random",
    fault: { kind: "fail-statements" },
    create: (isFixed) => async (world) => {
      const db = connect(world);
      let Statements = keys.map(({ slot }) => ({
        Statement: `INSERT INTO books VALUE {'shelf': 'a', 'slot': ${slot}}`,
      }));
      do {
        const { Responses } = await db.batchExecuteStatement({ Statements });
        const codes = Responses!.map((response) => response.Error?.Code ?? "DuplicateItem");
        Statements = Statements.filter((_, index) => codes[index] !== "DuplicateItem");
      } while (isFixed && Statements.length > 0);
      assert.equal(await countItems(db), 4, "the bug");
    },
  },

  "every cancellation taken for a failed condition": {
    mode: "strict",
    fault: { kind: "cancel-transaction" },
    create: (isFixed) => async (world) => {
      const db = connect(world);
      const Put = { TableName, Item: Key, ConditionExpression: "attribute_not_exists(shelf)" };
      const claim = (): Promise<unknown> =>
        db
          .transactWrite({ TransactItems: [{ Put }] })
          .catch((error: TransactionCanceledException) => {
            if (error.name !== "TransactionCanceledException") throw error;
            const isTaken = error.CancellationReasons![0]!.Code === "ConditionalCheckFailed";
            return isFixed && !isTaken ? claim() : undefined;
          });
      await claim();
      assert.ok(await read(db), "the bug");
    },
  },

  "an unread second page": {
    mode: "strict",
    fault: { kind: "short-page" },
    create: (isFixed) => async (world) => {
      const db = connect(world);
      await putAll(db, keys);
      const count = isFixed
        ? await countItems(db)
        : (await db.scan({ TableName, ConsistentRead })).Count;
      assert.equal(count, 4, "the bug");
    },
  },

  "a new table expected to be visible at once": {
    mode: "strict",
    fault: { kind: "reject", error: "ResourceNotFoundException" },
    create: (isFixed) => async (world) => {
      const db = new DynamoDB(world.client);
      const ignore = (name: string) => (error: Error) => assert.equal(error.name, name);
      await db.createTable({ ...books, TableName: "new" }).catch(ignore("ResourceInUseException"));
      while (
        !(await db.describeTable({ TableName: "new" }).catch(ignore("ResourceNotFoundException")))
      ) {
        assert.ok(isFixed, "the bug");
        await sleep(1_000);
      }
    },
  },
};
