/**
 * Finds everything that can still be wrong with a well-formed course. There is one file for each subject, and no way to
 * exempt a piece of content from a rule.
 */
import type { Course } from '../course.ts';
import { certainIssues, type FileGap, type Reach } from '../parse-gaps.ts';
import { withSeverity, type ContentIssue, type Severity } from '../issue.ts';
import { releaseIssues, removalIssues } from '../release/releases.ts';
import { banksAreFair, banksFillTheirChecks } from './bank.ts';
import { cardsAskOneFact, figuresFitTheirCards } from './card-rules.ts';
import { claimsNameSources } from './citation-rules.ts';
import { codeIsAsChecked } from './code-rules.ts';
import { conceptsCanBeLearnt, orderNamesKeyConcepts } from './concept-rules.ts';
import { adviceFitsItsModel, designsNameSources, incidentsFitTheirModels } from './design-rules.ts';
import { drawingsAreWhole } from './drawing-rules.ts';
import { drillsFitTheCourse } from './drill-rules.ts';
import { huesCanBeRead } from './hue-rules.ts';
import { keysFollowChance } from './answer-key-counts.ts';
import { knownOf, type Rule } from './lint-index.ts';
import { modelsAreOrdered } from './model-rules.ts';
import { courseCanBeShown, modulesAreWhole, splitsKeepProgress } from './module-rules.ts';
import { namesAreSound } from './id-rules.ts';
import { optionsAreSound } from './options.ts';
import { outagesAreWhole } from './outage-rules.ts';
import { inheritedGaps, picturesAreWhole, questionPicturesAreWhole } from './picture-rules.ts';
import { claimsCannotBeGuessed } from './guessable-claims.ts';
import { checkPuzzleOpenings } from './puzzle-openings.ts';
import { puzzlesAreWhole } from './puzzle-rules.ts';
import { recordsBearOutTheCourse } from './record-rules.ts';
import { referencePagesFitTheLab } from './reference-page-rules.ts';
import { referencesResolve } from './references.ts';
import { runsArePossible } from './runs.ts';
import { stepsCanBeWorked } from './step-rules.ts';
import { strictCourseHasEveryPart } from './strict-fields.ts';
import { summariesStandAlone } from './summary-rules.ts';
import { tablesAreFull } from './table-rules.ts';
import { askedTextIsUnfolded, coreNamesItsSteps, mainStepsStandAlone } from './teaching-steps.ts';
import { markupIsBalanced, wordingIsPlain } from './wording.ts';
import { examplesAreSound } from './worked-example-rules.ts';

/**
 * Each rule with what it reads, which decides whether its issues count while a file has gaps, and with its severity.
 * A rule marks any less serious issues itself, using `asFlaw` or `asStyle`.
 */
const rules: readonly (readonly [Rule, Reach, Severity])[] = [
  [({ ignored }) => ignored, 'value', 'style'],
  [referencesResolve, 'value and names', 'broken'],
  [namesAreSound, 'entry', 'broken'],
  [huesCanBeRead, 'entry and names', 'flaw'],
  [drawingsAreWhole, 'entry', 'broken'],
  [markupIsBalanced, 'value', 'style'],
  [wordingIsPlain, 'value', 'style'],
  [tablesAreFull, 'value', 'flaw'],
  [runsArePossible, 'entry', 'broken'],
  [modelsAreOrdered, 'entry and names', 'broken'],
  [optionsAreSound, 'entry', 'broken'],
  [cardsAskOneFact, 'entry', 'broken'],
  [figuresFitTheirCards, 'entry', 'broken'],
  [claimsNameSources, 'entry and names', 'style'],
  [codeIsAsChecked, 'entry and names', 'broken'],
  [askedTextIsUnfolded, 'entry and names', 'style'],
  [coreNamesItsSteps, 'entry and names', 'style'],
  [mainStepsStandAlone, 'entry and names', 'broken'],
  [conceptsCanBeLearnt, 'course', 'flaw'],
  [orderNamesKeyConcepts, 'entry and names', 'flaw'],
  [courseCanBeShown, 'course', 'broken'],
  [modulesAreWhole, 'entry and names', 'broken'],
  [strictCourseHasEveryPart, 'entry', 'style'],
  [stepsCanBeWorked, 'entry', 'broken'],
  [summariesStandAlone, 'entry', 'broken'],
  [splitsKeepProgress, 'entry and names', 'progress'],
  [picturesAreWhole, 'picture', 'broken'],
  [questionPicturesAreWhole, 'picture', 'broken'],
  [puzzlesAreWhole, 'entry and names', 'broken'],
  [checkPuzzleOpenings, 'entry', 'style'],
  [claimsCannotBeGuessed, 'course', 'style'],
  [recordsBearOutTheCourse, 'entry and names', 'broken'],
  [banksFillTheirChecks, 'course', 'progress'],
  [banksAreFair, 'course', 'style'],
  [keysFollowChance, 'course', 'style'],
  [drillsFitTheCourse, 'entry and names', 'broken'],
  [examplesAreSound, 'entry and names', 'broken'],
  [referencePagesFitTheLab, 'entry and names', 'broken'],
  [designsNameSources, 'entry and names', 'broken'],
  [adviceFitsItsModel, 'entry and names', 'broken'],
  [incidentsFitTheirModels, 'entry', 'broken'],
  [outagesAreWhole, 'entry and names', 'broken'],
  [releaseIssues, 'entry', 'progress'],
  [removalIssues, 'course', 'progress'],
];

export function lintCourse(course: Course, gaps: readonly FileGap[] = []): readonly ContentIssue[] {
  const known = knownOf(course);
  const allGaps = [...gaps, ...inheritedGaps(course, gaps)];
  return rules.flatMap(([rule, reach, severity]) =>
    withSeverity(
      severity,
      certainIssues(() => rule(course, known), reach, allGaps),
    ),
  );
}
