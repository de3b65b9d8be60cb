/** Checks that everything a card or question asks about is taught somewhere that every learner will see. */
import type { Section } from '#content/lessons/section.ts';
import { allCards, allItems, allSections } from '../course.ts';
import { markAsFlaw, issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { listExtraSteps, listMainSteps } from '../main-steps.ts';
import type { LintIndex, LintRule } from './lint-index.ts';

const MIN_MAIN_STEPS = 2;

/**
 * In a strict course, cards, core questions and drills mustn't refer to a block that a step has replaced, because the
 * step may no longer say what the block said. Those questions and drills also mustn't refer to a concept's page or an
 * outage, which a learner might not see.
 */
export const checkTeachingStepReferences: LintRule = (course) => {
  if (!course.track.value.isStrict) return [];
  const stepRefByReplacedRef = new Map<string, string>(
    course.modules
      .flatMap(({ sections }) => sections)
      .flatMap(({ value: { id, steps = [] } }) =>
        steps.flatMap((step) =>
          (step.replaces ?? []).map((blockId) => [`${id}#${blockId}`, `${id}#${step.id}`] as const),
        ),
      ),
  );
  const checkNotReplaced = (referrer: Located<unknown>, path: string, ref: string): readonly ContentIssue[] => {
    const stepRef = stepRefByReplacedRef.get(ref);
    if (stepRef === undefined) return [];
    return [issueAt(referrer, path, `${ref} has been replaced; name the step that teaches this, such as ${stepRef}`)];
  };
  const questions = [...course.modules.flatMap(({ items, extraItems }) => [...items, ...extraItems]), ...course.drills];
  return [
    ...allCards(course).flatMap((card) => checkNotReplaced(card, 'paragraph', card.value.paragraph)),
    ...questions.flatMap((question) => {
      const { teaches } = question.value;
      const reason = `${teaches} is in no section, so a reader may not see it; name the step that teaches this`;
      return [
        ...checkNotReplaced(question, 'teaches', teaches),
        ...issueIf(/^(concept|outage)\//.test(teaches), question, 'teaches', reason),
      ];
    }),
  ];
};

/**
 * "At work" is collapsed and a learner might never open it, so cards and questions mustn't rely on anything that's
 * taught there.
 */
export const checkAskedTextIsVisible: LintRule = (course, lintIndex) => {
  const checkNotCollapsed = (referrer: Located<unknown>, path: string, ref: string) =>
    issueIf(
      lintIndex.paragraphs.get(ref)?.isCollapsed === true,
      referrer,
      path,
      `${ref} is folded, so a reader may not see it`,
    );
  return [
    ...allCards(course).flatMap((card) => checkNotCollapsed(card, 'paragraph', card.value.paragraph)),
    ...[...allItems(course), ...course.drills].flatMap((item) =>
      checkNotCollapsed(item, 'teaches', item.value.teaches),
    ),
    ...allSections(course).flatMap((section) =>
      section.value.guess
        ? checkNotCollapsed(section, 'guess.answeredBy', `${section.value.id}#${section.value.guess.answeredBy}`)
        : [],
    ),
  ];
};

/**
 * A learner might never do the extra steps. So the cards at the end of a section, and the questions and drills that
 * main steps teach, mustn't use a card from an extra step.
 */
export const checkMainSteps: LintRule = (course, lintIndex) => {
  const questions = course.modules.flatMap(({ items }) => items);
  const drills = course.drills.filter(({ value }) => !value.isPracticeOnly && !isExtraStep(value.teaches, lintIndex));
  return [
    ...allSections(course).flatMap((section) => checkSectionExtraSteps(section, lintIndex)),
    ...markAsFlaw(
      questions.flatMap((question) => checkCardIsOnMainStep(question, 'card', question.value.card, lintIndex)),
    ),
    ...markAsFlaw(drills.flatMap((drill) => checkCardIsOnMainStep(drill, 'cards[0]', drill.value.cards[0], lintIndex))),
  ];
};

function checkSectionExtraSteps(section: Located<Section>, lintIndex: LintIndex): readonly ContentIssue[] {
  const { extra, recall } = section.value;
  if (!extra) return [];
  const hasTooFewMainSteps = listMainSteps(section.value).length < MIN_MAIN_STEPS;
  return [
    ...issueIf(listExtraSteps(section.value).length === 0, section, 'extra.from', `there is no step ${extra.from}`),
    ...markAsFlaw(
      issueIf(
        hasTooFewMainSteps,
        section,
        'extra.from',
        `at least ${MIN_MAIN_STEPS} main steps come before the extra ones`,
      ),
    ),
    ...markAsFlaw(
      recall.flatMap((cardId, index) => checkCardIsOnMainStep(section, `recall[${index}]`, cardId, lintIndex)),
    ),
  ];
}

function checkCardIsOnMainStep(
  referrer: Located<unknown>,
  path: string,
  cardId: string,
  lintIndex: LintIndex,
): readonly ContentIssue[] {
  const paragraph = lintIndex.cards.get(cardId)?.paragraph ?? '';
  const reason = `the card ${cardId} belongs to the extra step ${paragraph}; name a card of a main step`;
  return issueIf(isExtraStep(paragraph, lintIndex), referrer, path, reason);
}

const isExtraStep = (ref: string, { paragraphs }: LintIndex): boolean => paragraphs.get(ref)?.extraStep !== undefined;
