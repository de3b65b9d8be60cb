/** Whatever a card or a question asks must be taught at a place that every reader passes. */
import type { Section } from '#content/lessons/section.ts';
import { allCards, allItems, allSections } from '../course.ts';
import { markAsFlaw, issueAt, issueIf, type ContentIssue, type Located } from '../issue.ts';
import { listExtraSteps, listMainSteps } from '../main-steps.ts';
import type { LintIndex, LintRule } from './lint-index.ts';

const LEAST_MAIN_STEPS = 2;

/**
 * In a strict course, each card and question of the core names the step that teaches it. A block that a step replaces
 * is not enough, because the step may no longer say what the block said. "At work" has a rule of its own.
 */
export const checkTeachingStepReferences: LintRule = (course) => {
  if (!course.track.value.isStrict) return [];
  const stepsByReplaced = new Map<string, string>(
    course.modules
      .flatMap(({ sections }) => sections)
      .flatMap(({ value: { id, steps = [] } }) =>
        steps.flatMap((step) => (step.replaces ?? []).map((block) => [`${id}#${block}`, `${id}#${step.id}`] as const)),
      ),
  );
  const replacedIssues = (asker: Located<unknown>, path: string, ref: string): readonly ContentIssue[] => {
    const step = stepsByReplaced.get(ref);
    if (step === undefined) return [];
    return [issueAt(asker, path, `${ref} has been replaced; name the step that teaches this, such as ${step}`)];
  };
  const questions = [...course.modules.flatMap(({ items, extraItems }) => [...items, ...extraItems]), ...course.drills];
  return [
    ...allCards(course).flatMap((card) => replacedIssues(card, 'paragraph', card.value.paragraph)),
    ...questions.flatMap((question) => {
      const { teaches } = question.value;
      const reason = `${teaches} is in no section, so a reader may not see it; name the step that teaches this`;
      return [
        ...replacedIssues(question, 'teaches', teaches),
        ...issueIf(/^(concept|outage)\//.test(teaches), question, 'teaches', reason),
      ];
    }),
  ];
};

/** A reader may never open "At work", so nothing that is asked may be taught there. */
export const checkAskedTextIsVisible: LintRule = (course, known) => {
  const folded = (asker: Located<unknown>, path: string, ref: string) =>
    issueIf(known.paragraphs.get(ref)?.isFolded === true, asker, path, `${ref} is folded, so a reader may not see it`);
  return [
    ...allCards(course).flatMap((card) => folded(card, 'paragraph', card.value.paragraph)),
    ...[...allItems(course), ...course.drills].flatMap((item) => folded(item, 'teaches', item.value.teaches)),
    ...allSections(course).flatMap((section) =>
      section.value.guess
        ? folded(section, 'guess.answeredBy', `${section.value.id}#${section.value.guess.answeredBy}`)
        : [],
    ),
  ];
};

/** A reader may never play the extra steps, so whatever follows from the main steps must not bring a card of theirs. */
export const checkMainSteps: LintRule = (course, known) => {
  const questions = course.modules.flatMap(({ items }) => items);
  const drills = course.drills.filter(({ value }) => !value.isPracticeOnly && !isExtra(value.teaches, known));
  return [
    ...allSections(course).flatMap((section) => sectionIssues(section, known)),
    ...markAsFlaw(questions.flatMap((question) => cardIssues(question, 'card', question.value.card, known))),
    ...markAsFlaw(drills.flatMap((drill) => cardIssues(drill, 'cards[0]', drill.value.cards[0], known))),
  ];
};

function sectionIssues(section: Located<Section>, known: LintIndex): readonly ContentIssue[] {
  const { extra, recall } = section.value;
  if (!extra) return [];
  const isShort = listMainSteps(section.value).length < LEAST_MAIN_STEPS;
  return [
    ...issueIf(listExtraSteps(section.value).length === 0, section, 'extra.from', `there is no step ${extra.from}`),
    ...markAsFlaw(
      issueIf(isShort, section, 'extra.from', `at least ${LEAST_MAIN_STEPS} main steps come before the extra ones`),
    ),
    ...markAsFlaw(recall.flatMap((card, index) => cardIssues(section, `recall[${index}]`, card, known))),
  ];
}

function cardIssues(asker: Located<unknown>, path: string, card: string, known: LintIndex): readonly ContentIssue[] {
  const paragraph = known.cards.get(card)?.paragraph ?? '';
  const reason = `the card ${card} belongs to the extra step ${paragraph}; name a card of a main step`;
  return issueIf(isExtra(paragraph, known), asker, path, reason);
}

const isExtra = (ref: string, { paragraphs }: LintIndex): boolean => paragraphs.get(ref)?.extraStep !== undefined;
