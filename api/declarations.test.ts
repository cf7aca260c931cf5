/** Tests the declaration files that the build emits, as a user's TypeScript project sees them. */

import { spawnSync } from "node:child_process";
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import { protocolTemplate } from "../cli/commands/new/protocol-template.ts";
import { scenarioTemplate } from "../cli/commands/new/scenario-template.ts";
import { readProtocolGuide } from "../scenarios/engine/testing/protocol-guide.test-helper.ts";
import {
  inspectProject,
  listExports,
  listKeyComments,
  listTypeEscapes,
  listUnexportedTypes,
} from "./declarations.test-helper.ts";
import { listSupportingTypes } from "./reference.test-helper.ts";
import * as typedPrograms from "./typed-programs.test-helper.ts";

const root = fileURLToPath(new URL("../", import.meta.url));
const entryPoints = ["index", "tools", "aws"];

function runCompiler(t: ExecutionContext, configFile: string, config: object): void {
  writeFileSync(configFile, JSON.stringify(config));
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const { status, stdout } = spawnSync(process.execPath, [compiler, "-p", configFile], {
    encoding: "utf8",
  });
  t.is(status, 0, stdout);
}

const typeRoots = [join(root, "node_modules/@types")];
let sharedFolder: string | undefined;

test.after.always(() => {
  if (sharedFolder !== undefined) rmSync(sharedFolder, { recursive: true });
});

/** Returns a folder that has the package's declarations, which are emitted only once. */
function installDeclarations(t: ExecutionContext): string {
  if (sharedFolder !== undefined) return sharedFolder;
  const directory = mkdtempSync(join(tmpdir(), "quorate-types-"));
  sharedFolder = directory;
  const installed = join(directory, "node_modules/quorate");
  mkdirSync(installed, { recursive: true });
  copyFileSync(join(root, "package.json"), join(installed, "package.json"));
  symlinkSync(join(root, "node_modules"), join(installed, "node_modules"), "junction");
  for (const name of ["ava", "@fast-check"])
    symlinkSync(
      join(root, "node_modules", name),
      join(directory, "node_modules", name),
      "junction",
    );
  // A linked package keeps its own fast-check. TypeScript would merge two copies of one version.
  const copy = join(directory, "node_modules/fast-check");
  cpSync(join(root, "node_modules/fast-check"), copy, { recursive: true });
  const manifest = JSON.parse(readFileSync(join(copy, "package.json"), "utf8"));
  writeFileSync(join(copy, "package.json"), JSON.stringify({ ...manifest, version: "4.99.0" }));
  symlinkSync(
    join(root, "node_modules/pure-rand"),
    join(directory, "node_modules/pure-rand"),
    "junction",
  );
  runCompiler(t, join(directory, "build.json"), {
    extends: join(root, "tsconfig.build.json"),
    compilerOptions: {
      typeRoots,
      outDir: join(installed, "dist"),
      emitDeclarationOnly: true,
      noCheck: true,
      incremental: false,
      tsBuildInfoFile: null,
    },
    include: entryPoints.map((name) => join(root, `api/${name}.ts`)),
  });
  return directory;
}

/** Creates a project that has the package's declarations and these files, and compiles it. */
function compileProject(t: ExecutionContext, files: Readonly<Record<string, string>>) {
  const directory = mkdtempSync(join(installDeclarations(t), "project-"));
  const installed = join(directory, "../node_modules/quorate");
  for (const [name, text] of Object.entries({ ...files, "package.json": '{ "type": "module" }' }))
    writeFileSync(join(directory, name), text);
  const declarations = entryPoints.map((name) => join(installed, `dist/api/${name}.d.ts`));
  const configFile = join(directory, "tsconfig.json");
  runCompiler(t, configFile, {
    extends: join(root, "tsconfig.json"),
    compilerOptions: { typeRoots, rootDir: ".", incremental: false, tsBuildInfoFile: null },
    include: [],
    files: [...Object.keys(files), ...declarations],
  });
  return { configFile, declarations };
}

test("every type that a public signature mentions is exported and documented [check]", (t) => {
  const { configFile, declarations } = compileProject(t, {
    "hidden.ts": `import type { Step } from "quorate";
      interface Inner { step: Step }
      type Outer = Inner[];
      export declare function run(options: { list: Outer }): void;`,
  });
  const [main = ""] = declarations;
  const reference = readFileSync(join(root, "docs/generated/api.md"), "utf8");
  const declaredNames = /(?<=^(?:const|(?:async )?function\*?|class|interface|type) |^\| `)\w+/gm;
  const documented = [...(reference.match(declaredNames) ?? []), ...listSupportingTypes()];
  inspectProject(configFile, (project) => {
    for (const entryPoint of declarations) {
      const missing = listUnexportedTypes(project, entryPoint, main);
      t.deepEqual(missing, [], "export these in api/types/, and then run `npm run golden`");
      const names = listExports(project, entryPoint).map(({ name }) => name);
      t.deepEqual(
        names.filter((name) => !documented.includes(name)),
        [],
      );
    }
    const hidden = listUnexportedTypes(project, join(dirname(configFile), "hidden.ts"), main);
    t.deepEqual(hidden, ["Outer in hidden.ts, used by run", "Inner in hidden.ts, used by Outer"]);
  });
});

/** The compiler reports an `@ts-expect-error` line that has no error. */
const statusTypes = `import { place, protocol, type Deployment, type Role, statusOf, toAddress } from "quorate";
declare const leader: Role<{ term: number }, { kind: "a" }, never, object>;
declare const proxy: Role<{ port: number }, { kind: "b" }, never, object>;
declare const deploy: () => Deployment;
const show = (value: number) => ({ text: String(value), state: "serving" }) as const;

protocol({ name: "", deploy, status: [statusOf(leader, ({ term }) => show(term)), statusOf(proxy, ({ port }) => show(port))] });
// @ts-expect-error
statusOf(leader, ({ port }) => show(port));

protocol({ name: "", deploy, status: (_role, state: { term: number }) => show(state.term) });
protocol({ name: "", deploy, status: (_role, state) => show(state as number) });
const at = { address: toAddress("a"), machine: "a", setup: {} };
[place({ ...at, role: leader })].push(place({ ...at, role: proxy }));
`;

test("the protocol guide and the templates compile strictly, without casts or any [check]", (t) => {
  const files = {
    ...readProtocolGuide().files,
    "topics.ts": readFileSync(join(root, "docs/example/topics.ava.ts"), "utf8"),
    "store.ts": protocolTemplate("store", "ts"),
    "scenario.ts": scenarioTemplate("mine"),
  };
  const { configFile } = compileProject(t, {
    ...files,
    "status.ts": statusTypes,
    "escapes.ts": "export const list: any = [[1] as const, [2][0]! as number];",
  });
  inspectProject(configFile, (project) => {
    const list = (name: string) => listTypeEscapes(project, join(dirname(configFile), name));
    t.deepEqual(Object.keys(files).flatMap(list), []);
    t.deepEqual(list("escapes.ts"), ["any", "[2][0]! as number", "[2][0]!"]);
  });
});

test("descriptions are typed and documented, also with a second copy of fast-check [check]", (t) => {
  const files = Object.entries(typedPrograms).map(([name, text]) => [`${name}.ts`, text]);
  const { configFile } = compileProject(t, Object.fromEntries(files));
  inspectProject(configFile, (project) => {
    const comments = listKeyComments(project, join(dirname(configFile), "documentedKeys.ts"));
    t.regex(comments["File.duration"]!, /^The length of the workload/);
    t.regex(comments["File.systems.*.settings.leaderLease"]!, /^dynamodb: .* Default/);
    t.regex(comments["File.faults.*.machine"]!, /the machine that crashes/);
    t.deepEqual(
      Object.keys(comments).filter((key) => comments[key] === ""),
      [],
    );
  });
});

test("the guide's excerpt is part of the Raft example", (t) => {
  const { files, excerpt } = readProtocolGuide();
  t.true(files["raft.ts"].includes(excerpt.replaceAll(/^(?=.)/gm, "  ")));
});
