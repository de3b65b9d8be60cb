/** The rules for claims that need no simulator. `prove/claim-board-issues.ts` has those about their boards. */
import { markupToPlainText } from '#content/text/markup.ts';
import type { Claim, Round } from '#content/puzzles/puzzle.ts';
import { markAsFlaw, type ContentIssue, type Located, issueIf } from '../issue.ts';
import { checkOptionLengths } from './options.ts';

/** A phone has room for so many letters between the board and the rules. */
const LONGEST_CAPTION = 100;
const LONGEST_WHY = 150;

const isRight = ({ why }: { readonly why?: string | undefined }): boolean => why === undefined;

export function checkRoundClaim(round: Located<Round>, claim: Claim): readonly ContentIssue[] {
  const { nearMiss, rule, change, truth } = round.value;
  const { caption, rules, facts = [], otherFacts } = claim;
  const answers = [...rules, ...facts];
  const texts = rules.map(({ text }) => text);
  const whys = [...answers.flatMap(({ why }) => why ?? []), otherFacts ?? ''].map((why) => markupToPlainText(why));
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
    ...markAsFlaw(
      issueIf(
        markupToPlainText(caption).length > LONGEST_CAPTION,
        round,
        'claim.caption',
        `it has more than ${LONGEST_CAPTION} letters`,
      ),
    ),
    ...whys.flatMap((why) =>
      markAsFlaw(issueIf(why.length > LONGEST_WHY, round, 'claim', `“${why}” has more than ${LONGEST_WHY} letters`)),
    ),
    ...checkOptionLengths(round, 'claim.rules', texts),
  ];
}
