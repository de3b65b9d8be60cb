import { findCitations } from '#content/text/markup.ts';
import { designModels } from '#simulation/design/catalog.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { buildIncidentConfig } from '#authoring/legacy-formats/incident-config.ts';
import { markAsFlaw, markAsStyle, issueIf, locateChild, type ContentIssue } from '../issue.ts';
import type { LintRule } from './lint-index.ts';
import { loadedDesignModels } from './loaded-models.ts';
import { checkReference, checkReferenceList } from './check-reference.ts';

/** Every rule of a design model says where it comes from, and the lessons that its answers link to exist. */
export const checkDesigns: LintRule = ({ designs }, known) =>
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
      ...Object.entries(lessons).flatMap(([question, section]) =>
        checkReference(design, `lessons.${question}`, section, known.sections, 'section'),
      ),
    ];
  });

/** Every incident has an address of its own, cites its report, and has only set-ups that its model accepts. */
export const checkIncidents: LintRule = ({ designs }) => {
  const incidents = designs.flatMap((design) =>
    (design.value.incidents ?? []).map((value, index) => ({
      located: locateChild(design, `incidents[${index}]`, value),
      model: loadedDesignModels.find(({ id }) => id === design.value.id),
    })),
  );
  return incidents.flatMap(({ located, model }, index) => {
    const { id, story, reported, assumed, changes } = located.value;
    if (!model) return issueIf(true, located, 'id', 'src/simulation/design/catalog.ts has no model for this incident');
    const refusals = (key: string, change?: SettingValues) => {
      const setUp = buildIncidentConfig(model, located.value, change);
      return setUp.ok ? [] : issueIf(true, located, key, `the model refuses this: ${setUp.error}`);
    };
    const own = refusals('id');
    const isRepeated = incidents.slice(0, index).some((other) => other.located.value.id === id);
    return [
      ...issueIf(isRepeated, located, 'id', `another incident has the id ${id}`),
      ...markAsStyle(
        issueIf(story.flatMap(findCitations).length === 0, located, 'story', 'the story cites its report'),
      ),
      ...Object.keys(assumed).flatMap((key) =>
        markAsFlaw(
          issueIf(Object.hasOwn(reported, key), located, `assumed.${key}`, 'a setting is either reported or assumed'),
        ),
      ),
      ...(own.length > 0 ? own : changes.flatMap(({ settings }, index) => refusals(`changes[${index}]`, settings))),
    ];
  });
};

/** Every change cites a source, and the prose of a model names only its real questions and settings. */
export const checkDesignAdvice: LintRule = ({ designs }, { sources, records }) =>
  designs.flatMap((design) => {
    const { id, advice = [], assumes = {}, lookUp = {}, removedRecords = [] } = design.value;
    const model = loadedDesignModels.find((each) => each.id === id);
    if (!model) return [];
    const named = (kind: 'question' | 'setting', path: string, ids: readonly string[]): readonly ContentIssue[] => {
      const known = new Set(model[`${kind}s`].map((each) => each.id));
      return ids.flatMap((each) => checkReference(design, path, each, known, `${kind} of this model named`));
    };
    const conditions = Object.values(assumes).flatMap((list) => list.flatMap(({ when = {} }) => Object.keys(when)));
    return [
      ...named('question', 'assumes', Object.keys(assumes)),
      ...named('setting', 'assumes', conditions),
      ...named('setting', 'lookUp', Object.keys(lookUp)),
      ...removedRecords.flatMap((record) =>
        markAsFlaw(issueIf(records.has(record), design, 'removedRecords', `the record ${record} still exists`)),
      ),
      ...advice.flatMap((one, index) => {
        const path = `advice[${index}]`;
        const settings = one.cases.flatMap(({ when, set }) => Object.keys({ ...when, ...set }));
        const isRepeated = advice.findIndex((other) => other.id === one.id) < index;
        const linked = (one.procedure ?? []).map(({ source }) => source);
        return [
          ...issueIf(isRepeated, design, `${path}.id`, `another change has the id ${one.id}`),
          ...markAsStyle(
            issueIf(
              findCitations(one.why).length === 0,
              design,
              `${path}.why`,
              'a change cites a source for what it does',
            ),
          ),
          ...checkReferenceList(design, `${path}.procedure[].source`, linked, sources, 'source'),
          ...named('question', `${path}.against`, one.against),
          ...named('setting', `${path}.cases`, settings),
        ];
      }),
    ];
  });
