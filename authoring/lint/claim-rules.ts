/**
 * A round's `claim` is the question for a player who says that the round is impossible: which rule, or which fact on
 * the board, is the obstacle? These checks don't need the simulator. `prove/claim-board-issues.ts` has those that do.
 */
import { markupToPlainText } from '#content/text/markup.ts';
import type { Claim, Round } from '#content/puzzles/puzzle.ts';
import { markAsFlaw, type ContentIssue, type Located, issueIf } from '../issue.ts';
import { checkOptionLengths } from './options.ts';

/** These limits are the number of characters that fit on a phone between the board and the rules. */
const MAX_CAPTION_LENGTH = 100;
const MAX_WHY_LENGTH = 150;

/** Only a wrong answer has a `why`, which explains what's wrong with it. */
const isCorrect = ({ why }: { readonly why?: string | undefined }): boolean => why === undefined;

export function checkRoundClaim(round: Located<Round>, claim: Claim): readonly ContentIssue[] {
  // `nearMiss` is the failed example attempt that the claim asks about, and `truth` is the solver's result. `change`
  // says what's different from the previous round, and `rule` is its short form.
  const { nearMiss, rule, change, truth } = round.value;
  const { caption, rules, facts = [], otherFacts } = claim;
  const answers = [...rules, ...facts];
  const ruleTexts = rules.map(({ text }) => text);
  // `otherFacts` is the explanation for any fact on the board that `facts` doesn't list.
  const explanations = [...answers.flatMap(({ why }) => why ?? []), otherFacts ?? ''].map((why) =>
    markupToPlainText(why),
  );
  const maxChangedRules = change === undefined ? 0 : 1;
  const conditions: readonly (readonly [isWrong: boolean, path: string, reason: string])[] = [
    [nearMiss === undefined, 'nearMiss', 'a claim needs a good try, also in a round that can be solved'],
    [rule !== undefined && change === undefined, 'rule', 'only a round with a change has a rule'],
    [
      truth?.kind === 'possible' && answers.some(isCorrect),
      'claim',
      'this round can be solved, so each rule and fact needs a `why`',
    ],
    [
      truth?.kind === 'impossible' && !answers.some(isCorrect),
      'claim',
      'this round cannot be solved, so a rule or a fact is right and has no `why`',
    ],
    [
      (claim.facts === undefined) !== (otherFacts === undefined),
      'claim',
      'it has both facts and otherFacts, or neither',
    ],
    [rules.filter(isCorrect).length > 1, 'claim.rules', 'at most one of them may be right, or else a guess would do'],
    [new Set(ruleTexts).size < ruleTexts.length, 'claim.rules', 'two of them have the same text'],
    [
      rules.filter(({ isChanged }) => isChanged).length > maxChangedRules,
      'claim.rules',
      'only one of them can have isChanged, and only in a round with a change',
    ],
  ];
  return [
    ...conditions.flatMap(([isWrong, path, reason]) => issueIf(isWrong, round, path, reason)),
    ...markAsFlaw(
      issueIf(
        markupToPlainText(caption).length > MAX_CAPTION_LENGTH,
        round,
        'claim.caption',
        `it has more than ${MAX_CAPTION_LENGTH} letters`,
      ),
    ),
    ...explanations.flatMap((why) =>
      markAsFlaw(
        issueIf(why.length > MAX_WHY_LENGTH, round, 'claim', `“${why}” has more than ${MAX_WHY_LENGTH} letters`),
      ),
    ),
    ...checkOptionLengths(round, 'claim.rules', ruleTexts),
  ];
}
