/** Checks the structure of each pair of cases. `case-style.ts` and `guessable-cases.ts` have the house style. */
import type { CaseFlaw, SourceCase } from '#content/questions/case.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { expandCasePair, getSectionId, listCoreSectionIds, type CaseDesign } from '../cases.ts';
import type { Course } from '../course.ts';
import { issueAt, issueIf, locateChild, withRemedy, type ContentIssue, type Located } from '../issue.ts';
import { checkReference, checkReferenceList } from './check-reference.ts';
import { checkDuplicateIds } from './id-rules.ts';
import type { LintIndex, LintRule } from './lint-index.ts';

const WORKING_FIX_COUNT = 2;

/** Checks that both designs of each pair can be marked and explained. */
export const checkCases: LintRule = (course) =>
  course.cases.flatMap((pair) => [
    ...checkDuplicateIds(pair, 'sentences', pair.value.sentences),
    ...checkChangedFact(pair),
    ...checkAnswersDiffer(pair),
    ...checkWhys(pair),
    ...expandCasePair(pair).flatMap(checkFlaw),
  ]);

/** Checks the questions to ask, the sections and the steps that each pair refers to. */
export const checkCaseReferences: LintRule = (course, lintIndex) =>
  course.cases.flatMap((pair) => [
    // The twin is checked as it's written, so that a mistake that it inherits is only reported once.
    ...[pair, locateChild(pair, 'twin', pair.value.twin)].flatMap((design) => [
      ...checkQuestionIds(design, lintIndex),
      ...checkTeachingStep(design, course, lintIndex),
    ]),
    ...pair.value.needs.flatMap((id, index) => checkNeededSection(pair, `needs[${index}]`, id, course, lintIndex)),
  ]);

/** Without a shared list of faults, a learner could argue that any sentence fails. */
export const checkWhatCanFail: LintRule = ({ track, cases }) =>
  withRemedy(
    'Add a few lines such as "Messages can be lost or delayed."',
    issueIf(
      cases.length > 0 && track.value.whatCanFail === undefined,
      track,
      'whatCanFail',
      'a course with cases has to list what can fail in them',
    ),
  );

function checkChangedFact(pair: Located<SourceCase>): readonly ContentIssue[] {
  const { requirements, facts, twin } = pair.value;
  const count = [requirements, facts].reduce((sum, text) => sum + text.split(twin.fact).length - 1, 0);
  const changesNothing = markupToPlainText(twin.fact) === markupToPlainText(twin.instead);
  return [
    ...withRemedy(
      count === 0 ? 'Copy the phrase exactly, with its markup.' : 'Quote a longer phrase.',
      issueIf(count !== 1, pair, 'twin.fact', `it must appear once in the requirements and facts, not ${count} times`),
    ),
    ...issueIf(changesNothing, pair, 'twin.instead', 'it changes nothing; write what’s different in the twin'),
  ];
}

function checkAnswersDiffer(pair: Located<SourceCase>): readonly ContentIssue[] {
  const { flaw, twin } = pair.value;
  if (flaw?.sentence !== twin.flaw?.sentence) return [];
  return flaw
    ? withRemedy('Change a fact that makes the twin sound, or that moves its flaw to another sentence.', [
        issueAt(pair, 'twin.flaw.sentence', `both twins have the flaw ${flaw.sentence}`),
      ])
    : withRemedy('Give one of them a "flaw".', [issueAt(pair, 'twin', 'both twins are sound')]);
}

/** Checks that each design has a reason for every sentence except its flaw. */
function checkWhys(pair: Located<SourceCase>): readonly ContentIssue[] {
  const { sentences, flaw, twin } = pair.value;
  const sentenceIds = new Set(sentences.map(({ id }) => id));
  // `checkFlaw` reports an unknown flaw, and until that's fixed we can't tell which sentences need a reason.
  if ([flaw, twin.flaw].some((each) => each && !sentenceIds.has(each.sentence))) return [];
  const flawHasWhy = 'this sentence is the flaw, so it can’t have a reason why it’s fine; remove this';
  return [
    ...Object.keys(twin.whys).flatMap((id) => checkReference(pair, `twin.whys.${id}`, id, sentenceIds, 'sentence')),
    ...sentences.flatMap(({ id, why }, index) => {
      const path = `sentences[${index}].why`;
      const isFlaw = id === flaw?.sentence;
      const isTwinFlaw = id === twin.flaw?.sentence;
      const hasTwinWhy = Object.hasOwn(twin.whys, id);
      const twinNeedsWhy = `add "${id}", to say why that sentence breaks no requirement in the twin`;
      return [
        ...issueIf(!isFlaw && why === undefined, pair, path, 'say why this sentence breaks no requirement'),
        ...issueIf(isFlaw && why !== undefined, pair, path, `${flawHasWhy}, or move it to twin.whys`),
        ...issueIf(isFlaw && !isTwinFlaw && !hasTwinWhy, pair, 'twin.whys', twinNeedsWhy),
        ...issueIf(isTwinFlaw && hasTwinWhy, pair, `twin.whys.${id}`, flawHasWhy),
      ];
    }),
  ];
}

function checkFlaw(design: Located<CaseDesign>): readonly ContentIssue[] {
  const { flaw, sentences, question } = design.value;
  if (!flaw) return [];
  const workingFixCount = flaw.fixes.filter(({ isRight }) => isRight).length;
  const fixesReason = `set "isRight": true on exactly ${WORKING_FIX_COUNT} fixes, not ${workingFixCount}`;
  const questionIds = [question, ...flaw.otherQuestions];
  return [
    ...checkReference(design, 'flaw.sentence', flaw.sentence, new Set(sentences.map(({ id }) => id)), 'sentence'),
    ...checkDuplicateIds(design, 'flaw.fixes', flaw.fixes),
    ...issueIf(workingFixCount !== WORKING_FIX_COUNT, design, 'flaw.fixes', fixesReason),
    ...issueIf(
      workingFixCount === WORKING_FIX_COUNT && !flaw.fixes[0]?.isRight,
      design,
      'flaw.fixes[0]',
      'the first fix is shown as the best one, so it has to work',
    ),
    ...flaw.otherQuestions.flatMap((id, index) =>
      issueIf(
        questionIds.indexOf(id) <= index,
        design,
        `flaw.otherQuestions[${index}]`,
        `${id} is already ${id === question ? 'this design’s question' : 'in this list'}; remove it here`,
      ),
    ),
  ];
}

/** The references in an original or a twin, which leaves out the ones that it inherits. */
interface WrittenReferences {
  readonly question?: string | undefined;
  readonly teaches?: string | undefined;
  readonly flaw?: CaseFlaw | undefined;
}

function checkQuestionIds(design: Located<WrittenReferences>, { questions }: LintIndex): readonly ContentIssue[] {
  const { question, flaw } = design.value;
  return [
    ...checkReference(design, 'question', question, questions, 'question'),
    ...checkReferenceList(design, 'flaw.otherQuestions[]', flaw?.otherQuestions ?? [], questions, 'question'),
  ];
}

/** A case unlocks when its sections are finished, so it can only rely on the text that it takes to finish them. */
function checkTeachingStep(
  design: Located<WrittenReferences>,
  course: Course,
  { paragraphs }: LintIndex,
): readonly ContentIssue[] {
  const { teaches } = design.value;
  if (teaches === undefined) return [];
  const paragraph = paragraphs.get(teaches);
  if (!paragraph) return checkReference(design, 'teaches', teaches, paragraphs, 'paragraph');
  const isInCore = listCoreSectionIds(course).includes(getSectionId(teaches));
  const isOptional = !isInCore || paragraph.extraStep !== undefined || paragraph.isCollapsed === true;
  return issueIf(isOptional, design, 'teaches', `a learner may skip ${teaches}; name a main step of a core section`);
}

function checkNeededSection(
  pair: Located<SourceCase>,
  path: string,
  id: string,
  course: Course,
  { sections }: LintIndex,
): readonly ContentIssue[] {
  if (!sections.has(id)) return checkReference(pair, path, id, sections, 'section');
  return issueIf(!listCoreSectionIds(course).includes(id), pair, path, `a learner may skip ${id}; name a core section`);
}
