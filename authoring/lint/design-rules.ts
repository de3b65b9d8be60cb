/**
 * Lint rules for the files in `designs/`. Each holds the text for one design model: a model of a system, with settings
 * that the learner chooses and questions about what can go wrong.
 */
import { findCitations } from '#content/text/markup.ts';
import { designModels } from '#simulation/design/catalog.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { buildIncidentConfig } from '#authoring/legacy-formats/incident-config.ts';
import { markAsFlaw, markAsStyle, issueIf, locateChild, type ContentIssue } from '../issue.ts';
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
        'model in src/simulation/design/catalog.ts named',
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
 * An incident recreates a real failure in a model. Checks that it has a unique ID (for its URL), cites its report, and
 * only uses settings that its model accepts.
 */
export const checkIncidents: LintRule = ({ designs }) => {
  const incidents = designs.flatMap((design) =>
    (design.value.incidents ?? []).map((value, index) => ({
      located: locateChild(design, `incidents[${index}]`, value),
      model: loadedDesignModels.find(({ id }) => id === design.value.id),
    })),
  );
  return incidents.flatMap(({ located: incident, model }, incidentIndex) => {
    const { id, story, reported, assumed, changes } = incident.value;
    if (!model) return issueIf(true, incident, 'id', 'src/simulation/design/catalog.ts has no model for this incident');
    const checkConfig = (key: string, settingOverrides?: SettingValues) => {
      const config = buildIncidentConfig(model, incident.value, settingOverrides);
      return config.ok ? [] : issueIf(true, incident, key, `the model refuses this: ${config.error}`);
    };
    const baseConfigIssues = checkConfig('id');
    const isDuplicate = incidents.slice(0, incidentIndex).some((earlier) => earlier.located.value.id === id);
    return [
      ...issueIf(isDuplicate, incident, 'id', `another incident has the id ${id}`),
      ...markAsStyle(
        issueIf(story.flatMap(findCitations).length === 0, incident, 'story', 'the story cites its report'),
      ),
      ...Object.keys(assumed).flatMap((key) =>
        markAsFlaw(
          issueIf(Object.hasOwn(reported, key), incident, `assumed.${key}`, 'a setting is either reported or assumed'),
        ),
      ),
      // Each change builds on the incident's own settings, so only check the changes if those are valid.
      ...(baseConfigIssues.length > 0
        ? baseConfigIssues
        : changes.flatMap(({ settings }, changeIndex) => checkConfig(`changes[${changeIndex}]`, settings))),
    ];
  });
};

/**
 * Checks that each change in a model's `advice` cites a source, and that the model's text only refers to questions and
 * settings that exist.
 */
export const checkDesignAdvice: LintRule = ({ designs }, { sources, records }) =>
  designs.flatMap((design) => {
    const { id, advice = [], assumes = {}, lookUp = {}, removedRecords = [] } = design.value;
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
      ...removedRecords.flatMap((recordId) =>
        markAsFlaw(issueIf(records.has(recordId), design, 'removedRecords', `the record ${recordId} still exists`)),
      ),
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
