import test from "ava";
import { listFindingRows } from "../../../../properties/outcome/finding-rows.ts";
import { runFile } from "../../../scenario-file/run-file.test-helper.ts";

const silentBalancer = "faults: [{ at: 500ms, crash: balancer-a, for: 2s }]";

async function findTimeoutRow(lines: string) {
  const file = `systems: [dynamodb]\nworkload: { rate: 10/s }\nduration: 3s\n${lines}`;
  const { result } = await runFile(file);
  return listFindingRows(result.cases[0]!).find(([name]) => name === "timeout")?.[1];
}

test("the output names the assumed timeout only if attempts reached it [slow]", async (t) => {
  t.is(
    await findTimeoutRow(silentBalancer),
    "attempts timed out after an assumed 1\u00a0s; set client.sdk or client.timeout",
  );
  t.is(await findTimeoutRow(""), undefined);
  t.is(await findTimeoutRow(`${silentBalancer}\nclient: { timeout: 1s }`), undefined);
});
