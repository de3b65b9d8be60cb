import { isLegacyRound } from '#authoring/legacy-formats/legacy-puzzles.ts';
import { markAsFlaw, markAsStyle, type ContentIssue, type Located, issueIf, locateChild } from '../issue.ts';
import type { Puzzle, Reason, Repair, RepairKit, Round } from '#content/puzzles/puzzle.ts';
import {
  buildRepairChoice,
  listSwitchCombinations,
  findRepairExplanation,
  REPAIR_ROUND_ID,
  listRepairChoices,
  getRepairVerdict,
} from '#content/puzzles/repair.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { checkRoundClaim } from './claim-rules.ts';
import type { LintIndex, LintRule } from './lint-index.ts';
import { checkDuplicateIds } from './id-rules.ts';
import { checkOptionLengths } from './options.ts';
import { checkReference, checkReferenceList } from './check-reference.ts';

/**
 * A puzzle must be stored under its own name, link to the section that teaches it, and have a proof. The build checks
 * everything that needs a simulator.
 */
export const checkPuzzles: LintRule = ({ puzzles, track }, known) =>
  puzzles.flatMap((puzzle, index) => {
    const { id, number, rounds, repair } = puzzle.value;
    const isNumberTaken = puzzles[index - 1]?.value.number === number;
    return [
      ...markAsFlaw(
        issueIf(!puzzle.file.endsWith(`/${id}.json`), puzzle, 'id', `the file of ${id} must be called ${id}.json`),
      ),
      ...markAsFlaw(issueIf(isNumberTaken, puzzle, 'number', `another puzzle has the number ${number}`)),
      ...referenceIssues(puzzle, known),
      ...checkDuplicateIds(puzzle, 'rounds', rounds),
      ...rounds.flatMap((round, at) => roundIssues(locateChild(puzzle, `rounds[${at}]`, round))),
      ...markAsStyle(
        issueIf(
          new Set(rounds.slice(1).flatMap(({ isExtra, start = [] }) => (isExtra ? [] : start.length))).size > 1,
          puzzle,
          'rounds',
          'all later rounds have to start after equally many moves, so that the start does not show which can be solved',
        ),
      ),
      ...rounds.flatMap(({ claim }, at) =>
        markAsStyle(
          issueIf(
            track.value.isStrict === true && !claim,
            puzzle,
            `rounds[${at}]`,
            'in a strict course, every round has a claim in place of reasons',
          ),
        ),
      ),
      ...standInIssues(puzzle),
      ...(repair ? repairIssues(locateChild(puzzle, 'repair', repair)) : []),
      ...issueIf(
        repair !== undefined && rounds.some((round) => round.id === REPAIR_ROUND_ID),
        puzzle,
        'rounds',
        `the id ${REPAIR_ROUND_ID} belongs to the repair round`,
      ),
    ];
  });

function referenceIssues(puzzle: Located<Puzzle>, known: LintIndex): readonly ContentIssue[] {
  const { module, concept, section, cards } = puzzle.value;
  const isThere = known.sections.get(section)?.module === module;
  const keyOf = (id: string | undefined) => known.concepts.get(id ?? '')?.below ?? id;
  return [
    ...checkReference(puzzle, 'concept', concept, known.concepts, 'concept'),
    ...issueIf(!isThere, puzzle, 'section', `there is no section ${section} in module ${module}`),
    ...checkReferenceList(puzzle, 'cards[]', cards, known.cards, 'card'),
    ...cards.flatMap((id, index) => {
      const card = known.cards.get(id);
      const isForeign = card !== undefined && keyOf(card.concept) !== keyOf(concept);
      const reason = `the card ${id} belongs to another key concept than ${concept}`;
      return markAsStyle(issueIf(isForeign, puzzle, `cards[${index}]`, reason));
    }),
  ];
}

function standInIssues(puzzle: Located<Puzzle>): readonly ContentIssue[] {
  const { rounds } = puzzle.value;
  return rounds.flatMap(({ replaces, isExtra }, index) => {
    if (replaces === undefined) return [];
    const isKept = rounds.slice(index + 1).some((old) => old.id === replaces && old.isExtra);
    const isShared = rounds.slice(0, index).some((other) => other.replaces === replaces);
    const path = `rounds[${index}].replaces`;
    return [
      ...issueIf(!isKept, puzzle, path, `the round ${replaces} has to stay further down in the list, with isExtra`),
      ...issueIf(isShared, puzzle, path, `another round stands in for ${replaces} already`),
      ...issueIf(isExtra === true, puzzle, path, 'an extra round cannot stand in for another one'),
    ];
  });
}

function roundIssues(round: Located<Round>): readonly ContentIssue[] {
  const { change, rule, claim, reasons, prediction, traps, system, truth } = round.value;
  const hasAnswer = prediction.options.some(({ id }) => id === prediction.answer);
  const isUnexplained = system.within !== undefined && system.bounds === undefined;
  return [
    ...checkDuplicateIds(round, 'prediction.options', prediction.options),
    ...checkDuplicateIds(round, 'traps', traps),
    ...issueIf(!hasAnswer, round, 'prediction.answer', `there is no option ${prediction.answer}`),
    ...markAsFlaw(
      issueIf(isUnexplained, round, 'system.bounds', 'a limit of the search must also be explained in words'),
    ),
    ...issueIf(truth === undefined, round, 'truth', 'there is no proof yet; run npm run prove'),
    ...issueIf(
      !claim && (change === undefined) !== (rule === undefined),
      round,
      'rule',
      'a change needs its rule in a few words',
    ),
    ...(claim ? checkRoundClaim(round, claim) : []),
    ...(reasons && !isLegacyRound(round.value) ? reasonIssues(round, reasons) : []),
  ];
}

function repairIssues(repair: Located<Repair>): readonly ContentIssue[] {
  const { kit } = repair.value;
  const choices = listRepairChoices(repair.value);
  const key = kit ? 'kit' : 'choices';
  const isProven = choices.every(({ truth, goodTruth }) => truth?.kind === 'possible' || (truth && goodTruth));
  if (!isProven) return issueIf(true, repair, key, 'there is no proof yet; run npm run prove');
  const verdicts = choices.map(getRepairVerdict);
  return [
    ...checkDuplicateIds(repair, 'choices', choices),
    ...issueIf(!verdicts.includes('holds'), repair, key, 'at least one repair has to hold'),
    ...markAsFlaw(
      issueIf(
        !verdicts.includes('breaks'),
        repair,
        key,
        'at least one repair has to break, or else the limits may be too narrow for any harm',
      ),
    ),
    ...(kit ? kitIssues(repair, kit) : []),
    ...(repair.value.choices ?? []).flatMap(({ price }, index) =>
      issueIf(
        (price !== undefined) !== (verdicts[index] === 'holds'),
        repair,
        `choices[${index}].price`,
        `this repair ${verdicts[index]}, and a repair has a price exactly if it holds`,
      ),
    ),
  ];
}

function kitIssues(repair: Located<Repair>, kit: RepairKit): readonly ContentIssue[] {
  const combinations = listSwitchCombinations(kit);
  const used = new Set(combinations.map((on) => findRepairExplanation(kit, on)));
  return [
    ...checkDuplicateIds(repair, 'kit.switches', kit.switches),
    ...kit.explanations.flatMap((each, index) =>
      markAsFlaw(
        issueIf(!used.has(each), repair, `kit.explanations[${index}]`, 'it explains no combination within the budget'),
      ),
    ),
    ...combinations.flatMap((on) => {
      const built = buildRepairChoice(repair.value, kit, on);
      const verdict = getRepairVerdict(built);
      const reason = `the combination ${built.id} ${verdict}, and the first explanation that fits it has to say so`;
      return issueIf(findRepairExplanation(kit, on)?.verdict !== verdict, repair, 'kit.explanations', reason);
    }),
  ];
}

function reasonIssues(round: Located<Round>, reasons: readonly Reason[]): readonly ContentIssue[] {
  const { truth } = round.value;
  const trueOnes = reasons.filter(({ why }) => why === undefined).length;
  const texts = reasons.map(({ text }) => markupToPlainText(text));
  return [
    ...issueIf(
      truth?.kind === 'possible' && trueOnes > 0,
      round,
      'reasons',
      'this round can be solved, so each reason needs a `why` that says what is wrong with it',
    ),
    ...issueIf(
      truth?.kind === 'impossible' && trueOnes !== 1,
      round,
      'reasons',
      `this round cannot be solved, so exactly one reason is true and has no \`why\`, not ${trueOnes}`,
    ),
    ...markAsFlaw(issueIf(new Set(texts).size < texts.length, round, 'reasons', 'two of them have the same text')),
    ...checkOptionLengths(round, 'reasons', texts),
  ];
}
