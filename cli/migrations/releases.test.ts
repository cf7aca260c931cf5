import { readFileSync } from "node:fs";
import test from "ava";
import { readVersion } from "../process/version.ts";
import { isWrittenBefore, withReleaseCommit } from "./releases.ts";

test("versions are compared as numbers", (t) => {
  t.true(isWrittenBefore({ version: "0.9.0" }, "0.10.0"));
  for (const version of ["0.4.0", "0.4.1", "0.10.0", "0.30.0", "1.0.0"])
    t.false(isWrittenBefore({ version }, "0.4.0"), version);
});

test("every earlier release in the changelog has a commit, and a file keeps its own", (t) => {
  const changelog = readFileSync(new URL("../../CHANGELOG.md", import.meta.url), "utf8");
  for (const version of changelog.match(/(?<=^## )\d+\.\d+\.\d+/gm)!) {
    if (version === readVersion().number) continue;
    t.regex(
      withReleaseCommit<{ version: string; commit?: string }>({ version }).commit ?? "",
      /^[0-9a-f]{7,}$/,
      version,
    );
  }
  t.is(withReleaseCommit({ version: "0.1.0", commit: "a6730c8" }).commit, "a6730c8");
});
