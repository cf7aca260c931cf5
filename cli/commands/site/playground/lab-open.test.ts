import test from "ava";
import { readDroppedScenario } from "./lab-open.ts";

// Decoding needs the browser bundle, so page.test.ts covers it.
test("a scenario in code is rejected with the command that runs it", async (t) => {
  await t.throwsAsync(readDroppedScenario(new File([], "mine.ts")), { message: /quorate run/ });
});
