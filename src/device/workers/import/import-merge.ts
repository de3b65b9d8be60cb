/** Merges three versions of a text: its row as it was last imported, its row now, and the card that the learner has. */
import { computeChecksum } from '#base/checksum.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import { plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import type { ImportedRow } from '#study/progress/log/event.ts';
import { parseTags } from '#study/progress/decks/own-card-fields.ts';
import { MARKUP_FIELD, type FieldTexts } from '#study/progress/writing/writing.ts';
import { mergedFields, SIDES } from './import-history.ts';

interface Versions {
  readonly last: ImportedRow;
  readonly file: FieldTexts;
  readonly mine: FieldTexts;
  /** The learner's earlier texts. A file with one of these is an older export, and brings nothing new. */
  readonly typed: ReadonlySet<string>;
}

export interface MergedText {
  /** The fields of the card if the learner's version wins every conflict. */
  readonly texts: FieldTexts;
  /** The file's version of each field that both sides have changed. */
  readonly conflicts: FieldTexts;
}

/**
 * Both sides of a card share one markup. If only one of the file and the card is in Markdown, a side that comes from the
 * other is rewritten so that it looks as before.
 */
export function mergeText(versions: Versions): MergedText {
  const { file, mine } = versions;
  if ((file[MARKUP_FIELD] ?? '') === (mine[MARKUP_FIELD] ?? '')) return mergeFields(versions, file, mine);
  const fileSides = inMarkdown(file);
  const mySides = inMarkdown(mine);
  const { texts, conflicts } = mergeFields(versions, fileSides, mySides);
  const hasSidesOf = (other: FieldTexts): boolean => SIDES.every((side) => texts[side] === other[side]);
  const sidesOf = (whole: FieldTexts): FieldTexts =>
    Object.fromEntries([...SIDES, MARKUP_FIELD].map((field) => [field, whole[field] ?? '']));
  if (hasSidesOf(fileSides)) {
    return { texts: { ...texts, ...sidesOf(hasSidesOf(mySides) && !isUntouched(versions) ? mine : file) }, conflicts };
  }
  if (!hasSidesOf(mySides)) return { texts, conflicts };
  // Unless the learner takes a side of the file's, their card stays exactly as it is.
  const isAsked = SIDES.some((side) => side in conflicts);
  return {
    texts: { ...texts, ...sidesOf(mine) },
    conflicts: isAsked ? { ...sidesOf(mySides), ...conflicts } : conflicts,
  };
}

/** Whether the card is a plain one that the learner has not touched, which takes the file's markup even if it reads the same. */
const isUntouched = ({ last, mine }: Versions): boolean =>
  !mine[MARKUP_FIELD] && SIDES.every((side) => computeChecksum(mine[side] ?? '') === last.checksums[side]);

const inMarkdown = (texts: FieldTexts): FieldTexts =>
  texts[MARKUP_FIELD]
    ? texts
    : {
        ...texts,
        ...Object.fromEntries(SIDES.map((side) => [side, plainTextToMarkdown(texts[side] ?? '')])),
        [MARKUP_FIELD]: 'markdown',
      };

/** `file` and `mine` have the same markup, and `stored` has them as they were written, which tells who has changed what. */
function mergeFields({ last, typed, ...stored }: Versions, file: FieldTexts, mine: FieldTexts): MergedText {
  const texts: Record<string, string> = { ...mine, tags: mergedTags(last.tags, file['tags'], mine['tags']) };
  const conflicts: Record<string, string> = {};
  for (const field of mergedFields) {
    const theirs = file[field] ?? '';
    const ours = mine[field] ?? '';
    // Most files know nothing of concepts, so they leave alone what the learner has set.
    if (theirs === ours || (field === 'concept' && theirs === '')) continue;
    if (computeChecksum(stored.file[field] ?? '') === last.checksums[field]) continue;
    if (computeChecksum(stored.mine[field] ?? '') === last.checksums[field]) texts[field] = theirs;
    else if (theirs === '' || !typed.has(stored.file[field] ?? '')) conflicts[field] = theirs;
  }
  if ([texts, { ...texts, ...conflicts }].every(isCard) || !isCard(file) || !isCard(mine)) return { texts, conflicts };
  // The changes do not fit together, as when one side removes the gaps and the other the answer.
  const { prompt = '', answer = '', reversed = '' } = file;
  return { texts: { ...mine, tags: texts['tags'] ?? '' }, conflicts: { ...conflicts, prompt, answer, reversed } };
}

/** Takes over the tags that the file has added or removed, and keeps what the learner has done to the others. */
function mergedTags(last: string, file = '', mine = ''): string {
  const before = new Set(parseTags(last));
  const now = new Set(parseTags(file));
  const kept = parseTags(mine).filter((tag) => now.has(tag) || !before.has(tag));
  return [...new Set([...kept, ...[...now].filter((tag) => !before.has(tag))])].join(' ');
}

/** A row may add tags and the reverse card to a text that another import holds too, but it takes neither away. */
export const keepTagsAndReversal = (text: CardText, last: ImportedRow): CardText => ({
  ...text,
  tags: [...new Set([...parseTags(last.tags), ...text.tags])],
  isReversed: text.isReversed || last.checksums['reversed'] !== computeChecksum(''),
});

const isCard = ({ prompt = '', answer = '', reversed = '' }: FieldTexts): boolean =>
  findClozeNumbers(prompt).length > 0 ? reversed === '' : answer !== '';
