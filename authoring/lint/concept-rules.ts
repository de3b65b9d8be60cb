import { counted } from '#base/counted.ts';
import { overlappingPairs } from '#content/concept-map.ts';
import { allCards } from '../course.ts';
import { issueAt, issueIf, asStyle } from '../issue.ts';
import { keyConceptOf } from '../key-concepts.ts';
import { cardsPerKeyConcept, cardsPerKeyConceptOfOutline } from './amounts.ts';
import type { Rule } from './known.ts';

/**
 * Each concept is one of the key concepts or belongs to one of them, and each key concept has enough cards to be
 * learnt without an extra step.
 */
export const conceptsCanBeLearnt: Rule = (course, { paragraphs }) =>
  course.concepts.flatMap((concept) => {
    const { id, isKey, below, lookAlikes, sections = [] } = concept.value;
    const taken = sections.find((section) => keyConceptOf(course, id, section) !== id);
    const module = course.modules.find((each) => each.module.value.id === concept.value.module)?.module.value;
    const needed = module?.status === 'outline' ? cardsPerKeyConceptOfOutline : cardsPerKeyConcept;
    const found = allCards(course).filter(
      ({ value }) => value.concept === id && paragraphs.get(value.paragraph)?.extraStep === undefined,
    ).length;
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
        `a key concept is measured by its cards, so add a card with "concept": "${id}"`,
      ),
      ...asStyle(
        issueIf(
          isKey && found > 0 && found < needed,
          concept,
          '',
          `${counted(found, 'card')} on the key concept ${id}; it needs at least ${needed}`,
        ),
      ),
    ];
  });

/** A map of concepts places each key concept once, and links only those. */
export const conceptMapIsWhole: Rule = ({ track, concepts }) => {
  const map = track.value.conceptMap;
  if (map === undefined) return [];
  const keys = concepts.filter(({ value }) => value.isKey).map(({ value }) => value.id);
  const placed = map.places.map(({ concept }) => concept);
  const unknown = (id: string, path: string) =>
    issueIf(!keys.includes(id), track, `conceptMap.${path}`, `${id} is not a key concept`);
  return [
    ...keys.flatMap((id) => {
      const places = placed.filter((other) => other === id).length;
      const reason =
        places === 0
          ? `add { "concept": "${id}", "at": [x, y] }, with x and y from 0 to 100; until then, the map is laid out in rows`
          : `the key concept ${id} needs one place, and has ${places}`;
      return issueIf(places !== 1, track, 'conceptMap.places', reason);
    }),
    ...placed.flatMap((id, index) => unknown(id, `places[${index}].concept`)),
    ...map.links.flatMap((pair, index) => pair.flatMap((id) => unknown(id, `links[${index}]`))),
  ];
};

/** The app ignores the places of a map on which one concept would cover another. */
export const conceptMapHasRoom: Rule = ({ track }, { concepts }) => {
  const nodes = (track.value.conceptMap?.places ?? []).flatMap(({ concept, at, label }, index) => {
    const known = concepts.get(concept);
    return known?.isKey ? { concept, index, at, label: label ?? known.name } : [];
  });
  return overlappingPairs(nodes).map(([earlier, { concept, index }]) =>
    issueAt(
      track,
      `conceptMap.places[${index}].at`,
      `${concept} and ${earlier.concept} overlap, so move them apart; until then, the map is laid out in rows`,
    ),
  );
};
