import type { CardText } from '#content/own-cards/own-card.ts';
import type { DesignAnswer, Finding } from '#optional/design/rules/answers.ts';
import type { DesignConfig } from '#optional/design/rules/model.ts';
import { listUnseenLosses } from '#optional/design/rules/unseen-losses.ts';
import {
  getAssumptionText,
  describeFindingVerdict,
  describeExcludedFaults,
  formatSettingLines,
} from './finding-text.ts';
import type { LoadedDesign } from './load-design.ts';
import { stripMarkupExceptCode } from './strip-markup.ts';

/**
 * Returns the initial text for an own card about a finding (a run that ends in a harm). The prompt lists the whole
 * configuration, because the learner sees nothing but the card during a review.
 */
export function buildFindingCard(
  { model, page }: LoadedDesign,
  config: DesignConfig,
  answer: DesignAnswer,
  finding: Finding,
): Partial<CardText> {
  const { question } = answer;
  const zoneHint = finding.faults.includes('lostZone') ? 'A whole zone may be lost.' : '';
  const joinParagraphs = (...texts: readonly string[]): string => texts.filter(Boolean).join('\n\n');
  return {
    prompt: joinParagraphs(
      [page.title, ...formatSettingLines(model, config)].join('\n'),
      describeExcludedFaults(config),
      zoneHint,
      `${question.text} If so, how?`,
    ),
    answer: joinParagraphs(
      `${describeFindingVerdict(finding)} ${finding.outcome}`,
      stripMarkupExceptCode(getAssumptionText(page, config.settings, answer)),
      ...(question.severity === 'loss' ? listUnseenLosses(model.id, config.settings) : []),
    ),
    tags: ['design', model.id],
    place: page.lessons[question.id]?.path ?? '',
  };
}
