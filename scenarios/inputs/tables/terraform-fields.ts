/** The arguments of Terraform's resources for DynamoDB and auto scaling. */

import { replicaSetting } from "./api-fields.ts";
import { notSimulated } from "./auto-scaling.ts";
import { auditFields, type FieldRules, known } from "./field-audit.ts";
import type { Note } from "./notes.ts";
import { indexType, replicaType } from "./terraform-attachments.ts";
import { type TerraformResource, tableType } from "./terraform-resource.ts";

const resourceFields = known("id arn name region tags tags_all timeouts");

export const targetFields: FieldRules = {
  ...resourceFields,
  ...known("min_capacity max_capacity resource_id role_arn scalable_dimension service_namespace"),
  suspended_state: notSimulated,
};

export const trackingFields: FieldRules = {
  ...known("target_value scale_in_cooldown scale_out_cooldown predefined_metric_specification"),
  customized_metric_specification: notSimulated,
  disable_scale_in: notSimulated,
};

const tableOrIndexFields: FieldRules = {
  ...known("name hash_key range_key read_capacity write_capacity"),
  key_schema: { fields: known("attribute_name key_type") },
  warm_throughput: { fields: known("read_units_per_second write_units_per_second") },
  on_demand_throughput: { fields: known("max_read_request_units max_write_request_units") },
};

const indexFields = { ...tableOrIndexFields, ...known("projection_type non_key_attributes") };
const restored = { ignored: "the size of the initial data is unknown", flags: "--stored" };

const replicaFields: FieldRules = {
  ...known("region_name consistency_mode kms_key_arn propagate_tags arn stream_arn"),
  ...known("stream_label deletion_protection_enabled"),
  point_in_time_recovery: {},
  table_class_override: replicaSetting,
};

const tableFields: FieldRules = {
  ...resourceFields,
  ...tableOrIndexFields,
  ...known("attribute billing_mode table_class stream_enabled stream_view_type stream_arn"),
  ...known("stream_label server_side_encryption deletion_protection_enabled"),
  ...known("restore_date_time restore_to_latest_time"),
  global_secondary_index: { fields: indexFields },
  local_secondary_index: { fields: indexFields },
  ttl: { fields: known("enabled attribute_name") },
  replica: { fields: replicaFields },
  global_table_witness: { fields: known("region_name") },
  point_in_time_recovery: { fields: known("enabled recovery_period_in_days") },
  import_table: restored,
  restore_backup_arn: restored,
  restore_source_name: restored,
  restore_source_table_arn: restored,
};

const fieldsByType: Readonly<Record<string, FieldRules>> = {
  [tableType]: tableFields,
  [replicaType]: { ...resourceFields, ...replicaFields, global_table_arn: {} },
  [indexType]: {
    ...resourceFields,
    ...indexFields,
    ...known("table_name index_name"),
    key_schema: { fields: known("attribute_name attribute_type key_type") },
    projection: { fields: known("projection_type non_key_attributes") },
    provisioned_throughput: { fields: known("read_capacity_units write_capacity_units") },
  },
};

const legacyFields = { ...resourceFields, replica: { fields: known("region_name") } };

/** Audits a table, GSI, replica or legacy global table. */
export const auditResource = ({ type, values }: TerraformResource): readonly Note[] =>
  auditFields(values, fieldsByType[type] ?? legacyFields);
