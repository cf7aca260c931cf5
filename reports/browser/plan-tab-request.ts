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
  /** The plan as an HTML fragment, and as a page to download. */
  readonly content: string;
  readonly page: string;
}

export const maxPlanMegabytes = 50;
export const maxPlanFiles = 200;
export const maxOptionCharacters = 10_000;
