/**
 * The data for a run's diagrams: the status of each role over time and the messages between roles.
 * Times are in microseconds.
 */

/** The status of one replica during an interval. It is drawn as a strip in the main timeline. */
export interface StatusInterval {
  readonly role: string;
  /** The replica's partition or shard. Absent if the system has only one replication group. */
  readonly group?: string;
  readonly from: number;
  readonly until: number;
  /** The status in the system's own terms. "down" and "paused" apply to every system. */
  readonly as: string;
  /** The style in which the strip is drawn. */
  readonly look: StatusStyle;
  /** The legend text. Defaults to `as`. */
  readonly meaning?: string;
  /**
   * A phrase that describes the role's activity in this status, printed after the role's name.
   * Absent if the system defines none.
   */
  readonly does?: string;
  /**
   * The system's term for a leadership number, such as "ballot". Absent if the system has no
   * elections.
   */
  readonly epoch?: string;
  /**
   * The ballot of the leader that the replica knows, which determines the strip's color. It is 0 if
   * no leader is known.
   */
  readonly ballot: number;
  /** The ballot in display form, such as "3.b". */
  readonly label: string;
}

/**
 * The drawing style of a status. Patterns distinguish statuses that would otherwise look the same.
 */
export type StatusStyle =
  | "serving"
  | "striped"
  | "underlined"
  | "electing"
  | "dashed"
  | "standby"
  | "recovering"
  | "paused"
  | "down";

/** The purpose of a message. */
export type MessageGroup = "request" | "replication" | "membership" | "background";

/** One message that an animation draws. */
export interface DrawnMessage {
  readonly sentAt: number;
  /** The time at which the message was handled or dropped. */
  readonly arrivedAt: number;
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  /** Absent if the system does not classify its messages. */
  readonly group?: MessageGroup;
  readonly text: string;
  /** What happened to the message. "copy" means that the network duplicated it. */
  readonly fate: "delivered" | "dropped" | "copy" | "in-flight";
  /** The number of the event that handled the message, or undefined if it was never handled. */
  readonly event: number | undefined;
}

/** A short interval around an important event. Reports and stored traces keep all of its messages. */
export interface Window {
  readonly from: number;
  readonly until: number;
  /** The reason why this window was chosen. */
  readonly why: string;
}
