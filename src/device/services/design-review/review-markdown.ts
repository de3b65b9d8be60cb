/** A design review as Markdown, for a design document. Everything that comes from the log is treated as the learner's text. */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import { listConflictingVersions, type WritingRow } from '#study/progress/writing/writing.ts';
import { sanitiseMarkdown, sanitiseInlineMarkdown } from '#device/services/backup/sanitise-markdown.ts';
import { findRetiredQuestionIds, formatSystemName } from './review-fields.ts';
import {
  getUrlHost,
  groupOptionDetails,
  SOURCE_URL_PATTERN,
  type OptionSection,
  type ReviewOption,
  type ReviewConfig,
} from './review-options.ts';
import {
  summariseDesignReview,
  type DesignReviewQuestion,
  type DesignReviewSummary,
  type ReviewRisk,
} from './review-summary.ts';
import {
  describeRiskCountCaveat,
  OPTIONS_NOTE,
  describeOptionScope,
  formatRiskCount,
  formatRiskLabel,
  listSearchNotes,
  listUncountedRisks,
  listConfigWarnings,
} from './review-text.ts';

/** Turns a path of the app into an address that works anywhere. */
type UrlOf = (path: string) => string;
type Blocks = readonly string[];

/** The risks and options come first, because they're what a reader has to decide on. The evidence is in the appendices. */
export function designReviewMarkdown(
  review: WritingRow,
  questions: readonly DesignReviewQuestion[],
  urlOf: UrlOf,
): string {
  const summary = summariseDesignReview(review, questions);
  const { risks, setUps } = summary;
  const options = setUps.flatMap((setUp) => setUp.options.flatMap((option) => optionBlocks(option, setUp, summary)));
  const blocks = [
    `# Design review: ${formatSystemName(versionsOf(review, 'system', sanitiseInlineMarkdown).join(' / '))}`,
    `Last saved ${localDate(review.changedAt)} · **${formatRiskCount(summary)}.** ${describeRiskCountCaveat(summary)}${unfinishedWords(summary)}`,
    ...setUps.flatMap((setUp) =>
      listConfigWarnings(setUp).map((words) => `**${sanitiseInlineMarkdown(`${setUp.name}: ${words}`)}**`),
    ),
    ...riskTable(risks, urlOf),
    line(listSearchNotes(summary).join(' ')),
    ...listUncountedRisks(summary).flatMap(({ heading, lines }) => under(`## ${heading}`, bullets(lines))),
    ...under(`## Options\n\n${OPTIONS_NOTE}`, options),
    ...under('## Our answers', answerBlocks(review, summary)),
    ...setUps.flatMap((setUp) => appendix(setUp, risks, urlOf)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/** A reader must not take a review that has only begun for a complete one. */
function unfinishedWords({ questions }: DesignReviewSummary): string {
  const unanswered = questions.filter(({ isAnswered }) => !isAnswered).length;
  const unchecked = questions.flatMap(({ traps }) => traps.unchecked).length;
  const parts: string[] = [];
  if (unanswered > 0) parts.push(formatCount(unanswered, 'unanswered question'));
  if (unchecked > 0) parts.push(formatCount(unchecked, 'unchecked trap'));
  return parts.length > 0 ? ` This review is unfinished, with ${formatList(parts)}.` : '';
}

function riskTable(risks: readonly ReviewRisk[], urlOf: UrlOf): Blocks {
  if (risks.length === 0) return [];
  const header = ['#', 'Type', 'Risk', 'Caveat', 'Options', 'Status'];
  const rows = risks.map((risk) => [
    risk.number,
    cell(formatRiskLabel(risk)),
    risk.finding ? `[${cell(risk.text, /[|[\]\\]/g)}](<${urlOf(risk.finding.path)}>)` : cell(risk.text),
    cell(risk.caveat),
    risk.options.map(({ letter }) => letter).join(', '),
    risk.isAccepted ? 'Accepted' : '**Open**',
  ]);
  return [[header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')];
}

/** `delimiters` are the characters that could end the cell, or a link inside it. */
const cell = (text: string, delimiters = /\|/g): string =>
  sanitiseInlineMarkdown(text.replaceAll(delimiters, (character) => `&#${character.codePointAt(0)};`));

/** A comparison begins with what differs and what that achieves, which it says even if another reads the same. */
const OWN_DETAILS = 2;

/** Combinations share their changes, so a paragraph is printed once, and later options refer to it. */
function optionBlocks(option: ReviewOption, setUp: ReviewConfig, summary: DesignReviewSummary): Blocks {
  const earlier = setUp.options.slice(0, setUp.options.indexOf(option));
  const printedIn = option.details.map((detail, index) =>
    index < OWN_DETAILS ? undefined : earlier.find(({ details }) => details.includes(detail)),
  );
  const parts = groupOptionDetails(option.details.filter((_, index) => !printedIn[index]));
  const others = earlier.filter((other) => printedIn.includes(other)).map(({ letter }) => letter);
  const pointer = `**It also has costs and pitfalls that are listed under ${others.length > 1 ? 'options' : 'option'} ${formatList(others)}.**`;
  return [
    `### Option ${option.letter}: ${sanitiseInlineMarkdown(option.title)}`,
    line(describeOptionScope(option, setUp, summary)),
    others.length > 0 ? pointer : '',
    parts.flatMap(partBullets).join('\n'),
  ];
}

function partBullets({ label, paragraphs }: OptionSection): Blocks {
  const texts = paragraphs.map((text) => text.replaceAll(SOURCE_URL_PATTERN, (url) => `[${getUrlHost(url)}](${url})`));
  if (label === '') return bullets(texts);
  if (texts.length === 1) return bullets([`**${label}:** ${texts[0]}`]);
  return [`- **${label}:**`, ...texts.map((text) => `  - ${line(text)}`)];
}

/** An answer with several versions has them all. Traps that apply are in the table instead. */
function answerBlocks(review: WritingRow, { questions }: DesignReviewSummary): Blocks {
  const answerTo = (field: string): Blocks =>
    versionsOf(review, field).flatMap((text, index) =>
      index === 0 ? text : ['*Another version, from a different device:*', text],
    );
  const retired = findRetiredQuestionIds(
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

function appendix(setUp: ReviewConfig, risks: readonly ReviewRisk[], urlOf: UrlOf): Blocks {
  const stories = risks.flatMap(({ number, finding }) =>
    finding?.setUp === setUp && finding.details.length > 0 ? `**Risk ${number}:** ${finding.details.join(' ')}` : [],
  );
  return [
    `## Appendix: ${sanitiseInlineMarkdown(setUp.name)}`,
    `A model of [this configuration](<${urlOf(setUp.path)}>) was searched on ${localDate(setUp.at)}.`,
    ...bullets(setUp.settings),
    ...under('### How each risk happens', bullets(stories)),
    ...under('### Limits of the model', bullets(setUp.limits.slice(1))),
  ];
}

const versionsOf = (review: WritingRow, field: string, harmless = sanitiseMarkdown): Blocks =>
  listConflictingVersions(review, field)
    .map(({ text }) => harmless(text))
    .filter(Boolean);

const line = (text: string): string => sanitiseMarkdown(text.replaceAll(/\s+/g, ' '));
const bullets = (texts: readonly string[]): Blocks =>
  texts.length > 0 ? [texts.map((text) => `- ${line(text)}`).join('\n')] : [];
const under = (heading: string, blocks: Blocks): Blocks => (blocks.length > 0 ? [heading, ...blocks] : []);

/** The date on the learner's own calendar. */
const localDate = (at: number): string =>
  new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
