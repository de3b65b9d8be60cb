/** A three-way merge of a card text: the row as it was last imported, the row now, and the learner's card. */
import { computeChecksum } from '#base/checksum.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import { plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import type { ImportedRow } from '#study/progress/log/event.ts';
import { parseTags } from '#study/progress/decks/own-card-fields.ts';
import { MARKUP_FIELD, type FieldTexts } from '#study/progress/writing/writing.ts';
import { mergedFields, SIDES } from './import-history.ts';

interface MergeVersions {
  /** The merge base: the row as it was last imported. */
  readonly lastRow: ImportedRow;
  /** The row as the file has it now. */
  readonly file: FieldTexts;
  /** The learner's current version of the card. */
  readonly mine: FieldTexts;
  /** Values that the learner has typed in the past. A file that contains one is an older export, not a change. */
  readonly typedValues: ReadonlySet<string>;
}

export interface MergedText {
  /** The card's fields if the learner's version wins every conflict. */
  readonly texts: FieldTexts;
  /** The file's version of each field that both the file and the learner have changed. */
  readonly conflicts: FieldTexts;
}

/**
 * Merges the file's changes into the learner's card. A card's question and answer (its sides) share one markup, so if
 * one version is Markdown and the other is plain text, we convert the plain one to Markdown before merging.
 */
export function mergeText(versions: MergeVersions): MergedText {
  const { file, mine } = versions;
  if ((file[MARKUP_FIELD] ?? '') === (mine[MARKUP_FIELD] ?? '')) return mergeFields(versions, file, mine);
  const fileAsMarkdown = toMarkdownFields(file);
  const mineAsMarkdown = isNowReadAsMarkdown(versions)
    ? { ...mine, [MARKUP_FIELD]: 'markdown' }
    : toMarkdownFields(mine);
  const { texts, conflicts } = mergeFields(versions, fileAsMarkdown, mineAsMarkdown);
  const hasSameSidesAs = (version: FieldTexts): boolean => SIDES.every((side) => texts[side] === version[side]);
  const pickSidesAndMarkup = (version: FieldTexts): FieldTexts =>
    Object.fromEntries([...SIDES, MARKUP_FIELD].map((field) => [field, version[field] ?? '']));
  // If both merged sides come from one version, use that version's original text and markup, without conversion.
  if (hasSameSidesAs(fileAsMarkdown)) {
    return {
      texts: {
        ...texts,
        ...pickSidesAndMarkup(hasSameSidesAs(mineAsMarkdown) && !isUneditedPlainCard(versions) ? mine : file),
      },
      conflicts,
    };
  }
  if (!hasSameSidesAs(mineAsMarkdown)) return { texts, conflicts };
  // Both merged sides are the learner's, so keep them unconverted. If a side is in conflict, choosing the file's
  // version has to switch the whole card to Markdown, so `conflicts` gets both sides and the markup.
  const hasSideConflict = SIDES.some((side) => side in conflicts);
  return {
    texts: { ...texts, ...pickSidesAndMarkup(mine) },
    conflicts: hasSideConflict ? { ...pickSidesAndMarkup(mineAsMarkdown), ...conflicts } : conflicts,
  };
}

/**
 * Whether the card is plain text and its sides are as last imported. Such a card takes the file's markup, even if it
 * reads the same.
 */
const isUneditedPlainCard = ({ lastRow, mine }: MergeVersions): boolean =>
  !mine[MARKUP_FIELD] && SIDES.every((side) => computeChecksum(mine[side] ?? '') === lastRow.checksums[side]);

/** Whether an unedited card has the row's very characters, such as `**bold**`, but was imported as plain text. */
const isNowReadAsMarkdown = (versions: MergeVersions): boolean =>
  isUneditedPlainCard(versions) && SIDES.every((side) => versions.file[side] === versions.mine[side]);

const toMarkdownFields = (texts: FieldTexts): FieldTexts =>
  texts[MARKUP_FIELD]
    ? texts
    : {
        ...texts,
        ...Object.fromEntries(SIDES.map((side) => [side, plainTextToMarkdown(texts[side] ?? '')])),
        [MARKUP_FIELD]: 'markdown',
      };

/**
 * Merges field by field. `file` and `mine` have the same markup. `originals` holds both versions before any conversion,
 * because those are what the checksums in `lastRow` can be compared with.
 */
function mergeFields(
  { lastRow, typedValues, ...originals }: MergeVersions,
  file: FieldTexts,
  mine: FieldTexts,
): MergedText {
  const texts: Record<string, string> = { ...mine, tags: mergeTags(lastRow.tags, file['tags'], mine['tags']) };
  const conflicts: Record<string, string> = {};
  for (const field of mergedFields) {
    const fileValue = file[field] ?? '';
    const myValue = mine[field] ?? '';
    // Most files have no concepts, so an empty one doesn't clear the concept that the learner has set.
    if (fileValue === myValue || (field === 'concept' && fileValue === '')) continue;
    // The file hasn't changed this field, so the learner's value stays.
    if (computeChecksum(originals.file[field] ?? '') === lastRow.checksums[field]) continue;
    // If only the file has changed it, take the file's value. If both have, it's a conflict, unless the file just has a
    // value that the learner once typed.
    if (computeChecksum(originals.mine[field] ?? '') === lastRow.checksums[field]) texts[field] = fileValue;
    else if (fileValue === '' || !typedValues.has(originals.file[field] ?? '')) conflicts[field] = fileValue;
  }
  // Accept the merge if it's a valid card whichever version wins the conflicts, or if an input was already invalid.
  if ([texts, { ...texts, ...conflicts }].every(isValidCard) || !isValidCard(file) || !isValidCard(mine)) {
    return { texts, conflicts };
  }
  // The changes are incompatible, for example because one version removes the clozes and the other removes the answer.
  // So the learner has to choose one version as a whole.
  const { prompt = '', answer = '', reversed = '' } = file;
  return { texts: { ...mine, tags: texts['tags'] ?? '' }, conflicts: { ...conflicts, prompt, answer, reversed } };
}

/** Applies the tags that the file has added or removed, and keeps the learner's changes to all other tags. */
function mergeTags(last: string, file = '', mine = ''): string {
  const lastTags = new Set(parseTags(last));
  const fileTags = new Set(parseTags(file));
  const keptTags = parseTags(mine).filter((tag) => fileTags.has(tag) || !lastTags.has(tag));
  return [...new Set([...keptTags, ...[...fileTags].filter((tag) => !lastTags.has(tag))])].join(' ');
}

/**
 * Adds the tags and reverse card of the last imported row to `text`. Use it for a card text that's shared with another
 * import, where a row may add tags or a reverse card but mustn't remove them.
 */
export const keepTagsAndReversal = (text: CardText, last: ImportedRow): CardText => ({
  ...text,
  tags: [...new Set([...parseTags(last.tags), ...text.tags])],
  isReversed: text.isReversed || last.checksums['reversed'] !== computeChecksum(''),
});

/** A cloze card can't be reversed, and any other card needs an answer. */
const isValidCard = ({ prompt = '', answer = '', reversed = '' }: FieldTexts): boolean =>
  findClozeNumbers(prompt).length > 0 ? reversed === '' : answer !== '';
