/**
 * Exports a design review as Markdown for a design document. Everything from the log is sanitised as user input.
 * `review-summary.ts` explains the terms risk, finding, trap and option.
 */
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import { hasWritingConflict, listConflictingVersions, type WritingRow } from '#study/progress/writing/writing.ts';
import { sanitiseMarkdown, sanitiseInlineMarkdown } from '#device/services/backup/sanitise-markdown.ts';
import { findRetiredQuestionIds, formatSystemName } from '#study/progress/writing/design-review-fields.ts';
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
  DISPUTED_RISK_NOTE,
  OPTIONS_NOTE,
  describeOptionScope,
  formatRiskCount,
  formatRiskLabel,
  listSearchNotes,
  listUncountedRisks,
  listConfigWarnings,
} from './review-text.ts';

/** Converts an app path to an absolute URL. */
type UrlResolver = (path: string) => string;
/** Markdown blocks, such as headings, paragraphs and lists. */
type Blocks = readonly string[];

/** The risks and options come first, because they're what a reader has to decide on. The evidence is in the appendices. */
export function designReviewMarkdown(
  review: WritingRow,
  questions: readonly DesignReviewQuestion[],
  toUrl: UrlResolver,
): string {
  const summary = summariseDesignReview(review, questions);
  const { risks, setUps: configs } = summary;
  const options = configs.flatMap((config) =>
    config.options.flatMap((option) => renderOption(option, config, summary)),
  );
  const blocks = [
    `# Design review: ${formatSystemName(listSanitisedVersions(review, 'system', sanitiseInlineMarkdown).join(' / '))}`,
    `Last saved ${formatLocalDate(review.changedAt)} · **${formatRiskCount(summary)}.** ${describeRiskCountCaveat(summary)}${describeUnfinishedWork(summary)}`,
    hasWritingConflict(review) ? '**This design review has conflicting edits that haven’t been resolved.**' : '',
    ...configs.flatMap((config) =>
      listConfigWarnings(config).map((warning) => `**${sanitiseInlineMarkdown(`${config.name}: ${warning}`)}**`),
    ),
    ...renderRiskTable(risks, toUrl),
    renderLine(listSearchNotes(summary).join(' ')),
    ...listUncountedRisks(summary).flatMap(({ heading, lines }) =>
      renderSection(`## ${heading}`, renderBullets(lines)),
    ),
    ...renderSection(`## Options\n\n${OPTIONS_NOTE}`, options),
    ...renderSection('## Our answers', renderAnswers(review, summary)),
    ...configs.flatMap((config) => renderAppendix(config, risks, toUrl)),
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

/**
 * Returns a warning with a leading space if the review is unfinished, so that a reader doesn't mistake it for a
 * complete one. Otherwise, returns an empty string.
 */
function describeUnfinishedWork({ questions }: DesignReviewSummary): string {
  const unansweredCount = questions.filter(({ isAnswered }) => !isAnswered).length;
  const uncheckedCount = questions.flatMap(({ traps }) => traps.unchecked).length;
  const phrases: string[] = [];
  if (unansweredCount > 0) phrases.push(formatCount(unansweredCount, 'unanswered question'));
  if (uncheckedCount > 0) phrases.push(formatCount(uncheckedCount, 'unchecked trap'));
  return phrases.length > 0 ? ` This design review is unfinished, with ${formatList(phrases)}.` : '';
}

function renderRiskTable(risks: readonly ReviewRisk[], toUrl: UrlResolver): Blocks {
  if (risks.length === 0) return [];
  const header = ['#', 'Type', 'Risk', 'Caveat', 'Options', 'Status'];
  const rows = risks.map((risk) => [
    risk.number,
    escapeCell(formatRiskLabel(risk)),
    risk.finding ? `[${escapeCell(risk.text, /[|[\]\\]/g)}](<${toUrl(risk.finding.path)}>)` : escapeCell(risk.text),
    escapeCell(risk.caveat),
    risk.options.map(({ letter }) => letter).join(', '),
    formatRiskStatus(risk),
  ]);
  return [[header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')];
}

function formatRiskStatus({ isAccepted, isDisputed }: ReviewRisk): string {
  if (isDisputed) return `**Open**. ${DISPUTED_RISK_NOTE}`;
  return isAccepted ? 'Accepted' : '**Open**';
}

/** Sanitises a table cell, and escapes `delimiters`: the characters that could end the cell, or a link inside it. */
const escapeCell = (text: string, delimiters = /\|/g): string =>
  sanitiseInlineMarkdown(text.replaceAll(delimiters, (character) => `&#${character.codePointAt(0)};`));

/**
 * An option's first two details say what differs and what that achieves. They're always printed, even if they repeat.
 */
const ALWAYS_PRINTED_DETAIL_COUNT = 2;

/** Combined options share changes, so each paragraph is printed once, and later options refer back to it. */
function renderOption(option: ReviewOption, config: ReviewConfig, summary: DesignReviewSummary): Blocks {
  const earlierOptions = config.options.slice(0, config.options.indexOf(option));
  // For each detail, the earlier option that has already printed it, if any.
  const firstPrintedBy = option.details.map((detail, index) =>
    index < ALWAYS_PRINTED_DETAIL_COUNT ? undefined : earlierOptions.find(({ details }) => details.includes(detail)),
  );
  const sections = groupOptionDetails(option.details.filter((_, index) => !firstPrintedBy[index]));
  const referencedLetters = earlierOptions
    .filter((earlierOption) => firstPrintedBy.includes(earlierOption))
    .map(({ letter }) => letter);
  const crossReference = `**It also has costs and pitfalls that are listed under ${referencedLetters.length > 1 ? 'options' : 'option'} ${formatList(referencedLetters)}.**`;
  return [
    `### Option ${option.letter}: ${sanitiseInlineMarkdown(option.title)}`,
    renderLine(describeOptionScope(option, config, summary)),
    referencedLetters.length > 0 ? crossReference : '',
    sections.flatMap(renderOptionSection).join('\n'),
  ];
}

function renderOptionSection({ label, paragraphs }: OptionSection): Blocks {
  const texts = paragraphs.map((text) => text.replaceAll(SOURCE_URL_PATTERN, (url) => `[${getUrlHost(url)}](${url})`));
  if (label === '') return renderBullets(texts);
  if (texts.length === 1) return renderBullets([`**${label}:** ${texts[0]}`]);
  return [`- **${label}:**`, ...texts.map((text) => `  - ${renderLine(text)}`)];
}

/** Includes every conflicting version of an answer. Traps that apply are listed in the risk table instead. */
function renderAnswers(review: WritingRow, { questions }: DesignReviewSummary): Blocks {
  const renderAnswer = (field: string): Blocks =>
    listSanitisedVersions(review, field).flatMap((text, index) =>
      index === 0 ? text : ['*Another version, from a different device:*', text],
    );
  const retiredQuestionIds = findRetiredQuestionIds(
    review,
    questions.map(({ question }) => question),
  );
  return [
    ...questions.flatMap(({ question, traps }) =>
      renderSection(`### ${question.text}`, [
        ...renderAnswer(question.id),
        ...renderSection('Traps we ruled out:', renderBullets(traps.ruledOut)),
      ]),
    ),
    ...retiredQuestionIds.flatMap((field) =>
      renderSection('### A question that the course no longer asks', renderAnswer(field)),
    ),
  ];
}

function renderAppendix(config: ReviewConfig, risks: readonly ReviewRisk[], toUrl: UrlResolver): Blocks {
  const riskExplanations = risks.flatMap(({ number, finding }) =>
    finding?.setUp === config && finding.details.length > 0 ? `**Risk ${number}:** ${finding.details.join(' ')}` : [],
  );
  return [
    `## Appendix: ${sanitiseInlineMarkdown(config.name)}`,
    `A model of [this configuration](<${toUrl(config.path)}>) was searched on ${formatLocalDate(config.at)}.`,
    ...renderBullets(config.settings),
    ...renderSection('### How each risk happens', renderBullets(riskExplanations)),
    // The first limit has already been printed with the search notes.
    ...renderSection('### Limits of the model', renderBullets(config.limits.slice(1))),
  ];
}

const listSanitisedVersions = (review: WritingRow, field: string, sanitise = sanitiseMarkdown): Blocks =>
  listConflictingVersions(review, field)
    .map(({ text }) => sanitise(text))
    .filter(Boolean);

const renderLine = (text: string): string => sanitiseMarkdown(text.replaceAll(/\s+/g, ' '));
const renderBullets = (texts: readonly string[]): Blocks =>
  texts.length > 0 ? [texts.map((text) => `- ${renderLine(text)}`).join('\n')] : [];
const renderSection = (heading: string, blocks: Blocks): Blocks => (blocks.length > 0 ? [heading, ...blocks] : []);

/** Formats a timestamp as YYYY-MM-DD in the learner's time zone. */
const formatLocalDate = (timeMs: number): string =>
  new Date(timeMs - new Date(timeMs).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
