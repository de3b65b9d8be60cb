/** A design review as Markdown, for a design document. Everything that comes from the log is treated as the learner's text. */
import { counted } from '#base/plural.ts';
import { listed } from '#base/format-list.ts';
import { rivalsOf, type WritingRow } from '#study/progress/writing/writing.ts';
import { harmlessMarkdown, harmlessPhrase } from '#device/services/backup/sanitise-markdown.ts';
import { retiredQuestionsOf, systemName } from './review-fields.ts';
import {
  hostOf,
  optionParts,
  SOURCE_URL,
  type OptionPart,
  type ReviewOption,
  type ReviewSetUp,
} from './review-options.ts';
import { summaryOfReview, type AskedQuestion, type ReviewSummary, type Risk } from './review-summary.ts';
import {
  countCaveat,
  OPTIONS_NOTE,
  optionScope,
  riskCount,
  riskLabel,
  searchNotes,
  uncountedRisks,
  warningsAbout,
} from './review-text.ts';

/** Turns a path of the app into an address that works anywhere. */
type UrlOf = (path: string) => string;
type Blocks = readonly string[];

/** The risks and options come first, because they're what a reader has to decide on. The evidence is in the appendices. */
export function designReviewMarkdown(review: WritingRow, questions: readonly AskedQuestion[], urlOf: UrlOf): string {
  const summary = summaryOfReview(review, questions);
  const { risks, setUps } = summary;
  const options = setUps.flatMap((setUp) => setUp.options.flatMap((option) => optionBlocks(option, setUp, summary)));
  const blocks = [
    `# Design review: ${systemName(versionsOf(review, 'system', harmlessPhrase).join(' / '))}`,
    `Last saved ${localDate(review.changedAt)} · **${riskCount(summary)}.** ${countCaveat(summary)}${unfinishedWords(summary)}`,
    ...setUps.flatMap((setUp) =>
      warningsAbout(setUp).map((words) => `**${harmlessPhrase(`${setUp.name}: ${words}`)}**`),
    ),
    ...riskTable(risks, urlOf),
    line(searchNotes(summary).join(' ')),
    ...uncountedRisks(summary).flatMap(({ heading, lines }) => under(`## ${heading}`, bullets(lines))),
    ...under(`## Options\n\n${OPTIONS_NOTE}`, options),
    ...under('## Our answers', answerBlocks(review, summary)),
    ...setUps.flatMap((setUp) => appendix(setUp, risks, urlOf)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/** A reader must not take a review that has only begun for a complete one. */
function unfinishedWords({ questions }: ReviewSummary): string {
  const unanswered = questions.filter(({ isAnswered }) => !isAnswered).length;
  const unchecked = questions.flatMap(({ traps }) => traps.unchecked).length;
  const parts: string[] = [];
  if (unanswered > 0) parts.push(counted(unanswered, 'unanswered question'));
  if (unchecked > 0) parts.push(counted(unchecked, 'unchecked trap'));
  return parts.length > 0 ? ` This review is unfinished, with ${listed(parts)}.` : '';
}

function riskTable(risks: readonly Risk[], urlOf: UrlOf): Blocks {
  if (risks.length === 0) return [];
  const header = ['#', 'Type', 'Risk', 'Caveat', 'Options', 'Status'];
  const rows = risks.map((risk) => [
    risk.number,
    cell(riskLabel(risk)),
    risk.finding ? `[${cell(risk.text, /[|[\]\\]/g)}](<${urlOf(risk.finding.path)}>)` : cell(risk.text),
    cell(risk.caveat),
    risk.options.map(({ letter }) => letter).join(', '),
    risk.isAccepted ? 'Accepted' : '**Open**',
  ]);
  return [[header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')];
}

/** `delimiters` are the characters that could end the cell, or a link inside it. */
const cell = (text: string, delimiters = /\|/g): string =>
  harmlessPhrase(text.replaceAll(delimiters, (character) => `&#${character.codePointAt(0)};`));

/** A comparison begins with what differs and what that achieves, which it says even if another reads the same. */
const OWN_DETAILS = 2;

/** Combinations share their changes, so a paragraph is printed once, and later options refer to it. */
function optionBlocks(option: ReviewOption, setUp: ReviewSetUp, summary: ReviewSummary): Blocks {
  const earlier = setUp.options.slice(0, setUp.options.indexOf(option));
  const printedIn = option.details.map((detail, index) =>
    index < OWN_DETAILS ? undefined : earlier.find(({ details }) => details.includes(detail)),
  );
  const parts = optionParts(option.details.filter((_, index) => !printedIn[index]));
  const others = earlier.filter((other) => printedIn.includes(other)).map(({ letter }) => letter);
  const pointer = `**It also has costs and pitfalls that are listed under ${others.length > 1 ? 'options' : 'option'} ${listed(others)}.**`;
  return [
    `### Option ${option.letter}: ${harmlessPhrase(option.title)}`,
    line(optionScope(option, setUp, summary)),
    others.length > 0 ? pointer : '',
    parts.flatMap(partBullets).join('\n'),
  ];
}

function partBullets({ label, paragraphs }: OptionPart): Blocks {
  const texts = paragraphs.map((text) => text.replaceAll(SOURCE_URL, (url) => `[${hostOf(url)}](${url})`));
  if (label === '') return bullets(texts);
  if (texts.length === 1) return bullets([`**${label}:** ${texts[0]}`]);
  return [`- **${label}:**`, ...texts.map((text) => `  - ${line(text)}`)];
}

/** An answer with several versions has them all. Traps that apply are in the table instead. */
function answerBlocks(review: WritingRow, { questions }: ReviewSummary): Blocks {
  const answerTo = (field: string): Blocks =>
    versionsOf(review, field).flatMap((text, index) =>
      index === 0 ? text : ['*Another version, from a different device:*', text],
    );
  const retired = retiredQuestionsOf(
    review,
    questions.map(({ question }) => question),
  );
  return [
    ...questions.flatMap(({ question, traps }) =>
      under(`### ${question.text}`, [
        ...answerTo(question.id),
        ...under('Traps we ruled out:', bullets(traps.ruledOut)),
      ]),
    ),
    ...retired.flatMap((field) => under('### A question that the course no longer asks', answerTo(field))),
  ];
}

function appendix(setUp: ReviewSetUp, risks: readonly Risk[], urlOf: UrlOf): Blocks {
  const stories = risks.flatMap(({ number, finding }) =>
    finding?.setUp === setUp && finding.details.length > 0 ? `**Risk ${number}:** ${finding.details.join(' ')}` : [],
  );
  return [
    `## Appendix: ${harmlessPhrase(setUp.name)}`,
    `A model of [this configuration](<${urlOf(setUp.path)}>) was searched on ${localDate(setUp.at)}.`,
    ...bullets(setUp.settings),
    ...under('### How each risk happens', bullets(stories)),
    ...under('### Limits of the model', bullets(setUp.limits.slice(1))),
  ];
}

const versionsOf = (review: WritingRow, field: string, harmless = harmlessMarkdown): Blocks =>
  rivalsOf(review, field)
    .map(({ text }) => harmless(text))
    .filter(Boolean);

const line = (text: string): string => harmlessMarkdown(text.replaceAll(/\s+/g, ' '));
const bullets = (texts: readonly string[]): Blocks =>
  texts.length > 0 ? [texts.map((text) => `- ${line(text)}`).join('\n')] : [];
const under = (heading: string, blocks: Blocks): Blocks => (blocks.length > 0 ? [heading, ...blocks] : []);

/** The date on the learner's own calendar. */
const localDate = (at: number): string =>
  new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
