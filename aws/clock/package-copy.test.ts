import test from "ava";
import { requireSameCopy } from "./package-copy.ts";

test("a setup line from another installation is rejected", (t) => {
  t.throws(() => requireSameCopy("file:///project/node_modules/quorate/dist/"), {
    message: /loaded from file:\/\/\/project\/.*expected one copy/,
  });
  t.notThrows(() => requireSameCopy(new URL("../../", import.meta.url).href));
});
