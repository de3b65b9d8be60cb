/**
 * Lint rules for the files in `designs/`. Each holds the text for one design model: a model of a system, with settings
 * that the learner chooses and questions about what can go wrong.
 */
import { findCitations } from '#content/text/markup.ts';
import { designModels } from '#optional/design/rules/catalog.ts';
import { markAsFlaw, markAsStyle, issueIf, type ContentIssue } from '../issue.ts';
import type { LintRule } from './lint-index.ts';
import { loadedDesignModels } from './loaded-models.ts';
import { checkReference, checkReferenceList } from './check-reference.ts';

/** Checks that each file is named after an existing model, that its rules cite sources, and that its lessons exist. */
export const checkDesigns: LintRule = ({ designs }, lintIndex) =>
  designs.flatMap((design) => {
    const { id, rules, lessons } = design.value;
    return [
      ...checkReference(
        design,
        'id',
        id,
        new Set(Object.keys(designModels)),
        'model in src/optional/design/rules/catalog.ts named',
      ),
      ...markAsFlaw(
        issueIf(!design.file.endsWith(`/${id}.json`), design, 'id', `the file of this model must be called ${id}.json`),
      ),
      ...rules.flatMap((rule, index) =>
        markAsStyle(
          issueIf(
            findCitations(rule).length === 0,
            design,
            `rules[${index}]`,
            'a rule cites its source, as in [@source-id]',
          ),
        ),
      ),
      ...Object.entries(lessons).flatMap(([questionId, sectionId]) =>
        checkReference(design, `lessons.${questionId}`, sectionId, lintIndex.sections, 'section'),
      ),
    ];
  });

/**
 * Checks that each change in a model's `advice` cites a source, and that the model's text only refers to questions and
 * settings that exist.
 */
export const checkDesignAdvice: LintRule = ({ designs }, { sources }) =>
  designs.flatMap((design) => {
    const { id, advice = [], assumes = {}, lookUp = {} } = design.value;
    const model = loadedDesignModels.find((candidate) => candidate.id === id);
    if (!model) return [];
    const checkModelReferences = (
      kind: 'question' | 'setting',
      path: string,
      referencedIds: readonly string[],
    ): readonly ContentIssue[] => {
      const validIds = new Set(model[`${kind}s`].map((entry) => entry.id));
      return referencedIds.flatMap((referencedId) =>
        checkReference(design, path, referencedId, validIds, `${kind} of this model named`),
      );
    };
    const conditionSettingIds = Object.values(assumes).flatMap((assumptions) =>
      assumptions.flatMap(({ when = {} }) => Object.keys(when)),
    );
    return [
      ...checkModelReferences('question', 'assumes', Object.keys(assumes)),
      ...checkModelReferences('setting', 'assumes', conditionSettingIds),
      ...checkModelReferences('setting', 'lookUp', Object.keys(lookUp)),
      ...advice.flatMap((change, index) => {
        const path = `advice[${index}]`;
        const settingIds = change.cases.flatMap(({ when, set }) => Object.keys({ ...when, ...set }));
        const isDuplicate = advice.findIndex((otherChange) => otherChange.id === change.id) < index;
        const procedureSources = (change.procedure ?? []).map(({ source }) => source);
        return [
          ...issueIf(isDuplicate, design, `${path}.id`, `another change has the id ${change.id}`),
          ...markAsStyle(
            issueIf(
              findCitations(change.why).length === 0,
              design,
              `${path}.why`,
              'a change cites a source for what it does',
            ),
          ),
          ...checkReferenceList(design, `${path}.procedure[].source`, procedureSources, sources, 'source'),
          ...checkModelReferences('question', `${path}.against`, change.against),
          ...checkModelReferences('setting', `${path}.cases`, settingIds),
        ];
      }),
    ];
  });
