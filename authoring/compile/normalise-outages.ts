/** The outages of a course in one form, whichever form they were written in. */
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

/** Converting an incident searches its model, so it is done once for each course. */
const remembered = new WeakMap<Course, readonly NormalisedOutage[]>();

/** In the order of the sections that explain them. */
export function normaliseOutages(course: Course): readonly NormalisedOutage[] {
  const known = remembered.get(course);
  if (known) return known;
  const all = [...course.outages.map(({ value }) => fromFile(value)), ...fromIncidents(course)];
  const sections = course.modules.flatMap(listModuleSections);
  const ordered = sections.flatMap(({ value }) => all.filter(({ section }) => section === value.id));
  remembered.set(course, ordered);
  return ordered;
}

function fromFile(file: OutageFile): NormalisedOutage {
  const { id, title, summary, words, section, lesson, card } = file;
  const common = { id, title, summary, words, section, lesson, card };
  if ('frames' in file) return { ...common, moments: convertFramesToMoments(file) };
  return { ...common, diagram: file.diagram, graph: file.graph, moments: momentsOf(file), model: file.model };
}

function momentsOf({ alert, diagnosis, remedy, story }: Outage): readonly CompiledOutageMoment[] {
  const { id, prompt, options, ...choosing } = remedy;
  return [
    played('alert', alert),
    ...(diagnosis ? [{ ...played('diagnosis', alert), texts: [], question: diagnosis }] : []),
    { ...played('remedy', choosing), question: { id, prompt, options } },
    ...story.map((moment) => played('story', moment)),
  ];
}

function played(stage: CompiledOutageMoment['stage'], { text, ...shown }: OutageMoment): CompiledOutageMoment {
  return { stage, texts: [text], ...shown };
}

function fromIncidents({ designs }: Course): readonly NormalisedOutage[] {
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

/** Everything that a reader can find in an outage, with the answers. */
export function listOutageTexts({ summary, moments, lesson }: NormalisedOutage): readonly string[] {
  const told = moments.flatMap(({ texts, question }) => {
    if (!question) return texts;
    const { evidence = [], prompt, options } = question;
    const answers = options.map(({ text, why }) => `${text.replace(/\.$/, '')}: ${why}`);
    return [...texts, ...evidence.map(({ text }) => text), prompt, ...answers];
  });
  return [summary, ...told, ...(lesson ? [lesson] : [])];
}
