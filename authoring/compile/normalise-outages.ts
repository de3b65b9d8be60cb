/** Converts a course's outages to a single format, whichever format they were written in. */
import type { OutagePage, CompiledOutageMoment } from '#content/compiled.ts';
import type { Outage, OutageMoment } from '#content/outages/outage.ts';
import { listModuleSections, type Course } from '../course.ts';
import { convertFramesToMoments, convertIncidentToMoments } from '#authoring/legacy-formats/convert-outages.ts';
import type { OutageFile } from '#authoring/legacy-formats/outage-file.ts';
import { loadedDesignModels } from '../lint/loaded-models.ts';

export interface NormalisedOutage
  extends
    Pick<OutagePage, 'id' | 'title' | 'summary' | 'diagram' | 'graph' | 'moments' | 'lesson'>,
    Pick<Outage, 'words' | 'section' | 'card' | 'model'> {}

/** Converting a legacy incident runs a search on its design model, so the results are cached per course. */
const outagesByCourse = new WeakMap<Course, readonly NormalisedOutage[]>();

/** Returns the outages in the order of the sections that explain them. Omits an outage if its section doesn't exist. */
export function normaliseOutages(course: Course): readonly NormalisedOutage[] {
  const cachedOutages = outagesByCourse.get(course);
  if (cachedOutages) return cachedOutages;
  const outages = [
    ...course.outages.map(({ value }) => normaliseOutageFile(value)),
    ...normaliseLegacyIncidents(course),
  ];
  const sections = course.modules.flatMap(listModuleSections);
  const sortedOutages = sections.flatMap(({ value }) => outages.filter(({ section }) => section === value.id));
  outagesByCourse.set(course, sortedOutages);
  return sortedOutages;
}

function normaliseOutageFile(file: OutageFile): NormalisedOutage {
  const { id, title, summary, words, section, lesson, card } = file;
  const commonFields = { id, title, summary, words, section, lesson, card };
  if ('frames' in file) return { ...commonFields, moments: convertFramesToMoments(file) };
  return { ...commonFields, diagram: file.diagram, graph: file.graph, moments: buildMoments(file), model: file.model };
}

/**
 * Lists the outage's moments, which are the steps that the learner goes through. The diagnosis reuses the alert's
 * scene.
 */
function buildMoments({ alert, diagnosis, remedy, story }: Outage): readonly CompiledOutageMoment[] {
  const { id, prompt, options, ...remedyMoment } = remedy;
  return [
    compileMoment('alert', alert),
    ...(diagnosis ? [{ ...compileMoment('diagnosis', alert), texts: [], question: diagnosis }] : []),
    { ...compileMoment('remedy', remedyMoment), question: { id, prompt, options } },
    ...story.map((moment) => compileMoment('story', moment)),
  ];
}

function compileMoment(stage: CompiledOutageMoment['stage'], { text, ...rest }: OutageMoment): CompiledOutageMoment {
  return { stage, texts: [text], ...rest };
}

/** Converts the incidents that earlier releases stored in a design's file. Skips designs that have no model. */
function normaliseLegacyIncidents({ designs }: Course): readonly NormalisedOutage[] {
  return designs.flatMap(({ value: design }) => {
    const model = loadedDesignModels.find(({ id }) => id === design.id);
    if (!model) return [];
    return (design.incidents ?? []).map((incident) => {
      const { id, title, summary, words, question, assumed, reported, standIn, leavesOut } = incident;
      return {
        id,
        title,
        summary,
        words,
        section: design.lessons[question] ?? Object.values(design.lessons)[0] ?? '',
        moments: convertIncidentToMoments(incident, model),
        model: { id: design.id, settings: { ...assumed, ...reported }, note: [standIn, ...leavesOut].join(' ') },
      };
    });
  });
}

/** Returns all the text that a learner can see in an outage, including the answers. */
export function listOutageTexts({ summary, moments, lesson }: NormalisedOutage): readonly string[] {
  const momentTexts = moments.flatMap(({ texts, question }) => {
    if (!question) return texts;
    const { evidence = [], prompt, options } = question;
    const answers = options.map(({ text, why }) => `${text.replace(/\.$/, '')}: ${why}`);
    return [...texts, ...evidence.map(({ text }) => text), prompt, ...answers];
  });
  return [summary, ...momentTexts, ...(lesson ? [lesson] : [])];
}
