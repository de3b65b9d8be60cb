/**
 * When a released section is split, its first half keeps the id. So the log's "read" may mean the whole section, and it
 * does unless the log also says that the first half was finished by itself.
 */
import type { ModuleSummary } from '#content/compiled.ts';
import type { PromptRow, SectionRow } from '#study/progress/projections/rows.ts';

/** Something is stored under this name once a learner has finished only the first half of the section. */
export const firstHalfPromptKey = (section: string): string => `first-half:${section}`;

/** Whoever has finished a section before it was split has finished its second half too. */
export function addSecondHalfRows<Row extends SectionRow>(
  stored: readonly Row[],
  modules: readonly ModuleSummary[],
  prompts: readonly PromptRow[],
): readonly Row[] {
  const rows = new Map(stored.map((row) => [row.section, row]));
  for (const { id, splitFrom = '' } of modules.flatMap(({ sections, deeper }) => [...sections, ...deeper])) {
    const whole = rows.get(splitFrom);
    if (!whole?.isRead || rows.get(id)?.isRead) continue;
    if (whole.isSkipped && rows.get(id)?.unskippedDay !== undefined) continue;
    if (!prompts.some(({ prompt }) => prompt === firstHalfPromptKey(splitFrom)))
      rows.set(id, { ...whole, section: id });
  }
  return [...rows.values()];
}
