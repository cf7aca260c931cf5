import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../commands.test-helper.ts";
import { memoryIo } from "../memory-io.test-helper.ts";
import { readTable } from "./read-table.ts";
import { defineScaling } from "./terraform-scaling.test-helper.ts";

function read(t: ExecutionContext, main: string, others: Record<string, string> = {}, which = "") {
  const { directory } = createTestCli(t);
  for (const [name, text] of Object.entries({ "main.tf": main, ...others })) {
    writeFileSync(join(directory, name), text);
  }
  return readTable(memoryIo({ directory }), `main.tf${which}`);
}

const table = (body: string, id = "orders") => `
resource "aws_dynamodb_table" "${id}" {
  name     = "orders"
  hash_key = "id"
  ${body}
}
`;
const onDemand = (body: string) => table(`billing_mode = "PAY_PER_REQUEST"\n${body}`);
const fixed = "read_capacity = 5\nwrite_capacity = 5";

const target = (id: string, max: number) => `
resource "aws_appautoscaling_target" "${id}" {
  service_namespace  = "dynamodb"
  resource_id        = "table/\${aws_dynamodb_table.${id}.name}"
  scalable_dimension = "dynamodb:table:WriteCapacityUnits"
  min_capacity       = 10
  max_capacity       = ${max}
}
`;

test("Terraform source is read with the variables, locals and auto scaling of its directory", (t) => {
  const main = table(`
  read_capacity  = var.stage == "prod" ? local.units * 2 : 1
  write_capacity = local.units
  table_class    = "STANDARD_INFREQUENT_ACCESS"
  stream_enabled = "true"
  stream_view_type = "KEYS_ONLY"
  replica { region_name = "us-west-2" }
  dynamic "global_secondary_index" {
    for_each = var.indexes
    content {
      name            = "by-\${global_secondary_index.key}"
      hash_key        = global_secondary_index.key
      range_key       = lookup(global_secondary_index.value, "sort", null)
      projection_type = "KEYS_ONLY"
      read_capacity   = global_secondary_index.value.units
      write_capacity  = global_secondary_index.value["units"]
    }
  }`);
  const described = read(t, main, {
    "variables.tf": `
provider "aws" { region = "eu-west-1" }
variable "stage" { default = "dev" }
variable "indexes" { default = { day = { units = 3 } } }
locals { units = 20 }`,
    "terraform.tfvars": 'stage = "prod"',
    "scaling.tf": `${target("orders", 400)}
resource "aws_appautoscaling_policy" "writes" {
  service_namespace  = aws_appautoscaling_target.orders.service_namespace
  resource_id        = aws_appautoscaling_target.orders.resource_id
  scalable_dimension = aws_appautoscaling_target.orders.scalable_dimension
  target_tracking_scaling_policy_configuration { target_value = 55 }
}`,
  });
  const { noteDetails, ...fields } = described;
  t.like(noteDetails, [{ subject: "var.stage" }, { subject: "var.indexes" }]);
  t.deepEqual(fields, {
    name: "orders",
    partitionKey: "id",
    capacity: {
      mode: "provisioned",
      read: 40,
      write: 20,
      scaling: { write: { least: 10, most: 400, target: 0.55 } },
    },
    indexes: [
      {
        name: "by-day",
        kind: "global",
        partitionKey: "day",
        projection: "keys-only",
        capacity: { mode: "provisioned", read: 3, write: 3 },
      },
    ],
    tableClass: "standard-ia",
    stream: "keys-only",
    regions: ["eu-west-1", "us-west-2"],
    notes: ["Read variables from terraform.tfvars.", "Assumed the defaults: var.indexes."],
  });
});

test("two table resources with the same table name keep their own auto scaling", (t) => {
  const scaled = (id: string, max: number) =>
    table(fixed, id) + defineScaling(id, `table/\${aws_dynamodb_table.${id}.name}`, [10, max]);
  const source = scaled("east", 50) + scaled("west", 60);
  t.is(read(t, source, {}, "#east").capacity.scaling?.write?.most, 50);
  t.is(read(t, source, {}, "#west").capacity.scaling?.write?.most, 60);
});

test("for_each defines a table for each element", (t) => {
  const source = onDemand('for_each = toset(["red", "blue"])').replace('= "orders"', "= each.key");
  t.is(read(t, source, {}, "#blue").name, "blue");
});

test("a Terraform value that the source does not determine is a note or an error", (t) => {
  for (const body of [
    "range_key = var.open",
    "table_class = var.open",
    'stream_enabled = var.open\nstream_view_type = "KEYS_ONLY"',
    "count = var.open ? 1 : 0",
    "global_secondary_index = [var.open]",
    'dynamic "replica" {\nfor_each = var.open\ncontent { region_name = replica.value }\n}',
    'dynamic "ttl" {\nfor_each = [for each in var.open : each]\ncontent { enabled = true }\n}',
  ]) {
    t.regex(String(read(t, onDemand(body)).notes), /var\.open/, body);
  }
  t.throws(
    () => read(t, `${table("read_capacity = local.a\nwrite_capacity = 1")}locals { a = local.a }`),
    { message: /the definition of local\.a is circular/ },
  );
  t.throws(() => read(t, table("read_capacity = var.open\nwrite_capacity = 1")), {
    message: /var\.open.*a value in terraform\.tfvars/,
  });
});

test("invalid syntax and tables in modules are rejected with the cause", (t) => {
  t.throws(() => read(t, onDemand("ttl {")), {
    message: /^cannot parse main\.tf as Terraform source code: main\.tf:2,.*Unclosed/,
  });
  const { message } = t.throws(() => read(t, onDemand('a = "open\nb = "x"\nc = "y"')));
  t.is(message.match(/Invalid multi-line string/g)?.length, 1);
  t.throws(() => read(t, 'module "table" {\nsource = "./dynamodb"\n}'), {
    message: /terraform show -json PLAN/,
  });
  t.regex(String(read(t, onDemand(""), { "broken.tf": "locals {" }).notes), /Ignored broken\.tf/);
});

test("a reusable module keeps the auto scaling that it selects with try and merge", (t) => {
  const source = `
variable "limits" { default = { max = 90 } }
${table(`count = 0\n${fixed}`, "unused")}
${table(`count = 2 >= 2 && 1 <= 1 ? 1 : 0\n${fixed}`, "used")}
${defineScaling(
  "writes",
  `table/\${try(aws_dynamodb_table.unused[0].name, aws_dynamodb_table.used[0].name)}`,
  [
    "try(var.limits.min, coalesce(null, max(3, min(7, 8))))",
    'merge({ max = 10 }, var.limits)["max"]',
  ],
)}`;
  t.deepEqual(read(t, source).capacity.scaling, { write: { least: 7, most: 90, target: 0.7 } });
});

test("try does not replace an unknown value with its fallback", (t) => {
  for (const unknown of ["var.open.key", "data.x.y.key", "aws_dynamodb_table.other.arn"]) {
    const source = onDemand(`range_key = try(${unknown}, "fallback")`) + table(fixed, "other");
    const described = read(t, source.replace('= "orders"', '= "mine"'), {}, "#mine");
    t.not(described.sortKey, "fallback", unknown);
    t.true(String(described.notes).includes(unknown), unknown);
  }
});
