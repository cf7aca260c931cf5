import assert from "node:assert/strict";
import test from "node:test";
import { checkConformance } from "quorate";
import { primaryBackup } from "./primary-backup.ts";

test("primary-backup conforms", () => {
  for (const { name, verdict, reason } of checkConformance(primaryBackup.with({ waits: "on" }))) {
    assert.equal(verdict, "holds", `${name}: ${reason}`);
  }
});
