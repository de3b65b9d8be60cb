import { isConverted } from '#authoring/legacy-formats/legacy-puzzles.ts';
import { asFlaw, asStyle, type ContentIssue, type Located, issueIf, partAt } from '../issue.ts';
import type { Puzzle, Reason, Repair, RepairKit, Round } from '#content/puzzles/puzzle.ts';
import {
  builtRepair,
  combinationsOf,
  explanationOf,
  REPAIR_ROUND,
  repairsOf,
  verdictOfRepair,
} from '#content/puzzles/repair.ts';
import { plainText } from '#content/text/markup.ts';
import { claimIssues } from './claim-rules.ts';
import type { Known, Rule } from './lint-index.ts';
import { repeatedIds } from './id-rules.ts';
import { lengthIssues } from './options.ts';
import { unresolved, unresolvedIn } from './check-reference.ts';

/**
 * A puzzle must be stored under its own name, link to the section that teaches it, and have a proof. The build checks
 * everything that needs a simulator.
 */
export const puzzlesAreWhole: Rule = ({ puzzles, track }, known) =>
  puzzles.flatMap((puzzle, index) => {
    const { id, number, rounds, repair } = puzzle.value;
    const isNumberTaken = puzzles[index - 1]?.value.number === number;
    return [
      ...asFlaw(
        issueIf(!puzzle.file.endsWith(`/${id}.json`), puzzle, 'id', `the file of ${id} must be called ${id}.json`),
      ),
      ...asFlaw(issueIf(isNumberTaken, puzzle, 'number', `another puzzle has the number ${number}`)),
      ...referenceIssues(puzzle, known),
      ...repeatedIds(puzzle, 'rounds', rounds),
      ...rounds.flatMap((round, at) => roundIssues(partAt(puzzle, `rounds[${at}]`, round))),
      ...asStyle(
        issueIf(
          new Set(rounds.slice(1).flatMap(({ isExtra, start = [] }) => (isExtra ? [] : start.length))).size > 1,
          puzzle,
          'rounds',
          'all later rounds have to start after equally many moves, so that the start does not show which can be solved',
        ),
      ),
      ...rounds.flatMap(({ claim }, at) =>
        asStyle(
          issueIf(
            track.value.isStrict === true && !claim,
            puzzle,
            `rounds[${at}]`,
            'in a strict course, every round has a claim in place of reasons',
          ),
        ),
      ),
      ...standInIssues(puzzle),
      ...(repair ? repairIssues(partAt(puzzle, 'repair', repair)) : []),
      ...issueIf(
        repair !== undefined && rounds.some((round) => round.id === REPAIR_ROUND),
        puzzle,
        'rounds',
        `the id ${REPAIR_ROUND} belongs to the repair round`,
      ),
    ];
  });

function referenceIssues(puzzle: Located<Puzzle>, known: Known): readonly ContentIssue[] {
  const { module, concept, section, cards } = puzzle.value;
  const isThere = known.sections.get(section)?.module === module;
  const keyOf = (id: string | undefined) => known.concepts.get(id ?? '')?.below ?? id;
  return [
    ...unresolved(puzzle, 'concept', concept, known.concepts, 'concept'),
    ...issueIf(!isThere, puzzle, 'section', `there is no section ${section} in module ${module}`),
    ...unresolvedIn(puzzle, 'cards[]', cards, known.cards, 'card'),
    ...cards.flatMap((id, index) => {
      const card = known.cards.get(id);
      const isForeign = card !== undefined && keyOf(card.concept) !== keyOf(concept);
      const reason = `the card ${id} belongs to another key concept than ${concept}`;
      return asStyle(issueIf(isForeign, puzzle, `cards[${index}]`, reason));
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
    ...repeatedIds(round, 'prediction.options', prediction.options),
    ...repeatedIds(round, 'traps', traps),
    ...issueIf(!hasAnswer, round, 'prediction.answer', `there is no option ${prediction.answer}`),
    ...asFlaw(issueIf(isUnexplained, round, 'system.bounds', 'a limit of the search must also be explained in words')),
    ...issueIf(truth === undefined, round, 'truth', 'there is no proof yet; run npm run prove'),
    ...issueIf(
      !claim && (change === undefined) !== (rule === undefined),
      round,
      'rule',
      'a change needs its rule in a few words',
    ),
    ...(claim ? claimIssues(round, claim) : []),
    ...(reasons && !isConverted(round.value) ? reasonIssues(round, reasons) : []),
  ];
}

function repairIssues(repair: Located<Repair>): readonly ContentIssue[] {
  const { kit } = repair.value;
  const choices = repairsOf(repair.value);
  const key = kit ? 'kit' : 'choices';
  const isProven = choices.every(({ truth, goodTruth }) => truth?.kind === 'possible' || (truth && goodTruth));
  if (!isProven) return issueIf(true, repair, key, 'there is no proof yet; run npm run prove');
  const verdicts = choices.map(verdictOfRepair);
  return [
    ...repeatedIds(repair, 'choices', choices),
    ...issueIf(!verdicts.includes('holds'), repair, key, 'at least one repair has to hold'),
    ...asFlaw(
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
  const combinations = combinationsOf(kit);
  const used = new Set(combinations.map((on) => explanationOf(kit, on)));
  return [
    ...repeatedIds(repair, 'kit.switches', kit.switches),
    ...kit.explanations.flatMap((each, index) =>
      asFlaw(
        issueIf(!used.has(each), repair, `kit.explanations[${index}]`, 'it explains no combination within the budget'),
      ),
    ),
    ...combinations.flatMap((on) => {
      const built = builtRepair(repair.value, kit, on);
      const verdict = verdictOfRepair(built);
      const reason = `the combination ${built.id} ${verdict}, and the first explanation that fits it has to say so`;
      return issueIf(explanationOf(kit, on)?.verdict !== verdict, repair, 'kit.explanations', reason);
    }),
  ];
}

function reasonIssues(round: Located<Round>, reasons: readonly Reason[]): readonly ContentIssue[] {
  const { truth } = round.value;
  const trueOnes = reasons.filter(({ why }) => why === undefined).length;
  const texts = reasons.map(({ text }) => plainText(text));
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
    ...asFlaw(issueIf(new Set(texts).size < texts.length, round, 'reasons', 'two of them have the same text')),
    ...lengthIssues(round, 'reasons', texts),
  ];
}
