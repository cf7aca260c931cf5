import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import test from "ava";
import { root } from "./paths.js";

const resolve = (path: string) => fileURLToPath(new URL(path, root));
const importOrder: Record<string, Record<string, string>> = createRequire(import.meta.url)(
  resolve("scripts/import-order.cjs"),
);

function drawLayers(): string {
  const layers = Object.entries(importOrder).map(([layer, folders]) => ({
    layer,
    rows: Object.entries(folders).map(([name, text]) => `${name.padEnd(18)}${text}`),
  }));
  return layers
    .flatMap(({ layer, rows }, index) => [
      ...(index === 0 ? [] : ["▲"]),
      `┌─ ${layer}/`,
      ...rows.map((row, at) => `${at < rows.length - 1 ? "│" : "└"}  ${row.replaceAll("`", "")}`),
    ])
    .join("\n");
}

test("the picture in docs/architecture.md shows the import rules [golden]", (t) => {
  const page = resolve("docs/architecture.md");
  const expected = readFileSync(page, "utf8").replace(
    /```\n┌─[^`]*```/,
    `\`\`\`\n${drawLayers()}\n\`\`\``,
  );
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(page, expected);
  t.true(expected.includes(drawLayers()));
  t.is(readFileSync(page, "utf8"), expected, "run `npm run golden`");
});

test("the import check fails on a cycle between two folders, and on an unlisted import of a migration or old names [check]", (t) => {
  const project = mkdtempSync(join(tmpdir(), "quorate-imports-"));
  t.teardown(() => rmSync(project, { recursive: true }));
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  };
  // Each folder imports a type from every other. No file is part of a cycle.
  const pairs = Object.entries(importOrder).flatMap(([layer, contents]) => {
    const folders = [...Object.keys(contents), "new-a", "new-b"];
    return folders.flatMap((from) => {
      const others = folders.filter((to) => to !== from);
      const imports = others.map(
        (to, at) => `import type { T as T${at} } from "../${to}/type.ts";`,
      );
      write(`${layer}/${from}/type.ts`, "export type T = string;");
      write(`${layer}/${from}/user.ts`, imports.join("\n"));
      return others.map((to) => [`${layer}/${from}`, `${layer}/${to}`] as const);
    });
  });
  // The source of `quorate test` is in a folder named "test", but only a layer's own is exempt.
  write("api/type.ts", "export type T = string;");
  write("cli/commands/test/user.ts", 'import type { T } from "../../../api/type.ts";');
  write("cli/test/user.ts", 'import type { T } from "../../api/type.ts";');
  const migrationImports = [
    ["cli/commands/serve/serve.ts", "type.ts", true],
    ["api/stored-results.ts", "type.ts", true],
    ["reports/browser/report.ts", "report-links.ts", true],
    ["reports/browser/report.ts", "type.ts", false],
    ["reports/browser/playground.ts", "report-links.ts", false],
    ["cli/commands/serve/other.ts", "type.ts", false],
    ["api/index.ts", "type.ts", false],
    ["properties/outcome/outcome.ts", "type.ts", false],
  ] as const;
  write("cli/migrations/report-links.ts", "export type T = string;");
  for (const [file] of migrationImports) {
    const lines = migrationImports
      .filter(([other]) => other === file)
      .map(([, to]) => `import "${posix.relative(dirname(file), `cli/migrations/${to}`)}";`);
    write(file, lines.join("\n"));
  }
  const oldNames = "sim/parts/settings/setting-aliases.ts";
  const oldNameImports = [
    ["cli/options/settings.ts", true],
    ["cli/migrations/names.ts", true],
    ["scenarios/engine/run.ts", false],
    ["sim/systems/dynamo/system.ts", false],
  ] as const;
  write(oldNames, "export type T = string;");
  for (const [file] of oldNameImports)
    write(file, `import "${posix.relative(dirname(file), oldNames)}";`);
  const { status, stdout } = spawnSync(
    process.execPath,
    [
      resolve("node_modules/.bin/depcruise"),
      ...["--config", resolve(".dependency-cruiser.cjs"), "api", ...Object.keys(importOrder)],
    ],
    { cwd: project, encoding: "utf8", env: { ...process.env, NO_COLOR: "1" } },
  );
  const isRejected = (from: string, to: string) =>
    stdout.includes(`${from}/user.ts → ${to}/type.ts`);
  t.not(status, 0);
  t.deepEqual(
    pairs.filter(([one, other]) => !isRejected(one, other) && !isRejected(other, one)),
    [],
  );
  t.false(isRejected("cli/commands", "cli/options"));
  t.true(isRejected("cli/migrations", "cli/commands"));
  t.true(isRejected("cli/migrations", "cli/run-store"));
  t.true(isRejected("cli/commands/test", "api"));
  t.false(isRejected("cli/test", "api"));
  for (const [file, to, isAllowed] of migrationImports)
    t.is(!stdout.includes(`${file} → cli/migrations/${to}`), isAllowed, `${file} imports ${to}`);
  for (const [file, isAllowed] of oldNameImports)
    t.is(!stdout.includes(`${file} → ${oldNames}`), isAllowed, file);
});
