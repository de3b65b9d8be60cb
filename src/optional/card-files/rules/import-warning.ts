import { groupBy } from '#base/group-by.ts';
import type { IncomingCard } from './incoming-card.ts';
import type { SourceRow } from './table/source-rows.ts';

/** Why a row doesn't produce any card. `import-messages.ts` has the message for each kind. */
export type SkippedRowKind =
  | 'title'
  /** The row repeats the column names. */
  | 'names'
  | 'comment'
  | 'noQuestion'
  | 'noAnswer'
  | 'noCorrectOption'
  /** Every field in the card's question is empty, so Anki doesn't show the card either. */
  | 'emptyFront'
  /** A cloze note has no cloze. */
  | 'noGap'
  /** The row's note type is missing from the package. */
  | 'noTemplate'
  /** Markdown text that isn't part of any card. */
  | 'noCard'
  /** A JSON item that doesn't have the same structure as the cards. */
  | 'notCard'
  /** A JSON list that doesn't seem to contain cards. */
  | 'otherList'
  /** A whole Markdown file produces no cards. */
  | 'unknownFile'
  /** A side has nothing but a sound or a missing image. */
  | 'onlyMedia'
  /** An Anki image occlusion note. */
  | 'occlusion'
  /** The row is one of the course's cards. */
  | 'ofCourse'
  /** The row belongs to a card that the learner already has, or has deleted. */
  | 'known'
  | 'repeated'
  | 'tooLong';

/**
 * How the import changed, reinterpreted or left out some content. `import-messages.ts` has the message for each kind.
 */
export type AlteredRowKind =
  | 'media'
  /** An image on a website, which the card only links to. */
  | 'webPicture'
  /** Images in different folders have the same name. */
  | 'sameName'
  /** Some of the source's text is missing from the card. */
  | 'missing'
  | 'hidden'
  /** A visual effect that the card can't reproduce. */
  | 'undrawn'
  /** An Anki field that no card shows. */
  | 'field'
  /** Text in several colours. */
  | 'colours'
  | 'oneColour'
  /** A comment or a schedule is left out. */
  | 'aside'
  /** A reference to an item on another Logseq page. */
  | 'reference'
  /** The card has a due date but was never reviewed, so it starts as a new card. */
  | 'schedule'
  /** An unclosed code block. */
  | 'openCode'
  /** An unclosed formatting mark. */
  | 'openMark'
  /** The template's scripts are left out. */
  | 'script'
  /** Anki has a card for a cloze that's no longer in the text, and that card is left out. */
  | 'emptyCard'
  /** A formula is shown as it was typed. */
  | 'formula'
  /** A line without a question mark was read as a question. */
  | 'readAsQuestion'
  /** A heading became a card although, unlike most of the others, it isn't a question. */
  | 'notQuestion'
  /** A line that could be a question was read as part of the answer above it. */
  | 'readAsAnswer'
  /** Collapsed content was moved from the question to the answer. */
  | 'movedFold'
  /** Collapsed content stays visible in a question. */
  | 'openFold'
  | 'ambiguousOption'
  | 'unknownOption'
  /** Text outside a chat reply's code fences. */
  | 'around'
  | 'otherSeparator'
  /** A row without a separator continues the previous answer. */
  | 'continued'
  /** A row has too many cells, and the last ones were joined. */
  | 'joined'
  /** A row has too many cells, and the extra ones were dropped. */
  | 'cut';

/** Anything in a file that we drop or reinterpret gets a warning. */
export interface ImportWarning {
  readonly row: SourceRow;
  readonly kind: SkippedRowKind | AlteredRowKind;
  /** What the warning is about: the affected words, the names of images and sounds, or the missing clozes. */
  readonly detail?: string;
  /** The names of the images and sounds that are left out. */
  readonly media?: readonly string[];
  /** For a row without an answer, the card to import if the learner wants it anyway. */
  readonly card?: IncomingCard;
  /** How many later rows have the same warning. It isn't repeated for those rows. */
  readonly others?: number;
}

/** Used instead of a sound's name for text that Anki reads aloud. */
export const SPOKEN_TEXT = 'spoken text';

export function createMediaWarning(
  row: SourceRow,
  kind: 'media' | 'onlyMedia',
  lostMedia: readonly string[],
): ImportWarning {
  const media = [...new Set(lostMedia)];
  return { row, kind, detail: media.join(', '), media };
}

/**
 * Lists each distinct `field` warning only for the first row that has it, because it tends to apply to a whole deck.
 * Also drops the `oneColour` warnings if they're all about the same colour, since that's just the deck's design.
 */
export function condenseWarnings(warnings: readonly ImportWarning[]): readonly ImportWarning[] {
  const getGroupKey = ({ kind, detail = '' }: ImportWarning): string => `${kind} ${detail}`;
  const groups = groupBy(
    warnings.filter(({ kind }) => kind === 'field'),
    getGroupKey,
  );
  const areColoursUniform = new Set(warnings.filter(({ kind }) => kind === 'oneColour').map(getGroupKey)).size < 2;
  return warnings.flatMap((warning) => {
    if (warning.kind === 'oneColour' && areColoursUniform) return [];
    const group = groups.get(getGroupKey(warning));
    if (!group) return warning;
    return group[0] === warning ? { ...warning, others: group.length - 1 } : [];
  });
}
