/** The messages between the playground's plan tab and its worker. */

export interface DroppedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface PlanTabRequest {
  /** One table definition, or the files of a Terraform module. */
  readonly tables: readonly DroppedFile[];
  /** CloudWatch metrics or a request log. */
  readonly traffic: readonly DroppedFile[];
  /** Selects one of the definition's tables. Empty if it has only one. */
  readonly tableName: string;
  /** Options of `quorate plan`, as typed on a command line. */
  readonly options: string;
  /** The Terraform parser, as gzip-compressed WebAssembly in Base64. */
  readonly terraformParser: string;
}

export interface PlanTabReply {
  /** The plan, the tables to select from, or the help, as an HTML fragment. */
  readonly content: string;
  /** The plan as a page to download. */
  readonly page?: string;
}

export const maxPlanMegabytes = 50;
export const maxPlanFiles = 200;
export const maxOptionCharacters = 10_000;
