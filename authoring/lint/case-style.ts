/** The house style for cases, which keeps any one sentence of a design from standing out. */
import type { SourceCase } from '#content/questions/case.ts';
import { countWords } from '#content/text/markup.ts';
import { expandCasePair } from '../cases.ts';
import { issueIf, locateChild, withRemedy, type ContentIssue, type Located } from '../issue.ts';
import { CASE_SENTENCE_WORD_RANGE, formatAmountRange, isInAmountRange, LONG_CASE_SENTENCE_LIMITS } from './amounts.ts';
import { bannedDesignPhrases, doubleNegatives } from './banned-phrases.ts';
import type { LintRule } from './lint-index.ts';
import { checkPhrases } from './wording.ts';

export const checkCaseStyle: LintRule = (course) =>
  course.cases.flatMap((pair) => [...checkSentenceLengths(pair), ...checkCaseWording(pair)]);

function checkSentenceLengths(pair: Located<SourceCase>): readonly ContentIssue[] {
  const { least, most } = CASE_SENTENCE_WORD_RANGE;
  const { count: maxLongCount, words: maxLongWords } = LONG_CASE_SENTENCE_LIMITS;
  const wordCounts = pair.value.sentences.map(({ text }) => countWords(text));
  const longIds = pair.value.sentences.filter(({ text }) => countWords(text) > most).map(({ id }) => id);
  const advice = `write ${formatAmountRange(CASE_SENTENCE_WORD_RANGE)}, or up to ${maxLongWords} for a procedure`;
  return [
    ...wordCounts.flatMap((wordCount, index) =>
      issueIf(
        !isInAmountRange(wordCount, { least, most: maxLongWords }),
        pair,
        `sentences[${index}].text`,
        `${wordCount} words; ${advice}`,
      ),
    ),
    ...withRemedy(
      `Shorten ${longIds.length - maxLongCount} of these: ${longIds.join(', ')}.`,
      issueIf(
        longIds.length > maxLongCount,
        pair,
        'sentences',
        `${longIds.length} sentences have more than ${most} words; at most ${maxLongCount} may`,
      ),
    ),
  ];
}

/**
 * `checkWording` has the rules for all text. Unlike a question's option, a design may say "always" or "never", because
 * that's often what rules out a second answer.
 */
function checkCaseWording(pair: Located<SourceCase>): readonly ContentIssue[] {
  const { requirements, facts, sentences, twin } = pair.value;
  const situation = Object.entries({ requirements, facts, 'twin.instead': twin.instead }).map(([path, text]) =>
    locateChild(pair, path, text),
  );
  const design = sentences.map(({ text }, index) => locateChild(pair, `sentences[${index}].text`, text));
  const fixes = expandCasePair(pair).flatMap((each) =>
    (each.value.flaw?.fixes ?? []).map(({ text }, index) => locateChild(each, `flaw.fixes[${index}].text`, text)),
  );
  return [
    ...design.flatMap((text) => checkPhrases(text, bannedDesignPhrases)),
    ...[...situation, ...design, ...fixes].flatMap((text) => checkPhrases(text, doubleNegatives)),
  ];
}
