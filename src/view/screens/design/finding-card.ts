import type { CardText } from '#content/own-cards/own-card.ts';
import type { DesignAnswer, Finding } from '#simulation/design/answers.ts';
import type { DesignConfig } from '#simulation/design/model.ts';
import { listUnseenLosses } from '#simulation/design/unseen-losses.ts';
import {
  getAssumptionText,
  describeFindingVerdict,
  describeExcludedFaults,
  formatSettingLines,
} from './finding-text.ts';
import type { LoadedDesign } from './load-design.ts';
import { stripMarkupExceptCode } from './strip-markup.ts';

/** The start of an own card about a finding. It names the whole set-up, because a review shows nothing else. */
export function buildFindingCard(
  { model, page }: LoadedDesign,
  setUp: DesignConfig,
  answer: DesignAnswer,
  finding: Finding,
): Partial<CardText> {
  const { question } = answer;
  const zoneHint = finding.faults.includes('lostZone') ? 'A whole zone may be lost.' : '';
  const paragraphs = (...texts: readonly string[]): string => texts.filter(Boolean).join('\n\n');
  return {
    prompt: paragraphs(
      [page.title, ...formatSettingLines(model, setUp)].join('\n'),
      describeExcludedFaults(setUp),
      zoneHint,
      `${question.text} If so, how?`,
    ),
    answer: paragraphs(
      `${describeFindingVerdict(finding)} ${finding.outcome}`,
      stripMarkupExceptCode(getAssumptionText(page, setUp.settings, answer)),
      ...(question.severity === 'loss' ? listUnseenLosses(model.id, setUp.settings) : []),
    ),
    tags: ['design', model.id],
    place: page.lessons[question.id]?.path ?? '',
  };
}
