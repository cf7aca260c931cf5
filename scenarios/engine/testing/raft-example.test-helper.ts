import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { ExecutionContext } from "ava";
import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import { consumer } from "./consumer.test-helper.ts";

/** Loads `docs/example/raft.ts` from a folder in which it can import "quorate". */
export async function loadRaftExample(t: ExecutionContext): Promise<SystemUnderTest> {
  const file = join(consumer(t).directory, "raft.ts");
  copyFileSync(new URL("../../../docs/example/raft.ts", import.meta.url), file);
  return (await import(pathToFileURL(file).href)).default;
}
