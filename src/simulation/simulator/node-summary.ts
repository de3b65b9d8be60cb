/**
 * A node's state in a protocol-independent form, so that one component can draw the nodes of every protocol.
 *
 * It has to fit on a phone. That allows up to three facts, each with at most 24 characters for its name and value
 * combined, and one row of cells, each with at most 12 characters of text and a tag of at most 7.
 */
export interface NodeSummary {
  /** Whether the node is a leader, a primary or a lock holder. If so, it's drawn with a crown. */
  readonly isInCharge?: boolean;
  /**
   * Overrides the node's role on a puzzle's board, for when its clock has made the role out of date, or its facts
   * already say the same thing.
   */
  readonly role?: string;
  /** At most three, with the most important first. */
  readonly facts?: readonly NodeFact[];
  readonly row?: CellRow;
  /** Candidate only: how many votes it has, and how many it needs to become leader. */
  readonly tally?: { readonly votes: number; readonly needed: number };
}

/** A name and a value that read as one phrase, such as "voted for" and "B", or "promised" and "ballot 3". */
export interface NodeFact {
  readonly name: string;
  readonly value: string;
  /** Whether the fact survives a crash. */
  readonly isOnDisk?: boolean;
  /**
   * The heading of the fact's row in the board's table, which defaults to `name`. Facts that are never true at the same
   * time can share a row.
   */
  readonly heading?: string;
  /** A shorter value for the board's table, such as "3" for "ballot 3". */
  readonly brief?: string;
  /** The fact's column in the lab's table of replicas. */
  readonly column?: FactColumn;
}

/**
 * `value` is the value that a replica holds. `state` is the protocol's main state, for protocols with no such value.
 * `detail` explains either of them.
 */
export type FactColumn = 'value' | 'state' | 'detail';

/** A list that a node holds, such as log entries, siblings, set elements or lock nodes. */
export interface CellRow {
  /** The list's name, such as "log". */
  readonly name: string;
  readonly cells: readonly SummaryCell[];
  /** A sentence that explains how to read a cell, shown in the node's menu. */
  readonly legend?: string;
  /** A label for tags that are bare numbers, such as "term". */
  readonly tagName?: string;
  /**
   * Whether the cells are events that happened on the node. If so, a timeline draws each one once, when it happened.
   */
  readonly isHistory?: boolean;
  readonly isOnDisk?: boolean;
}

export interface SummaryCell {
  /** The value itself, such as "x". */
  readonly text: string;
  /** Distinguishes this cell from others with the same text, for example by its term or version. */
  readonly tag?: string;
  /** Set for a log entry that has no value and only displays its term. It determines the cell's colour. */
  readonly term?: number;
  readonly mark?: CellMark;
}

/**
 * - `committed`: the entry can no longer change.
 * - `removed`: the entry is only kept as a tombstone.
 * - `current`: the entry that's in effect now, such as a lock's holder.
 * - `overwriting`: the entry has replaced a committed one.
 */
export type CellMark = 'committed' | 'removed' | 'current' | 'overwriting';
