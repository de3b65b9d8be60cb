import type { DesignAnswer } from '#optional/design/rules/answers.ts';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';

export const COMPARE_SECTION_ID = 'compare';
export const OUTSIDE_RISKS_ID = 'outside-risks';
export const harmRowId = ({ question }: DesignAnswer): string => `risk-${question.id}`;

/** Jumps to a section of the verdict without changing the URL, whose fragment contains the settings. */
export function jumpToVerdictSection(id: string, event: Event): void {
  event.preventDefault();
  const section = document.getElementById(id);
  moveFocus(section);
  bringIntoView(section, 'start');
}
