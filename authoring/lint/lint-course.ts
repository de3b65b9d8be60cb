/**
 * Finds everything that can still be wrong with a well-formed course. There is one file for each subject, and no way to
 * exempt a piece of content from a rule.
 */
import type { Course } from '../course.ts';
import { certainIssues, type FileGap, type Reach } from '../gaps.ts';
import { ofTaste, type ContentIssue } from '../issue.ts';
import { releaseIssues, removalIssues } from '../release/releases.ts';
import { banksAreFair, banksFillTheirChecks } from './bank.ts';
import { cardsAskOneFact, figuresFitTheirCards } from './card-rules.ts';
import { claimsNameSources } from './claims.ts';
import { codeIsAsChecked } from './code-rules.ts';
import { conceptMapIsWhole, conceptsCanBeLearnt } from './concept-rules.ts';
import { adviceFitsItsModel, designsNameSources, incidentsFitTheirModels } from './design-rules.ts';
import { drawingsAreWhole } from './drawing-rules.ts';
import { drillsFitTheCourse } from './drill-rules.ts';
import { huesCanBeRead } from './hue-rules.ts';
import { keysFollowChance } from './key-counts.ts';
import { knownOf, type Rule } from './known.ts';
import { modelsAreOrdered } from './model-rules.ts';
import { courseCanBeShown, modulesAreWhole, splitsKeepProgress } from './module-rules.ts';
import { namesAreSound } from './names.ts';
import { optionsAreSound } from './options.ts';
import { outagesAreWhole } from './outage-rules.ts';
import { inheritedGaps, picturesAreWhole, questionPicturesAreWhole } from './picture-rules.ts';
import { claimsCannotBeGuessed } from './claim-rules.ts';
import { puzzlesAreWhole } from './puzzle-rules.ts';
import { recordsBearOutTheCourse } from './record-rules.ts';
import { referencePagesFitTheLab } from './reference-page-rules.ts';
import { referencesResolve } from './references.ts';
import { runsArePossible } from './runs.ts';
import { stepsCanBeWorked } from './step-rules.ts';
import { strictCourseHasEveryPart } from './strict-parts.ts';
import { summariesStandAlone } from './summary-rules.ts';
import { tablesAreFull } from './table-rules.ts';
import { askedTextIsUnfolded, coreNamesItsSteps, mainStepsStandAlone } from './teaching-steps.ts';
import { markupIsBalanced, wordingIsPlain } from './wording.ts';
import { examplesAnswerEveryQuestion } from './worked-example-rules.ts';

/** For a rule that is only about taste. The other rules mark such issues themselves. */
const taste =
  (rule: Rule): Rule =>
  (course, known) =>
    ofTaste(rule(course, known));

/** Each rule with what it reads, which decides whether its issues count while a file has gaps. */
const rules: readonly (readonly [Rule, Reach])[] = [
  [taste(({ ignored }) => ignored), 'value'],
  [referencesResolve, 'value and names'],
  [namesAreSound, 'entry'],
  [huesCanBeRead, 'entry and names'],
  [drawingsAreWhole, 'entry'],
  [taste(markupIsBalanced), 'value'],
  [taste(wordingIsPlain), 'value'],
  [tablesAreFull, 'value'],
  [runsArePossible, 'entry'],
  [modelsAreOrdered, 'entry and names'],
  [optionsAreSound, 'entry'],
  [cardsAskOneFact, 'entry'],
  [figuresFitTheirCards, 'entry'],
  [taste(claimsNameSources), 'entry and names'],
  [codeIsAsChecked, 'entry and names'],
  [taste(askedTextIsUnfolded), 'entry and names'],
  [coreNamesItsSteps, 'entry and names'],
  [mainStepsStandAlone, 'entry and names'],
  [conceptsCanBeLearnt, 'course'],
  [conceptMapIsWhole, 'entry and names'],
  [courseCanBeShown, 'course'],
  [modulesAreWhole, 'entry and names'],
  [strictCourseHasEveryPart, 'entry'],
  [stepsCanBeWorked, 'entry'],
  [summariesStandAlone, 'entry'],
  [splitsKeepProgress, 'entry and names'],
  [picturesAreWhole, 'picture'],
  [questionPicturesAreWhole, 'picture'],
  [puzzlesAreWhole, 'entry and names'],
  [taste(claimsCannotBeGuessed), 'course'],
  [recordsBearOutTheCourse, 'entry and names'],
  [banksFillTheirChecks, 'course'],
  [taste(banksAreFair), 'course'],
  [keysFollowChance, 'course'],
  [drillsFitTheCourse, 'entry and names'],
  [examplesAnswerEveryQuestion, 'entry and names'],
  [referencePagesFitTheLab, 'entry and names'],
  [designsNameSources, 'entry and names'],
  [adviceFitsItsModel, 'entry and names'],
  [incidentsFitTheirModels, 'entry'],
  [outagesAreWhole, 'entry and names'],
  [releaseIssues, 'entry'],
  [removalIssues, 'course'],
];

export function lintCourse(course: Course, gaps: readonly FileGap[] = []): readonly ContentIssue[] {
  const known = knownOf(course);
  const allGaps = [...gaps, ...inheritedGaps(course, gaps)];
  return rules.flatMap(([rule, reach]) => certainIssues(() => rule(course, known), reach, allGaps));
}
