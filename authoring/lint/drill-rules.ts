import { listModuleSections } from '../course.ts';
import { issueAt, issueIf } from '../issue.ts';
import type { LintRule } from './lint-index.ts';

/** Drills are asked in the check of their module, so its core has to teach their rule, unless they are only for practice. */
export const checkDrills: LintRule = (course, known) =>
  course.drills.flatMap((family) => {
    const { module: id, objective, concept, cards, teaches, isPracticeOnly } = family.value;
    const own = course.modules.find(({ module }) => module.value.id === id);
    if (own === undefined) return [issueAt(family, 'module', `there is no module ${id}`)];
    const hasObjective = own.module.value.objectives.some((each) => each.id === objective);
    const isTaught = (isPracticeOnly ? listModuleSections(own) : own.sections).some(
      ({ value }) => value.id === known.paragraphs.get(teaches)?.section,
    );
    return [
      ...issueIf(!hasObjective, family, 'objective', `module ${id} has no objective ${objective}`),
      ...issueIf(!known.concepts.has(concept), family, 'concept', `there is no concept ${concept}`),
      ...cards.flatMap((card, index) =>
        issueIf(!known.cards.has(card), family, `cards[${index}]`, `there is no card ${card}`),
      ),
      ...issueIf(!isTaught, family, 'teaches', `no core section of module ${id} has the paragraph ${teaches}`),
    ];
  });
