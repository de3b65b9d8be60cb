/**
 * Release 1.0.0c shows a formatted card as its Markdown, and its editor keeps that. But when it imports a file again, it
 * overwrites the card with plain text. Such an edit must not take the formatting and the pictures from the other devices.
 */
import type { EventOf, WritingEdit } from '#study/progress/log/event.ts';
import { applyWritingEdit } from '#study/progress/writing/writing-edits.ts';
import { MARKUP_FIELD, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';

/** Pictures, and the signs of Markdown that the plain text of an import does not have. */
const FORMATTING = [/\(image:/, /\]\(|\*\*|\*\w[^*\n]*\*|~~|<\/[a-z]+>|^\|.*\|$|\$[^\s$][^$]*\$/m];

/** Like `applyEdit`, except for a side that would lose its formatting to an edit which names no markup. */
export function applyCardEdit(row: WritingRow, edit: WritingEdit, event: EventOf<'textsWritten'>): WritingRow {
  const { texts = {}, replaces = [] } = edit;
  const isStripped = (field: string): boolean => {
    const text = texts[field];
    // Whoever replaces several versions has chosen among them.
    if (text === undefined || replaces.filter((old) => old.field === field).length > 1) return false;
    return FORMATTING.some((signs) => signs.test(getFieldText(row, field)) && !signs.test(text));
  };
  const isOlder = !(MARKUP_FIELD in texts) && getFieldText(row, MARKUP_FIELD) !== '';
  const stripped = isOlder ? ['prompt', 'answer'].filter(isStripped) : [];
  const after = applyWritingEdit(row, edit, event.version, event.at);
  if (stripped.length === 0) return after;
  const kept = stripped.flatMap(
    (field) => row.versions.findLast((old) => old.field === field && old.text !== '') ?? [],
  );
  // Only an import changes several cards at once. A single change may have been typed, so it waits for a choice.
  const isDropped = ({ field, version }: WritingRow['versions'][number]): boolean =>
    event.edits.length > 1 && version === event.version && stripped.includes(field);
  return { ...after, versions: [...after.versions.filter((one) => !kept.includes(one) && !isDropped(one)), ...kept] };
}
