// Types for database options

export type { TableKeyNames } from "../../sim/parts/items/primary-key.ts";
export type { SecondaryIndex } from "../../sim/parts/items/secondary-index.ts";
export type { EventFilter, RouteName } from "../../sim/parts/items/stream-vocabulary.ts";
export type { Bug as CassandraBug } from "../../sim/systems/cassandra/bugs.ts";
export type { Config as CassandraConfig } from "../../sim/systems/cassandra/settings.ts";
export type { CassandraOptions } from "../../sim/systems/cassandra/system.ts";
export type { Bug as DynamoBug } from "../../sim/systems/dynamo/bugs.ts";
export type { Config as DynamoConfig } from "../../sim/systems/dynamo/settings.ts";
export type { Direction, Rates } from "../../sim/systems/dynamodb/admission/demand.ts";
export type { ScalingPolicy } from "../../sim/systems/dynamodb/auto-scaling/target-tracking.ts";
export type { Bug as DynamodbBug } from "../../sim/systems/dynamodb/bugs.ts";
export type { Config as DynamodbConfig } from "../../sim/systems/dynamodb/config.ts";
export type {
  OnDemandSwitch,
  ProvisionedChange,
  TableChange,
} from "../../sim/systems/dynamodb/control-plane/table-changes.ts";
export type { TransactionOptions } from "../../sim/systems/dynamodb/deployment/deployment-options.ts";
export type {
  ConsumerBug,
  ConsumerSpec,
} from "../../sim/systems/dynamodb/streams/consumer/spec.ts";
export type { RecordCodec } from "../../sim/systems/dynamodb/streams/packed-records.ts";
export type {
  Capacity,
  DocumentKeys,
  ExpirySpec,
  IndexSpec,
  KeyAttribute,
  RegionalReplica,
  StreamSpec,
  StrongSpec,
  TableSpec,
  WarmThroughput,
} from "../../sim/systems/dynamodb/tables.ts";
export type { Bug as MongodbBug } from "../../sim/systems/mongodb/bugs.ts";
export type { Config as MongodbConfig } from "../../sim/systems/mongodb/settings.ts";
export type { Members as MongodbMembers } from "../../sim/systems/mongodb/system.ts";
export type { Bug as RelationalBug } from "../../sim/systems/relational/bugs.ts";
export type { IndexSpec as RelationalIndexSpec } from "../../sim/systems/relational/indexes.ts";
export type { PredicateUpdate } from "../../sim/systems/relational/messages.ts";
export type { Config as RelationalConfig } from "../../sim/systems/relational/settings.ts";
export type { Job as RelationalJob } from "../../sim/systems/relational/state.ts";
export type { Layout as RelationalLayout } from "../../sim/systems/relational/system.ts";
