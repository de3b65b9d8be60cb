/** A design review as Markdown, for a design document. Everything that comes from the log is treated as the learner's text. */
import { counted } from '#base/counted.ts';
import { listed } from '#base/listed.ts';
import { UNSEEN_LOSSES } from '#design/unseen-losses.ts';
import { rivalsOf, type WritingRow } from '#progress/writing.ts';
import { harmlessMarkdown, harmlessPhrase } from '#services/backup/harmless-markdown.ts';
import type { FiledAlternative, HeldSetUp } from './filed-set-up.ts';
import { retiredQuestionsOf } from './review-fields.ts';
import {
  nameOfSetUp,
  noRisksWords,
  OUT_OF_DATE,
  riskGroups,
  summaryOfReview,
  unseenLossLines,
  warningsAbout,
  type AskedQuestion,
  type QuestionSummary,
  type RankedRisk,
  type ReviewFinding,
  type ReviewSummary,
} from './review-summary.ts';

/** Turns a path of the app into an address that works anywhere. */
type UrlOf = (path: string) => string;

/**
 * The open risks come first, because they are what a reader has to decide. Each finding is told in one place, and an answer
 * with several versions has them all.
 */
export function designReviewMarkdown(review: WritingRow, questions: readonly AskedQuestion[], urlOf: UrlOf): string {
  const versionsOf = (field: string, harmless = harmlessMarkdown): readonly string[] =>
    rivalsOf(review, field)
      .map(({ text }) => harmless(text))
      .filter((text) => text !== '');
  const summary = summaryOfReview(review, questions);
  const { risks, setUps } = summary;
  const findings = summary.questions.flatMap((part) => part.findings);
  const riskItem = ({ text, finding }: RankedRisk): string => (finding ? findingItem(finding, urlOf) : bullets([text]));
  const itemsUnder = (heading: string, items: readonly ReviewFinding[]): readonly string[] =>
    items.length > 0 ? [heading, items.map((finding) => findingItem(finding, urlOf)).join('\n')] : [];
  return joined([
    `# Design review: ${versionsOf('system', harmlessPhrase).join(' / ') || 'A system without a name'}`,
    `Last saved on ${localDate(review.changedAt)}.`,
    '## Open risks',
    ...setUps.flatMap((setUp) =>
      warningsAbout(setUp).map((words) => `**${line(`${nameOfSetUp(setUp, setUps)}: ${words}`)}**`),
    ),
    ...tableOfRisks(risks),
    ...listUnder(`### ${UNSEEN_LOSSES}`, unseenLossLines(summary)),
    ...riskGroups(summary).flatMap(([name, group]) => [`### ${name}`, group.map(riskItem).join('\n')]),
    ...(risks.length === 0 ? [noRisksWords(summary)] : []),
    ...leftOutWords(summary),
    ...itemsUnder(
      '## Accepted risks',
      findings.filter(({ isAccepted }) => isAccepted),
    ),
    ...itemsUnder(
      '## Not found by the solver, within these limits',
      findings.filter(({ path }) => path === ''),
    ),
    ...summary.questions.flatMap((part) => questionPart(part, versionsOf(part.question.id))),
    ...retiredQuestionsOf(review, questions).flatMap((field) => [
      '## A question that the course no longer asks',
      ...versionsOf(field),
    ]),
    ...setUps.flatMap((setUp) => setUpPart(setUp, nameOfSetUp(setUp, setUps), urlOf)),
  ]);
}

/** Only what the search has found, because a trap has no count. */
function tableOfRisks(risks: readonly RankedRisk[]): readonly string[] {
  const findings = risks.flatMap(({ finding }) => finding ?? []);
  if (findings.length === 0) return [];
  const rows = findings.map(({ system, title, headline, faults, isOutOfDate }) =>
    tableRow([system, title ?? headline, isOutOfDate ? 'Out of date' : `${faults ?? ''}`, caveatIn(headline)]),
  );
  return [
    [
      tableRow(['Configuration', 'Risk', 'Faults in the model', 'What the count leaves out']),
      '| --- | --- | --- | --- |',
      ...rows,
    ].join('\n'),
  ];
}

/** Every release has filed the count as the first sentence of a headline, and what could lower it as the rest. */
const caveatIn = (headline: string): string => /\. (.*)/s.exec(headline)?.[1] ?? '';

const tableRow = (cells: readonly string[]): string =>
  `| ${cells.map((cell) => harmlessPhrase(cell.replaceAll('|', '&#124;'))).join(' | ')} |`;

/** A reader must not take a review that has only begun for a complete one. */
function leftOutWords({ questions }: ReviewSummary): readonly string[] {
  const unanswered = questions.filter(({ isAnswered }) => !isAnswered).length;
  const unchecked = questions.flatMap(({ traps }) => traps.unchecked).length;
  const parts: string[] = [];
  if (unanswered > 0) parts.push(counted(unanswered, 'unanswered question'));
  if (unchecked > 0) parts.push(counted(unchecked, 'unchecked trap'));
  return parts.length > 0 ? [`This review is not finished, and leaves out ${parts.join(' and ')}.`] : [];
}

/** Its findings and the traps that apply stand among the risks, so a question without anything else is left out. */
function questionPart({ question, traps }: QuestionSummary, answers: readonly string[]): readonly string[] {
  const blocks = [
    ...(answers.length > 0 ? [answers.join('\n\n*Another version, from a different device:*\n\n')] : []),
    ...listUnder('Traps that were ruled out:', traps.ruledOut),
  ];
  return blocks.length > 0 ? [`## ${question.text}`, `*${question.why}*`, ...blocks] : [];
}

function findingItem({ system, headline, details, path, isOutOfDate }: ReviewFinding, urlOf: UrlOf): string {
  const item = bullets([`${isOutOfDate ? '**Out of date.** ' : ''}${system}: ${headline}`]);
  if (path === '') return item;
  return [`${item} [Watch it](<${urlOf(path)}>)`, ...details.map((text) => `  ${bullets([text])}`)].join('\n');
}

const setUpPart = (setUp: HeldSetUp, name: string, urlOf: UrlOf): readonly string[] => [
  `## Configuration: ${line(name)}`,
  `A small model of it was searched on ${localDate(setUp.at)}. [Open the configuration](<${urlOf(setUp.path)}>)`,
  ...(setUp.isOutOfDate ? [`**${OUT_OF_DATE}**`] : []),
  bullets(setUp.settings),
  ...listUnder('The limits of these answers:', setUp.limits),
  ...(setUp.advice ?? []).flatMap(alternativePart),
];

/** A comparison begins with what differs and what that achieves, which it says even if another reads the same. */
const OWN_DETAILS = 2;

/** Combinations share their changes, so a paragraph is printed once, and later parts say where it stands. */
function alternativePart(
  { title, details }: FiledAlternative,
  index: number,
  all: readonly FiledAlternative[],
): readonly string[] {
  const printedIn = (detail: string): string | undefined =>
    all.slice(0, index).find((earlier) => earlier.details.includes(detail))?.title;
  const changeDetails = details.slice(OWN_DETAILS);
  const places = [...new Set(changeDetails.flatMap((detail) => printedIn(detail) ?? []))].map((place) => `“${place}”`);
  const own = [...details.slice(0, OWN_DETAILS), ...changeDetails.filter((detail) => printedIn(detail) === undefined)];
  const pointer = places.length > 0 ? [`Its other details and warnings stand above, under ${listed(places)}.`] : [];
  return [`### Compared with: ${line(title)}`, bullets([...own, ...pointer])];
}

const line = (text: string): string => harmlessMarkdown(text.replaceAll(/\s+/g, ' '));
const bullets = (texts: readonly string[]): string => texts.map((text) => `- ${line(text)}`).join('\n');
const listUnder = (lead: string, texts: readonly string[]): readonly string[] =>
  texts.length > 0 ? [lead, bullets(texts)] : [];
const joined = (blocks: readonly string[]): string => `${blocks.join('\n\n')}\n`;

/** The date on the learner's own calendar. */
const localDate = (at: number): string =>
  new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
