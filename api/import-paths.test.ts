import { createRequire } from "node:module";
import test from "ava";
import { consumer } from "../scenarios/engine/testing/consumer.test-helper.ts";

test("only the documented paths can be imported", (t) => {
  const { resolve } = createRequire(`${consumer(t).directory}/`);
  t.notThrows(() => resolve("quorate/scenarios/network-partition"));
  for (const path of [
    "properties/bill",
    "properties/model-checker/client-environment",
    "sim/kernel/random",
    "cli/main",
    "dist/api/index.js",
  ])
    t.throws(() => resolve(`quorate/${path}`), { code: "ERR_PACKAGE_PATH_NOT_EXPORTED" }, path);
  for (const path of ["scenarios/scenario", "scenarios/engine/run"])
    t.throws(() => resolve(`quorate/${path}`), { code: "MODULE_NOT_FOUND" }, path);
});
