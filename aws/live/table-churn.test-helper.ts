import { setImmediate as nextLoopTurn } from "node:timers/promises";
import { toMs } from "../../sim/kernel/time.ts";
import { createAccount, noDelays } from "../operations/account.ts";
import { call } from "../operations/call.ts";
import { defineAttributes, defineIndex, defineTable } from "../storage/store.test-helper.ts";
import { toServerSettings } from "./consistency-options.ts";
import { openRegion } from "./open-region.ts";

const features = {
  AttributeDefinitions: defineAttributes({ id: "S", owner: "S" }),
  GlobalSecondaryIndexes: [defineIndex("by-owner", "owner")],
  StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" },
};

/** Opens a calm Region that archives every write at once, and that does not follow real time. */
export function openChurnRegion() {
  const system = { tables: [], ...toServerSettings({ calm: true }), logArchiveBytes: 1_000 };
  const region = openRegion({ seed: 1, startTime: 0, processes: ["suite"], system, calm: true });
  const api = region.createApiRegion(region.processes.get("suite")!);
  const account = createAccount(noDelays);
  const skip = (milliseconds: number) => region.advance(toMs(region.simulation.now) + milliseconds);

  async function send(operation: string, input: object) {
    const pending = call(operation, input, api, account);
    for (; ; skip(1_000)) {
      const response = await Promise.race([pending, nextLoopTurn(undefined)]);
      if (response?.status === 200) return response.body;
      if (response) throw new Error(`${operation}: ${JSON.stringify(response.body)}`);
    }
  }

  async function fillTable(TableName: string): Promise<void> {
    await send("CreateTable", defineTable(TableName, features));
    const TimeToLiveSpecification = { Enabled: true, AttributeName: "until" };
    await send("UpdateTimeToLive", { TableName, TimeToLiveSpecification });
    const Item = { id: { S: "a" }, owner: { S: "b" }, data: { S: "x".repeat(1_000) } };
    await send("PutItem", { TableName, Item });
    await send("Scan", { TableName, IndexName: "by-owner" });
  }

  let tableCount = 0;
  /** Creates, uses and deletes tables. Every second one has the same name. */
  async function churn(count: number): Promise<void> {
    for (const end = tableCount + count; tableCount < end; tableCount += 1) {
      const TableName = tableCount % 2 === 0 ? "reused" : `table${tableCount}`;
      await fillTable(TableName);
      await send("DeleteTable", { TableName });
      skip(500);
    }
  }

  return { simulation: region.simulation, account, skip, send, fillTable, churn };
}
