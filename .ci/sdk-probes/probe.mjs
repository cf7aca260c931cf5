// Usage: node probe.mjs LIBRARIES ENDPOINT CLIENTS TABLE... See scenarios/validation/dynamodb/sdk-presets.test.ts.
import { createRequire } from "node:module";

const [libraries, endpoint, clients, ...tables] = process.argv.slice(2);
const require = createRequire(`${libraries}/`);
const { DynamoDB } = require("@aws-sdk/client-dynamodb");
console.log(require("@aws-sdk/client-dynamodb/package.json").version);

let backoffs = [];
const { setTimeout } = globalThis;
globalThis.setTimeout = (callback, delay, ...rest) => {
  if (!/retry/i.test(new Error().stack.split("\n").slice(2, 5).join())) {
    return setTimeout(callback, delay, ...rest);
  }
  backoffs.push(delay);
  return setImmediate(callback);
};

for (let client = 0; client < Number(clients); client += 1) {
  const db = new DynamoDB({ endpoint });
  for (const TableName of tables) {
    backoffs = [];
    await db.getItem({ TableName, Key: { id: { S: "a" } } }).catch((error) => {
      if (!error.$metadata?.httpStatusCode) throw error;
    });
    console.log(JSON.stringify(backoffs));
  }
  db.destroy();
}
