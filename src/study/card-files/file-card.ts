import type { CardVariant } from '#content/own-cards/own-card-id.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import type { ImportedMemory } from '#study/scheduling/imported-memory.ts';
import type { ImportWarning } from './import-warning.ts';
import type { SourceRow } from './source-rows.ts';

/** A text that a file of any kind gives. */
export interface IncomingCard {
  /** Stays the same when the card is imported again: its guid or, without one, something like its question. */
  readonly identity: string;
  /** Whether the identity comes from a guid, so that the card is known by it whatever it says. */
  readonly hasId?: boolean;
  /** The identities that it has in a text export without guids, from which it may have been imported before. */
  readonly formerIdentities?: readonly string[];
  /** For the second template of a note, the identity of the first. A text export gives both as one reversed text. */
  readonly backOf?: string;
  /** If earlier releases made one text of its note's several: that text, and the identities of all but the first. */
  readonly split?: { readonly whole: IncomingCard; readonly laterParts: readonly string[] };
  /** For a reversed text, the identity that its back has if an earlier reader made a text of its own from it. */
  readonly backIdentity?: string;
  readonly text: CardText;
  /** What earlier releases made of it, if they may have dropped a part of its row or joined it with the next slides. */
  readonly formerText?: Pick<CardText, 'markup' | 'prompt' | 'answer'>;
  /** Whether it names a picture or a sound that did not come with the file. */
  readonly lacksPictures?: boolean;
  /** For those of its cards that were studied or suspended in another app. */
  readonly schedules?: readonly PartSchedule[];
}

export interface PartSchedule {
  readonly part: CardVariant;
  readonly memory: ImportedMemory | null;
  readonly isSuspended: boolean;
}

export interface FileCard extends IncomingCard {
  /** The row of a table, the note of a package or the first line of a card in Markdown. */
  readonly row: SourceRow;
}

export interface FileCards {
  readonly cards: readonly FileCard[];
  readonly remarks: readonly ImportWarning[];
  /** What the file calls its deck. Empty or missing if it doesn't say. */
  readonly declaredName?: string;
}
