import { createRandom, hashText, shuffle } from '#base/random.ts';
import type { ItemMetadata } from '#content/questions/item.ts';
import { findAssessedConcept, findCase, findItemMetadata, type Assessment } from './assessment.ts';
import { hasAnswerTo, listQuestionIds, type Attempt } from './attempt.ts';
import { isCaseAnswer } from './cases/case-answer.ts';
import { addTwinIds, pickOnePerTwinPair } from './twins.ts';

/**
 * Replaces any unanswered items that an update has removed from the course, so that an open attempt keeps its length.
 *
 * A draw gives the same number of slots to each group, which is an objective in a check and a key concept in the exam.
 * So the groups with the fewest items are the ones that lost some, and they're filled first.
 *
 * A substitute isn't logged until it's answered, so the choice has to be reproducible from the attempt alone.
 * A removed case is just dropped, because the score doesn't depend on it.
 */
export function replaceRemovedItems<Row extends Attempt>(attempt: Row, assessment: Assessment): Row {
  if (attempt.result !== null) return attempt;
  const questionIds = listQuestionIds(attempt);
  const answers = attempt.answers.filter((answer) => !isCaseAnswer(answer));
  const answeredIds = answers.map(({ item }) => item);
  const remainingItems = questionIds
    .filter((id) => !answeredIds.includes(id))
    .flatMap((id) => findItemMetadata(id, assessment) ?? [])
    // Another device, on a release that lacks some of these items, may already have asked substitutes for them. Trim
    // the list so that the attempt doesn't grow.
    .slice(0, Math.max(0, questionIds.length - answeredIds.length));
  const keptIds = [...answeredIds, ...remainingItems.map(({ id }) => id)];
  const getGroup = ({ id, objective }: ItemMetadata): string => findAssessedConcept(id, assessment)?.id ?? objective;
  const askedGroups = [
    ...answers.flatMap(({ keyConcept, objective }) => keyConcept ?? objective ?? []),
    ...remainingItems.map(getGroup),
  ];
  const random = createRandom(hashText(attempt.attempt));
  const excludedIds = addTwinIds(keptIds, assessment.items);
  const candidates = shuffle(pickOnePerTwinPair(assessment.items, random), random)
    .filter(({ id }) => !excludedIds.has(id))
    .map((item) => ({ id: item.id, group: getGroup(item) }));
  const substituteIds = pickSubstitutes(askedGroups, candidates, questionIds.length - keptIds.length);
  const caseIds = (attempt.cases ?? []).filter((id) => hasAnswerTo(attempt, id) || findCase(id, assessment));
  return { ...attempt, items: [...keptIds, ...substituteIds, ...caseIds] };
}

interface Candidate {
  readonly id: string;
  readonly group: string;
}

/** Picks up to `count` candidates and returns their IDs. Each comes from the group with the fewest questions so far. */
function pickSubstitutes(
  askedGroups: readonly string[],
  candidates: readonly Candidate[],
  count: number,
): readonly string[] {
  if (count <= 0) return [];
  const countAsked = ({ group }: Candidate): number => askedGroups.filter((asked) => asked === group).length;
  const [substitute] = candidates.toSorted((a, b) => countAsked(a) - countAsked(b));
  if (substitute === undefined) return [];
  const otherCandidates = candidates.filter((candidate) => candidate !== substitute);
  return [substitute.id, ...pickSubstitutes([...askedGroups, substitute.group], otherCandidates, count - 1)];
}
