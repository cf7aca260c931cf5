/** Runs `quorate plan` on the files and options of the playground's second tab. */

import { CommanderError } from "commander";
import { isModuleFile } from "../../../../aws/table-files/table-files.ts";
import type {
  DroppedFile,
  PlanTabReply,
  PlanTabRequest,
} from "../../../../reports/browser/plan-tab-request.ts";
import { renderPlan, renderPlanContent } from "../../../../reports/plan/page.ts";
import { markup } from "../../../../reports/text/escape.ts";
import { AmbiguousTableError } from "../../../../scenarios/inputs/tables/find-tables.ts";
import { countOf } from "../../../../sim/parts/text/number-text.ts";
import { tryReadText } from "../../../files/folders.ts";
import { readWorkloadFile } from "../../../options/workload-input.ts";
import { UsageError } from "../../../process/usage-error.ts";
import { readTable } from "../../../tables/read-table.ts";
import type { Io, Screen } from "../../../terminal/io.ts";
import { createPlanCommand } from "../../plan/plan-options.ts";
import { createPageOptions } from "../../plan/plan-page.ts";
import { type PlanFlags, readPlanRequest, runPlan } from "../../plan/plan-request.ts";
import { withFiles } from "./memory-files.ts";

type PlanInput = Omit<PlanTabRequest, "terraformParser">;

/** @throws UsageError with the command line's message for invalid input */
export function planFiles(request: PlanInput): PlanTabReply {
  try {
    return createPlan(request);
  } catch (error) {
    const { cause } = error as Error;
    if (cause instanceof AmbiguousTableError) return { content: renderTableList(cause.tables) };
    if (error instanceof CommanderError) return { content: renderHelp() };
    throw error;
  }
}

const renderTableList = (names: readonly string[]): string =>
  markup`<p>The file defines ${countOf(names.length, "table")}. Select one:</p><p class="plan-tables">${names.map((name) => markup`<button type="button" data-table="${name}">${name}</button>`)}</p>`
    .markup;

const renderHelp = (): string =>
  markup`<pre class="wide" tabindex="0">${createPlanCommand(io).helpInformation()}</pre>`.markup;

function createPlan({ tables, traffic, tableName, options }: PlanInput): PlanTabReply {
  const files = [...tables, ...traffic];
  validateFiles(files, traffic.length);
  return withFiles(files, () => {
    const table = chooseTableFile(tables);
    if (table === undefined && tableName !== "") {
      throw new UsageError("a table name needs a table definition: drop one, or clear the name");
    }
    const flags = parseOptions(options);
    const typedSelector = table && matchDroppedFile("--table", flags.table, table);
    if (traffic[0]) matchDroppedFile("--workload", flags.workload, traffic[0]);
    const selector =
      tableName === "" ? typedSelector : findSelector(tableName, table!) || `#${tableName}`;
    const request = explainMisplacedFile(table, traffic[0], () =>
      readPlanRequest(io, {
        ...flags,
        ...(table && { table: `${table.name}${selector}` }),
        ...(traffic[0] && { workload: traffic[0].name }),
      }),
    );
    const result = runPlan(request);
    const { plan } = result;
    const page = createPageOptions(request, result);
    return { content: renderPlanContent(plan, page).markup, page: renderPlan(plan, page) };
  });
}

function validateFiles(files: readonly DroppedFile[], trafficFiles: number): void {
  if (trafficFiles > 1) throw new UsageError(`expected one traffic file, not ${trafficFiles}`);
  const names = files.map(({ name }) => name);
  const repeated = names.find((name, index) => names.indexOf(name) !== index);
  if (repeated !== undefined) throw new UsageError(`two files are named ${repeated}`);
}

/** Returns the "#TABLE" or "" that follows the file's name, or undefined for another path. */
function findSelector(path: string, { name }: DroppedFile): string | undefined {
  const typed = path.replace(/^.*[/\\]/, "");
  return typed === name || typed.startsWith(`${name}#`) ? typed.slice(name.length) : undefined;
}

/** A pasted command may name the dropped file. Returns the "#TABLE" that follows it, or "". */
function matchDroppedFile(flag: string, path: string | undefined, file: DroppedFile): string {
  if (path === undefined) return "";
  const selector = findSelector(path, file);
  if (selector !== undefined) return selector;
  throw new UsageError(`${flag} conflicts with the dropped file: remove one of them`);
}

/** Calls `read`. If it fails because a file was dropped in the wrong box, reports that instead. */
function explainMisplacedFile<Result>(
  table: DroppedFile | undefined,
  traffic: DroppedFile | undefined,
  read: () => Result,
): Result {
  try {
    return read();
  } catch (error) {
    if (table && succeeds(() => readWorkloadFile(io, table.name, { scale: 1, flags: {} }))) {
      throw new UsageError(`${table.name} is traffic, not a table definition: use the other box`);
    }
    if (traffic && succeeds(() => readTable(io, traffic.name))) {
      throw new UsageError(`${traffic.name} is a table definition, not traffic: use the other box`);
    }
    throw error;
  }
}

function succeeds(read: () => unknown): boolean {
  try {
    read();
    return true;
  } catch {
    return false;
  }
}

/** Several files must form a Terraform module. Its first file with a table is the table file. */
function chooseTableFile(files: readonly DroppedFile[]): DroppedFile | undefined {
  if (files.length <= 1) return files[0];
  const foreign = files.find(({ name }) => !isModuleFile(name));
  const sourceFiles = files.filter(({ name }) => /\.tf(?:\.json)?$/.test(name));
  if (foreign && /\.tfvars(?:\.json)?$/.test(foreign.name)) {
    throw new UsageError(
      `${foreign.name} is not loaded automatically by Terraform: rename it to ${foreign.name.replace(".tfvars", ".auto.tfvars")}`,
    );
  }
  if (foreign !== undefined || sourceFiles.length === 0) {
    throw new UsageError(
      `${(foreign ?? files[0]!).name} is not a Terraform source file: expected one table definition, or the .tf and .tfvars files of one module`,
    );
  }
  return (
    sourceFiles.find(({ name }) => /dynamodb[-_]table/.test(tryReadText(name) ?? "")) ??
    sourceFiles[0]
  );
}

function parseOptions(text: string): PlanFlags {
  // A text field joins the lines of a pasted command, and keeps their backslashes.
  const options = text.replace(/^\s*(?:\$ )?(?:npx )?(?:quorate )?plan\b|(?<=\s)\\(?=\s|--)/g, "");
  // The error for an unknown option recommends --help-all.
  return createPlanCommand(io)
    .configureOutput({ writeOut: () => {} })
    .parse(splitArguments(options.replace(/--help-all\b/, "--help")), { from: "user" })
    .opts<PlanFlags>();
}

/** Splits text as a shell does, so that options can be copied from a command line. */
function splitArguments(text: string): readonly string[] {
  const word = /(?:[^\s"']|"[^"]*"|'[^']*')+/g;
  if (/["']/.test(text.replace(word, ""))) throw new UsageError("a quotation mark is not closed");
  return (text.match(word) ?? []).map((each) => each.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}

/** Stands in for I/O that a plan never uses: it prints nothing, and its seed defaults to 1. */
const unavailable = (): never => {
  throw new Error("the playground has no terminal, clock or random seed");
};

const screen: Screen = {
  write: unavailable,
  isClosed: false,
  isTerminal: false,
  columns: undefined,
};

const io: Io = {
  out: screen,
  err: screen,
  environment: {},
  directory: "/",
  scenarios: new URL("file:///"),
  now: unavailable,
  drawSeed: unavailable,
  askedToEnd: unavailable,
};
