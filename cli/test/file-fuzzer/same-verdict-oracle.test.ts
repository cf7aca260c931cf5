import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "./file-run.test-helper.ts";
import { checkSameVerdict } from "./same-verdict-oracle.test-helper.ts";

/** Draws every request as served, and leaves the cells as they are. */
function hideUnservedRequests(page: string): string {
  return page.replace(/(?<=id="results">).*?(?=<\/script>)/s, (json) =>
    JSON.stringify(
      JSON.parse(json, (_, value) =>
        typeof value?.asked === "number" && "fresh" in value
          ? { ...value, fresh: value.asked, stale: 0, late: 0 }
          : value,
      ),
    ),
  );
}

for (const fault of [{ crash: ["leader", "follower"] }, { isolate: "leader" }])
  test(`the compare oracle notices a strip that hides the unserved requests of \`${Object.keys(fault)}\` [slow]`, async (t) => {
    const file = {
      systems: ["dynamodb", "mongodb"],
      workload: { rate: "20/s", writes: "100%" },
      client: { timeout: "1s", retries: false },
      faults: [{ at: "2s", ...fault, for: "6s" }],
      duration: "12s",
    };
    const run = (await runFile(createTestCli(t), file, 1)) as FileRun;
    t.deepEqual(await Array.fromAsync(checkSameVerdict(run)), []);
    const store: FileRun["store"] = async (...args) => {
      const stored = await run.store(...args);
      return { ...stored, read: (name) => hideUnservedRequests(stored.read(name)) };
    };
    const complaints = await Array.fromAsync(checkSameVerdict({ ...run, store }));
    t.regex(complaints.join("\n"), /^strip: .* draws 0 unserved, beside [1-9]/m);
  });
