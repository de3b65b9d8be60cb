import type { CardText } from '#content/own-cards/own-card.ts';
import type { DesignAnswer, Finding } from '#simulation/design/answers.ts';
import type { SetUp } from '#simulation/design/model.ts';
import { unseenLossesOf } from '#simulation/design/unseen-losses.ts';
import { assumptionOf, findingVerdict, ruledOutWords, settingLines } from './finding-text.ts';
import type { Design } from './load-design.ts';
import { withCodeOnly } from './strip-markup.ts';

/** The start of an own card about a finding. It names the whole set-up, because a review shows nothing else. */
export function cardOfFinding(
  { model, page }: Design,
  setUp: SetUp,
  answer: DesignAnswer,
  finding: Finding,
): Partial<CardText> {
  const { question } = answer;
  const zoneHint = finding.faults.includes('lostZone') ? 'A whole zone may be lost.' : '';
  const paragraphs = (...texts: readonly string[]): string => texts.filter(Boolean).join('\n\n');
  return {
    prompt: paragraphs(
      [page.title, ...settingLines(model, setUp)].join('\n'),
      ruledOutWords(setUp),
      zoneHint,
      `${question.text} If so, how?`,
    ),
    answer: paragraphs(
      `${findingVerdict(finding)} ${finding.outcome}`,
      withCodeOnly(assumptionOf(page, setUp.settings, answer)),
      ...(question.severity === 'loss' ? unseenLossesOf(model.id, setUp.settings) : []),
    ),
    tags: ['design', model.id],
    place: page.lessons[question.id]?.path ?? '',
  };
}
