import { findCitations } from '#content/text/markup.ts';
import { getOutageWireKey } from '#content/outages/outage-diagram.ts';
import type { DiagramOverrides, Outage, OutageMoment } from '#content/outages/outage.ts';
import { validateDesignSettings } from '#simulation/design/model-settings.ts';
import type { Course } from '../course.ts';
import type { OutageFile } from '#authoring/legacy-formats/outage-file.ts';
import { issueIf, locateChild, type ContentIssue, type Located, markAsStyle } from '../issue.ts';
import { getOutageLessonRef } from '../paragraphs.ts';
import type { LintRule } from './lint-index.ts';
import { loadedDesignModels } from './loaded-models.ts';
import { checkOptionLengths, checkOneCorrectOption } from './options.ts';
import { checkReference } from './check-reference.ts';

/** An outage cites its report, asks fair questions, changes only what its diagram has, and teaches its own card. */
export const checkOutages: LintRule = ({ outages, designs }, known) =>
  outages.flatMap((outage) => {
    const { id, section, card } = outage.value;
    const isTaken = designs.some(({ value }) => value.incidents?.some((incident) => incident.id === id));
    const isTaughtHere = card === undefined || known.cards.get(card)?.paragraph === getOutageLessonRef(id);
    return [
      ...issueIf(isTaken, outage, 'id', `an incident of a design model has the id ${id}`),
      ...checkReference(outage, 'section', section, known.sections, 'section'),
      ...issueIf(
        !isTaughtHere,
        outage,
        'card',
        `there is no card ${card} whose paragraph is ${getOutageLessonRef(id)}`,
      ),
      ...formIssues(outage, designs),
    ];
  });

function formIssues({ value, ...file }: Located<OutageFile>, designs: Course['designs']): readonly ContentIssue[] {
  if ('frames' in value) {
    return [
      ...markAsStyle(
        issueIf(value.symptoms.flatMap(findCitations).length === 0, file, 'symptoms', 'the symptoms cite the report'),
      ),
      ...optionIssues(locateChild(file, 'cause', value.cause.options)),
      ...optionIssues(locateChild(file, 'remedy', value.remedy.options)),
    ];
  }
  const outage = { ...file, value };
  return [
    ...markAsStyle(
      issueIf(findCitations(value.alert.text).length === 0, file, 'alert.text', 'the alert cites the report'),
    ),
    ...diagramIssues(outage),
    ...diagnosisIssues(outage),
    ...optionIssues(locateChild(file, 'remedy', value.remedy.options)),
    ...modelIssues(outage, designs),
  ];
}

type Options = readonly { readonly text: string; readonly isRight?: boolean | undefined }[];

function optionIssues(options: Located<Options>): readonly ContentIssue[] {
  const texts = options.value.map(({ text }) => text);
  return [...checkOneCorrectOption(options, 'options'), ...checkOptionLengths(options, 'options', texts)];
}

function diagramIssues(outage: Located<Outage>): readonly ContentIssue[] {
  const { diagram, graph, alert, remedy, story } = outage.value;
  const ids = diagram.parts.map(({ id }) => id);
  const moments: readonly Located<OutageMoment>[] = [
    locateChild(outage, 'alert', alert),
    locateChild(outage, 'remedy', remedy),
    ...story.map((moment, index) => locateChild(outage, `story[${index}]`, moment)),
  ];
  const choices = remedy.options.map((option, index) => locateChild(outage, `remedy.options[${index}]`, option));
  return [
    ...ids.flatMap((id, index) =>
      issueIf(ids.indexOf(id) < index, outage, `diagram.parts[${index}].id`, `the diagram already has a part ${id}`),
    ),
    ...diagram.wires.flatMap(({ from, to }, index) => missing(outage, `diagram.wires[${index}]`, [from, to], ids)),
    ...[...moments, ...choices].flatMap((look: Located<DiagramOverrides>) => [
      ...missing(look, 'parts', Object.keys(look.value.parts ?? {}), ids),
      ...missing(look, 'wires', Object.keys(look.value.wires ?? {}), diagram.wires.map(getOutageWireKey)),
    ]),
    ...moments.flatMap((moment) => {
      const isOffTheGraph = graph !== undefined && graph.levels[moment.value.graphUpTo ?? -1] === undefined;
      return issueIf(isOffTheGraph, moment, 'graphUpTo', 'each moment names the index of one of the graph’s levels');
    }),
  ];
}

const missing = (located: Located<unknown>, path: string, named: readonly string[], known: readonly string[]) =>
  named.flatMap((name) => issueIf(!known.includes(name), located, path, `the diagram has no ${name}`));

/** Every option is decided by something that the reader can find. */
function diagnosisIssues(outage: Located<Outage>): readonly ContentIssue[] {
  const { diagram, diagnosis, remedy } = outage.value;
  if (!diagnosis) return [];
  const ids = diagram.parts.map(({ id }) => id);
  const tappable = diagnosis.evidence.map(({ part }) => part);
  return [
    ...issueIf(diagnosis.id === remedy.id, outage, 'remedy.id', 'the diagnosis has the same id'),
    ...missing(outage, 'diagnosis.evidence', tappable, ids),
    ...issueIf(new Set(tappable).size < tappable.length, outage, 'diagnosis.evidence', 'a part is named twice'),
    ...optionIssues(locateChild(outage, 'diagnosis', diagnosis.options)),
    ...diagnosis.options.flatMap(({ seenAt }, index) =>
      issueIf(!tappable.includes(seenAt), outage, `diagnosis.options[${index}].seenAt`, `${seenAt} has no evidence`),
    ),
  ];
}

function modelIssues(outage: Located<Outage>, designs: Course['designs']): readonly ContentIssue[] {
  const wanted = outage.value.model;
  if (!wanted) return [];
  const isOffered = designs.some(({ value }) => value.id === wanted.id);
  const model = loadedDesignModels.find(({ id }) => id === wanted.id);
  if (!isOffered || !model) return issueIf(true, outage, 'model.id', `the course has no design model ${wanted.id}`);
  const settings = validateDesignSettings(model, wanted.settings);
  return settings.ok ? [] : issueIf(true, outage, 'model.settings', `the model refuses this: ${settings.error}`);
}
