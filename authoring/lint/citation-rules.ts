import { allCards, type Course, type CourseModule } from '../course.ts';
import { trapWithId } from '#authoring/legacy-formats/normalise-trap.ts';
import { type ContentIssue, type Located, issueAt, issueIf, asStyle, withRemedy } from '../issue.ts';
import { citationsIn } from '#content/text/markup.ts';
import { proseOf } from '#content/lessons/blocks.ts';
import { blocksOfCase } from '#content/lessons/opening-case.ts';
import { allBlocks, textsOfBlock } from '../paragraphs.ts';
import type { Block } from '#content/lessons/section.ts';
import type { Known, Rule } from './lint-index.ts';
import { measuredIn, unsourced } from './measured-numbers.ts';

const HOW_TO_CITE = 'cite one from sources/ as [@source-id]';

/**
 * Text about something that happened or was measured must name its source, or a recorded run that shows it. A program
 * cannot recognise every claim, so it looks for two signs: incidents, and numbers that look measured.
 */
export const claimsNameSources: Rule = (course, known) => [
  ...allBlocks(course).flatMap(blockIssues),
  ...course.modules.flatMap(modulePageIssues),
  ...frontIssues(course),
  ...conceptIssues(course),
  ...cardIssues(course, known),
];

function blockIssues(block: Located<Block>): readonly ContentIssue[] {
  const texts = block.value.kind === 'own-words' ? textsOfBlock(block.value) : proseOf(block.value);
  if (texts.flatMap(citationsIn).length > 0 || ('records' in block.value && block.value.records)) return [];
  if (block.value.kind === 'incident') return [issueAt(block, 'text', `an incident needs a source, so ${HOW_TO_CITE}`)];
  const measured = texts.flatMap((text) => measuredIn(text) ?? [])[0];
  return measured === undefined ? [] : [issueAt(block, '', unsourced(measured))];
}

function modulePageIssues({ module }: CourseModule): readonly ContentIssue[] {
  const { openingCase, didYouKnow = [], mistakes = [], takeaways = [] } = module.value;
  const isCaseCited = !openingCase || blocksOfCase(openingCase).flatMap(proseOf).flatMap(citationsIn).length > 0;
  return [
    ...issueIf(!isCaseCited, module, 'openingCase.text', `an incident needs a source, so ${HOW_TO_CITE}`),
    ...didYouKnow.flatMap(({ text }, index) => {
      const isUncited = citationsIn(text).length === 0;
      return issueIf(
        isUncited,
        module,
        `didYouKnow[${index}].text`,
        `a surprising fact needs a source, so ${HOW_TO_CITE}`,
      );
    }),
    ...mistakes.flatMap(({ instead }, index) => uncitedNumber(module, `mistakes[${index}].instead`, instead)),
    ...takeaways.flatMap(({ text }, index) => uncitedNumber(module, `takeaways[${index}].text`, text)),
  ];
}

function frontIssues({ track, questions }: Course): readonly ContentIssue[] {
  return [
    ...track.value.exactly.flatMap((text, index) => uncitedNumber(track, `exactly[${index}]`, text)),
    ...questions.flatMap((question) =>
      question.value.traps.flatMap((trap, index) => uncitedNumber(question, `traps[${index}]`, trapWithId(trap).text)),
    ),
  ];
}

function conceptIssues({ concepts }: Course): readonly ContentIssue[] {
  return concepts.flatMap((concept) => {
    if (concept.value.sources.length > 0 || concept.value.records) return [];
    return concept.value.explanation.flatMap(({ text }, index) =>
      uncitedNumber(concept, `explanation[${index}].text`, text),
    );
  });
}

export function uncitedNumber(located: Located<unknown>, path: string, text: string): readonly ContentIssue[] {
  const measured = citationsIn(text).length > 0 ? undefined : measuredIn(text);
  return measured === undefined ? [] : asStyle([issueAt(located, path, unsourced(measured))]);
}

/**
 * A card without a source claims that its fact is common knowledge. It must therefore contain no measured number, and its
 * paragraph must not cite anybody.
 */
function cardIssues(course: Course, known: Known): readonly ContentIssue[] {
  return allCards(course).flatMap((card) => {
    const { sources, records, prompt, answer, paragraph } = card.value;
    if (sources.length > 0 || records) return [];
    const measured = measuredIn(prompt) ?? measuredIn(answer ?? '');
    if (measured !== undefined) return [issueAt(card, 'sources', unsourced(measured))];
    const cited = known.paragraphs.get(paragraph)?.citations ?? [];
    const reason = `its paragraph cites ${cited.join(', ')}, so the card needs a source too`;
    return withRemedy(
      `Write "sources": ["${cited[0]}"], if that one supports it.`,
      issueIf(cited.length > 0, card, 'sources', reason),
    );
  });
}
