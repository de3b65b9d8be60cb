/**
 * Runs every lint rule on a parsed course. The rules are grouped into one file per topic, and there's no way to exempt
 * content from a rule.
 */
import type { Course } from '../course.ts';
import { findReliableIssues, type FileParseGap, type RuleScope } from '../parse-gaps.ts';
import { withSeverity, type ContentIssue, type Severity } from '../issue.ts';
import { checkRevisions, checkRemovedIds, checkTombstoneConcepts } from '../release/releases.ts';
import { checkBankFairness, checkKeyConceptQuestions, checkBankSizes } from './bank.ts';
import { checkCards, checkCardFigures, checkCardStepPictures } from './card-rules.ts';
import { checkCaseReferences, checkCases, checkWhatCanFail } from './case-rules.ts';
import { checkCaseStyle } from './case-style.ts';
import { checkCitations } from './citation-rules.ts';
import { checkCodeBlocks } from './code-rules.ts';
import { checkConcepts, checkConceptOrder } from './concept-rules.ts';
import { checkExplainPrompts } from './prompt-rules.ts';
import { checkDesignAdvice, checkDesigns } from './design-rules.ts';
import { checkDrawings } from './drawing-rules.ts';
import { checkDrills } from './drill-rules.ts';
import { checkHues } from './hue-rules.ts';
import { checkAnswerKeyBalance } from './answer-key-counts.ts';
import { buildLintIndex, type LintRule } from './lint-index.ts';
import { checkConsistencyModels } from './model-rules.ts';
import { checkCourseEssentials, checkModules, checkSplitSections } from './module-rules.ts';
import { checkIds } from './id-rules.ts';
import { checkOptions } from './options.ts';
import { checkOutages } from './outage-rules.ts';
import {
  findInheritedParseGaps,
  checkCasePictures,
  checkSectionPictures,
  checkQuestionPictures,
} from './picture-rules.ts';
import { checkGuessableCases } from './guessable-cases.ts';
import { checkGuessableClaims } from './guessable-claims.ts';
import { checkPuzzleOpenings } from './puzzle-openings.ts';
import { checkPuzzles } from './puzzle-rules.ts';
import { checkRecords } from './record-rules.ts';
import { checkReferencePages } from './reference-page-rules.ts';
import { checkReferences } from './references.ts';
import { checkRuns } from './runs.ts';
import { checkSteps } from './step-rules.ts';
import { checkStrictCourseFields } from './strict-fields.ts';
import { checkSummaries } from './summary-rules.ts';
import { checkTables } from './table-rules.ts';
import { checkAskedTextIsVisible, checkTeachingStepReferences, checkMainSteps } from './teaching-steps.ts';
import { checkMarkup, checkWording } from './wording.ts';
import { checkWorkedExamples } from './worked-example-rules.ts';

/**
 * Each rule with its scope and default severity (see `Severity` in `issue.ts`). The scope is how much of the course the
 * rule reads, which decides whether its issues can be trusted while a file has parse errors (see `parse-gaps.ts`). A
 * rule can override the severity with `markAsFlaw` or `markAsStyle`.
 */
const LINT_RULES: readonly (readonly [LintRule, RuleScope, Severity])[] = [
  // The parser has already found these: misnamed files and duplicate keys.
  [({ ignored }) => ignored, 'value', 'style'],
  [checkReferences, 'value and names', 'broken'],
  [checkIds, 'entry', 'broken'],
  [checkHues, 'entry and names', 'flaw'],
  [checkDrawings, 'entry', 'broken'],
  [checkMarkup, 'value', 'style'],
  [checkWording, 'value', 'style'],
  [checkTables, 'value', 'flaw'],
  [checkRuns, 'entry', 'broken'],
  [checkConsistencyModels, 'entry and names', 'broken'],
  [checkOptions, 'entry', 'broken'],
  [checkCards, 'entry', 'broken'],
  [checkCardFigures, 'entry', 'broken'],
  [checkCardStepPictures, 'course', 'broken'],
  [checkCitations, 'entry and names', 'style'],
  [checkCodeBlocks, 'entry and names', 'broken'],
  [checkAskedTextIsVisible, 'entry and names', 'style'],
  [checkTeachingStepReferences, 'entry and names', 'style'],
  [checkMainSteps, 'entry and names', 'broken'],
  [checkConcepts, 'course', 'flaw'],
  [checkExplainPrompts, 'course', 'flaw'],
  [checkConceptOrder, 'entry and names', 'flaw'],
  [checkCourseEssentials, 'course', 'broken'],
  [checkModules, 'entry and names', 'broken'],
  [checkStrictCourseFields, 'entry', 'style'],
  [checkSteps, 'entry', 'broken'],
  [checkSummaries, 'entry', 'broken'],
  [checkSplitSections, 'entry and names', 'progress'],
  [checkSectionPictures, 'picture', 'broken'],
  [checkQuestionPictures, 'picture', 'broken'],
  [checkCasePictures, 'picture', 'broken'],
  [checkCases, 'file', 'broken'],
  [checkCaseReferences, 'value and names', 'broken'],
  [checkWhatCanFail, 'value', 'broken'],
  [checkCaseStyle, 'file', 'style'],
  [checkGuessableCases, 'course', 'style'],
  [checkPuzzles, 'entry and names', 'broken'],
  [checkPuzzleOpenings, 'entry', 'style'],
  [checkGuessableClaims, 'course', 'style'],
  [checkRecords, 'entry and names', 'broken'],
  [checkBankSizes, 'course', 'progress'],
  [checkKeyConceptQuestions, 'course', 'flaw'],
  [checkBankFairness, 'course', 'style'],
  [checkAnswerKeyBalance, 'course', 'style'],
  [checkDrills, 'entry and names', 'broken'],
  [checkWorkedExamples, 'entry and names', 'broken'],
  [checkReferencePages, 'entry and names', 'broken'],
  [checkDesigns, 'entry and names', 'broken'],
  [checkDesignAdvice, 'entry and names', 'broken'],
  [checkOutages, 'entry and names', 'broken'],
  [checkRevisions, 'entry', 'progress'],
  [checkRemovedIds, 'course', 'progress'],
  [checkTombstoneConcepts, 'course', 'progress'],
];

/** `gaps` lists the values that couldn't be parsed. Issues that they might have caused are left out. */
export function lintCourse(course: Course, gaps: readonly FileParseGap[] = []): readonly ContentIssue[] {
  const lintIndex = buildLintIndex(course);
  const allGaps = [...gaps, ...findInheritedParseGaps(course, gaps)];
  return LINT_RULES.flatMap(([rule, scope, severity]) =>
    withSeverity(
      severity,
      findReliableIssues(() => rule(course, lintIndex), scope, allGaps),
    ),
  );
}
