/**
 * What a node holds, in a form that is the same for all protocols, so that one component can draw the nodes of all
 * protocols. It has to fit a phone: up to three facts, each with at most 24 characters for its name and value together,
 * and one row of cells, each with a text of at most 12 characters and a tag of at most 7.
 */
export interface NodeSummary {
  /** Whether the node is in charge: a leader, a primary, or the holder of a lock. It is drawn as a crown. */
  readonly isInCharge?: boolean;
  /** Replaces the node’s role on a puzzle’s board, if its clock has made that role untrue, or if its facts already say it. */
  readonly role?: string;
  /** At most three, the most important first. */
  readonly facts?: readonly NodeFact[];
  readonly row?: CellRow;
  /** At a candidate: how many votes it has, and how many make it the leader. */
  readonly tally?: { readonly votes: number; readonly needed: number };
}

/** A name and a value that read as one phrase, such as "voted for" and "B", or "promised" and "ballot 3". */
export interface NodeFact {
  readonly name: string;
  readonly value: string;
  /** Whether it survives a crash. */
  readonly isOnDisk?: boolean;
  /** Its row in the board's table of facts, if that is not its name. Facts that never hold together can share a row. */
  readonly heading?: string;
  /** The value in that table, if there is a shorter way to say it, such as "3" for "ballot 3". */
  readonly brief?: string;
  /** Its column in the lab's table of replicas. */
  readonly column?: FactColumn;
}

/** The value that a replica holds, the state that the protocol is about if there is no such value, or what explains either. */
export type FactColumn = 'value' | 'state' | 'detail';

/** A list that the node holds: log entries, siblings, the elements of a set, the nodes of a lock. */
export interface CellRow {
  /** What the cells are, such as "log". */
  readonly name: string;
  readonly cells: readonly SummaryCell[];
  /** A sentence on how to read a cell, for the menu of the node. */
  readonly legend?: string;
  /** What a tag is, if it is a bare number, such as "term". */
  readonly tagName?: string;
  /** Whether each cell is an event that has happened on the node. A timeline then draws each cell once, at its own time. */
  readonly isHistory?: boolean;
  readonly isOnDisk?: boolean;
}

export interface SummaryCell {
  /** The value itself, such as "x". */
  readonly text: string;
  /** What tells this cell from others with the same text: a term, a version or a tag. */
  readonly tag?: string;
  /** The term of an entry that has no value, so that its text is only that term. It decides the colour. */
  readonly term?: number;
  readonly mark?: CellMark;
}

/**
 * Committed: it can no longer change. Removed: it is kept only as the record of a removal. Current: the one that counts
 * now, such as the holder of a lock. Overwriting: it has taken the place of a committed entry.
 */
export type CellMark = 'committed' | 'removed' | 'current' | 'overwriting';
