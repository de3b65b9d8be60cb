/** The rules for claims that need no simulator. `prove/claim-board-issues.ts` has those about their boards. */
import { plainText } from '#content/markup.ts';
import type { Claim, Round } from '#content/puzzle.ts';
import { asFlaw, type ContentIssue, type Located, issueIf } from '../issue.ts';
import type { Rule } from './known.ts';
import { lengthIssues } from './options.ts';

/** A phone has room for so many letters between the board and the rules. */
const [LONGEST_CAPTION, LONGEST_WHY] = [100, 150];

const isRight = ({ why }: { readonly why?: string | undefined }): boolean => why === undefined;

export function claimIssues(round: Located<Round>, claim: Claim): readonly ContentIssue[] {
  const { nearMiss, rule, change, truth } = round.value;
  const { caption, rules, facts = [], otherFacts } = claim;
  const answers = [...rules, ...facts];
  const texts = rules.map(({ text }) => text);
  const whys = [...answers.flatMap(({ why }) => why ?? []), otherFacts ?? ''].map((why) => plainText(why));
  const mostChanged = change === undefined ? 0 : 1;
  const faults: readonly (readonly [isWrong: boolean, path: string, reason: string])[] = [
    [nearMiss === undefined, 'nearMiss', 'a claim needs a good try, also in a round that can be solved'],
    [rule !== undefined && change === undefined, 'rule', 'only a round with a change has a rule'],
    [
      truth?.kind === 'possible' && answers.some(isRight),
      'claim',
      'this round can be solved, so each rule and fact needs a `why`',
    ],
    [
      truth?.kind === 'impossible' && !answers.some(isRight),
      'claim',
      'this round cannot be solved, so a rule or a fact is right and has no `why`',
    ],
    [
      (claim.facts === undefined) !== (otherFacts === undefined),
      'claim',
      'it has both facts and otherFacts, or neither',
    ],
    [rules.filter(isRight).length > 1, 'claim.rules', 'at most one of them may be right, or else a guess would do'],
    [new Set(texts).size < texts.length, 'claim.rules', 'two of them have the same text'],
    [
      rules.filter(({ isChanged }) => isChanged).length > mostChanged,
      'claim.rules',
      'only one of them can have isChanged, and only in a round with a change',
    ],
  ];
  return [
    ...faults.flatMap(([isWrong, path, reason]) => issueIf(isWrong, round, path, reason)),
    ...asFlaw(
      issueIf(
        plainText(caption).length > LONGEST_CAPTION,
        round,
        'claim.caption',
        `it has more than ${LONGEST_CAPTION} letters`,
      ),
    ),
    ...whys.flatMap((why) =>
      asFlaw(issueIf(why.length > LONGEST_WHY, round, 'claim', `“${why}” has more than ${LONGEST_WHY} letters`)),
    ),
    ...lengthIssues(round, 'claim.rules', texts),
  ];
}

type Rules = Claim['rules'];

const byLength = (rules: Rules): Rules => rules.toSorted((one, other) => one.text.length - other.text.length);
const changedOf = (rules: Rules): Rules[number] | undefined => rules.find(({ isChanged }) => isChanged);

/** Ways to pick a rule without looking at the board. Its place is none of them, because the build shuffles the rules. */
const guesses: Readonly<Record<string, (rules: Rules) => Rules[number] | undefined>> = {
  longest: (rules) => byLength(rules).at(-1),
  shortest: (rules) => byLength(rules)[0],
  changed: changedOf,
};

/** Among fewer rounds than this, a pattern is only chance. */
const FEWEST_ROUNDS = 6;
/** By how much the shares of possible and impossible rounds that offer their changed rule may differ. */
const WIDEST_GAP = 1 / 3;

/** Over the whole course, no guess wins more than half of the claims, and no kind of rule shows which rounds can be solved. */
export const claimsCannotBeGuessed: Rule = ({ puzzles, track }) => {
  const rounds = puzzles.flatMap(({ value }) => value.rounds);
  const later = rounds.filter(({ change }) => change !== undefined);
  const rulesIn = (some: readonly Round[], kind: string): readonly Rules[] =>
    some.flatMap(({ claim, truth }) => (claim && truth?.kind === kind ? [claim.rules] : []));
  const [possible, impossible] = [rulesIn(later, 'possible'), rulesIn(later, 'impossible')];
  const offering = (all: readonly Rules[]): number => all.filter((rules) => changedOf(rules)).length;
  const gap = Math.abs(offering(possible) / possible.length - offering(impossible) / impossible.length);
  const claims = rulesIn(rounds, 'impossible');
  return [
    ...Object.entries(guesses).flatMap(([name, pick]) => {
      const wins = claims.flatMap((rules) => pick(rules) ?? []).filter(isRight).length;
      const reason = `the ${name} rule is right in ${wins} of ${claims.length} impossible rounds; at most half`;
      return issueIf(claims.length >= FEWEST_ROUNDS && wins > claims.length / 2, track, '', reason);
    }),
    ...issueIf(
      Math.min(possible.length, impossible.length) >= FEWEST_ROUNDS && gap > WIDEST_GAP,
      track,
      '',
      `the changed rule is offered in ${offering(possible)} of ${possible.length} possible rounds, but in ${offering(impossible)} of ${impossible.length} impossible ones, which gives them away`,
    ),
  ];
};
