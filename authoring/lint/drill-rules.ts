import { listModuleSections } from '../course.ts';
import { issueAt, issueIf } from '../issue.ts';
import type { LintRule } from './lint-index.ts';

/**
 * Checks that each drill family's module, objective, concept and cards exist. Drills appear in their module's check, so
 * `teaches` must point into one of its core sections. A practice-only drill can point into a deeper (optional) section
 * too.
 */
export const checkDrills: LintRule = (course, lintIndex) =>
  course.drills.flatMap((family) => {
    const { module: moduleId, objective, concept, cards, teaches, isPracticeOnly } = family.value;
    const courseModule = course.modules.find(({ module }) => module.value.id === moduleId);
    if (courseModule === undefined) return [issueAt(family, 'module', `there is no module ${moduleId}`)];
    const hasObjective = courseModule.module.value.objectives.some(
      (moduleObjective) => moduleObjective.id === objective,
    );
    const isTaught = (isPracticeOnly ? listModuleSections(courseModule) : courseModule.sections).some(
      ({ value }) => value.id === lintIndex.paragraphs.get(teaches)?.section,
    );
    return [
      ...issueIf(!hasObjective, family, 'objective', `module ${moduleId} has no objective ${objective}`),
      ...issueIf(!lintIndex.concepts.has(concept), family, 'concept', `there is no concept ${concept}`),
      ...cards.flatMap((cardId, index) =>
        issueIf(!lintIndex.cards.has(cardId), family, `cards[${index}]`, `there is no card ${cardId}`),
      ),
      ...issueIf(!isTaught, family, 'teaches', `no core section of module ${moduleId} has the paragraph ${teaches}`),
    ];
  });
