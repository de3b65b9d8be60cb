/** Names whatever the sides of a file had and their card does not show. */
import type { CardText } from '#content/own-cards/own-card.ts';
import { findLostWords } from './lost-words.ts';
import { createMediaWarning, type ImportWarning, buildEffectWarnings } from './import-warning.ts';
import type { SourceRow } from './source-rows.ts';
import type { ParsedSide } from './sides.ts';

export function buildSideWarnings(
  row: SourceRow,
  sides: readonly ParsedSide[],
  { prompt, answer }: CardText,
): readonly ImportWarning[] {
  // The definition of a macro shows nothing in Anki either.
  const definitions = sides.flatMap(({ markdown }) =>
    markdown && /\\(?:\w{0,9}command|g?def|Declare)/.test(markdown.text) ? markdown.text : [],
  );
  const card = [prompt, answer, ...definitions].join(' ');
  const lost = sides.flatMap((side) => side.lost);
  const hidden = sides.map((side) => side.hidden ?? '').join(' ');
  const missing = findLostWords(sides.map(({ words = '' }) => words).join(' '), `${card} ${hidden}`);
  const remarks: ImportWarning[] = lost.length > 0 ? [createMediaWarning(row, 'media', lost)] : [];
  if (missing.length > 0) remarks.push({ row, kind: 'missing', detail: missing.join(' ') });
  if (hidden.trim() !== '' && findLostWords(hidden, card).length > 0) {
    remarks.push({ row, kind: 'hidden', detail: hidden.replaceAll(/\s+/g, ' ').trim().slice(0, 300) });
  }
  remarks.push(
    ...buildEffectWarnings(
      row,
      sides.flatMap((side) => side.undrawn ?? []),
    ),
  );
  const colours = sides.flatMap((side) => [...(side.colours ?? [])]);
  if (sides.some((side) => (side.colours?.size ?? 0) > 1)) {
    remarks.push({ row, kind: 'colours', detail: colours.map(([hue, words]) => `${hue}: ${words}`).join('; ') });
  } else if (colours.length > 0) {
    remarks.push({ row, kind: 'oneColour', detail: colours.map(([hue]) => hue).join(', ') });
  }
  return remarks;
}
