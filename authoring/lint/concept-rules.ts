import { formatCount } from '#base/plural.ts';
import { allCards } from '../course.ts';
import { issueIf, markAsStyle } from '../issue.ts';
import { resolveKeyConceptId } from '../key-concepts.ts';
import { MIN_CARDS_PER_KEY_CONCEPT, MIN_CARDS_PER_OUTLINE_CONCEPT } from './amounts.ts';
import type { LintRule } from './lint-index.ts';

/**
 * Each concept is one of the key concepts or belongs to one of them, and each key concept has enough cards to be
 * learnt without an extra step.
 */
export const checkConcepts: LintRule = (course, { paragraphs }) =>
  course.concepts.flatMap((concept) => {
    const { id, isKey, below, lookAlikes, sections = [] } = concept.value;
    const taken = sections.find((section) => resolveKeyConceptId(course, id, section) !== id);
    const module = course.modules.find((each) => each.module.value.id === concept.value.module)?.module.value;
    const needed = module?.status === 'outline' ? MIN_CARDS_PER_OUTLINE_CONCEPT : MIN_CARDS_PER_KEY_CONCEPT;
    const found = allCards(course).filter(
      ({ value }) => value.concept === id && paragraphs.get(value.paragraph)?.extraStep === undefined,
    ).length;
    const folder = `modules/${concept.value.module}/cards/`;
    const isLikeItself = lookAlikes.some((other) => other.concept === id);
    const isAlone = !isKey && below === undefined;
    return [
      ...issueIf(isLikeItself, concept, 'lookAlikes', 'a concept cannot be its own look-alike'),
      ...issueIf(isKey && below !== undefined, concept, 'below', 'a key concept cannot belong to another one'),
      ...issueIf(!isKey && sections.length > 0, concept, 'sections', 'cards can only count towards a key concept'),
      ...issueIf(taken !== undefined, concept, 'sections', `another key concept already lists ${taken}`),
      ...issueIf(
        isAlone,
        concept,
        'below',
        'a concept that is not a key concept must belong to one, so add "below" with that one’s id',
      ),
      ...issueIf(
        isKey && found === 0,
        concept,
        '',
        `a key concept is measured by its cards, so add ${course.track.value.isStrict ? formatCount(needed, 'card') : 'a card'} with "concept": "${id}" in ${folder}`,
      ),
      ...markAsStyle(
        issueIf(
          isKey && found > 0 && found < needed,
          concept,
          '',
          `${formatCount(found, 'card')} on the key concept ${id}; it needs at least ${needed}, so add ${needed - found} with "concept": "${id}" in ${folder}`,
        ),
      ),
    ];
  });

export const checkConceptOrder: LintRule = ({ track }, { concepts }) =>
  (track.value.conceptOrder ?? []).flatMap((id, index) =>
    issueIf(!concepts.get(id)?.isKey, track, `conceptOrder[${index}]`, `${id} is not a key concept`),
  );
