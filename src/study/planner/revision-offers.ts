/** Once a deadline's steps are done, Today offers revision instead of new material. */
import type { ModuleSummary } from '#content/compiled.ts';
import type { Deadline } from './deadline.ts';

export type RevisionOffer =
  /** `module` is `null` for the whole course. */
  | { readonly kind: 'cram'; readonly module: ModuleSummary | null }
  | { readonly kind: 'sheet'; readonly module: ModuleSummary };

export const isRevising = (deadline: Deadline | null): deadline is Deadline => deadline?.steps.length === 0;

/**
 * Offers to cram the deadline's cards, and one module's revision sheet, moving on to the next with each day of study.
 */
export function listRevisionOffers(
  { module }: Deadline,
  modules: readonly ModuleSummary[],
  studiedDayCount: number,
): readonly RevisionOffer[] {
  const sheetModules = (module ? [module] : modules).filter(({ hasRevisionSheet }) => hasRevisionSheet);
  const sheetModule = sheetModules[studiedDayCount % sheetModules.length];
  return [{ kind: 'cram', module }, ...(sheetModule ? [{ kind: 'sheet', module: sheetModule } as const] : [])];
}
