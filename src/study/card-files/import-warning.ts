import { groupBy } from '#base/group-by.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import type { SourceRow } from './source-rows.ts';

/** Why a whole row gives no card. */
export type SkippedRowKind =
  | 'title'
  | 'names'
  | 'comment'
  | 'noQuestion'
  | 'noAnswer'
  | 'emptyFront'
  | 'noGap'
  | 'noTemplate'
  | 'noCard'
  | 'notCard'
  | 'otherList'
  | 'unknownFile'
  | 'onlyMedia'
  | 'occlusion'
  | 'ofCourse'
  | 'known'
  | 'repeated'
  | 'tooLong';

/** What the learner should know about a row that does give a card. */
export type AlteredRowKind =
  | 'media'
  | 'webPicture'
  | 'sameName'
  | 'missing'
  | 'hidden'
  | 'undrawn'
  | 'field'
  | 'colours'
  | 'oneColour'
  | 'aside'
  | 'reference'
  | 'schedule'
  | 'openCode'
  | 'openMark'
  | 'script'
  | 'emptyCard'
  | 'formula'
  | 'readAsQuestion'
  | 'readAsAnswer'
  | 'movedFold'
  | 'openFold'
  | 'options'
  | 'ambiguousOption'
  | 'unknownOption'
  | 'noCorrectOption'
  | 'around'
  | 'otherSeparator'
  | 'continued'
  | 'joined'
  | 'cut';

/** Nothing of a file is dropped or reinterpreted without one of these. */
export interface ImportWarning {
  readonly row: SourceRow;
  readonly kind: SkippedRowKind | AlteredRowKind;
  /** What it is about: the words, the names of the pictures and sounds, or the gaps that are gone. */
  readonly detail?: string;
  /** The pictures and sounds that are left out. */
  readonly media?: readonly string[];
  /** For a row without an answer, the card that it gives if the learner wants it anyway. */
  readonly card?: {
    readonly identity: string;
    readonly hasId?: boolean;
    readonly formerIdentities?: readonly string[];
    readonly text: CardText;
  };
  /** How many later rows have the same remark, which is not repeated for them. */
  readonly others?: number;
}

/** Stands in the place of a sound's name for text that Anki reads aloud. */
export const SPOKEN_TEXT = 'spoken text';

export function createMediaWarning(
  row: SourceRow,
  kind: 'media' | 'onlyMedia',
  lost: readonly string[],
): ImportWarning {
  const media = [...new Set(lost)];
  return { row, kind, detail: media.join(', '), media };
}

export const buildEffectWarnings = (row: SourceRow, undrawn: readonly string[]): readonly ImportWarning[] =>
  undrawn.length > 0 ? [{ row, kind: 'undrawn', detail: [...new Set(undrawn)].join('; ').slice(0, 300) }] : [];

/** These tend to apply to a whole deck, so they're only listed for its first row. */
const SAID_ONCE: ReadonlySet<ImportWarning['kind']> = new Set(['field', 'options']);

/** If all sides that have one colour have the same one, it is the deck's look and means nothing. */
export function condenseWarnings(remarks: readonly ImportWarning[]): readonly ImportWarning[] {
  const subjectOf = ({ kind, detail = '' }: ImportWarning): string => `${kind} ${detail}`;
  const alike = groupBy(
    remarks.filter(({ kind }) => SAID_ONCE.has(kind)),
    subjectOf,
  );
  const areColoursAlike = new Set(remarks.filter(({ kind }) => kind === 'oneColour').map(subjectOf)).size < 2;
  return remarks.flatMap((remark) => {
    if (remark.kind === 'oneColour' && areColoursAlike) return [];
    const group = alike.get(subjectOf(remark));
    if (!group) return remark;
    return group[0] === remark ? { ...remark, others: group.length - 1 } : [];
  });
}
