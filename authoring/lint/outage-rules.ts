import { citationsIn } from '#content/text/markup.ts';
import { wireName } from '#content/outages/outage-diagram.ts';
import type { DiagramLook, Outage, OutageMoment } from '#content/outages/outage.ts';
import { checkedSettings } from '#simulation/design/model-settings.ts';
import type { Course } from '../course.ts';
import type { OutageFile } from '#authoring/legacy-formats/outage-file.ts';
import { issueIf, partAt, type ContentIssue, type Located, asStyle } from '../issue.ts';
import { lessonOfOutage } from '../paragraphs.ts';
import type { Rule } from './lint-index.ts';
import { loadedModels } from './loaded-models.ts';
import { lengthIssues, oneRight } from './options.ts';
import { unresolved } from './check-reference.ts';

/** An outage cites its report, asks fair questions, changes only what its diagram has, and teaches its own card. */
export const outagesAreWhole: Rule = ({ outages, designs }, known) =>
  outages.flatMap((outage) => {
    const { id, section, card } = outage.value;
    const isTaken = designs.some(({ value }) => value.incidents?.some((incident) => incident.id === id));
    const isTaughtHere = card === undefined || known.cards.get(card)?.paragraph === lessonOfOutage(id);
    return [
      ...issueIf(isTaken, outage, 'id', `an incident of a design model has the id ${id}`),
      ...unresolved(outage, 'section', section, known.sections, 'section'),
      ...issueIf(!isTaughtHere, outage, 'card', `there is no card ${card} whose paragraph is ${lessonOfOutage(id)}`),
      ...formIssues(outage, designs),
    ];
  });

function formIssues({ value, ...file }: Located<OutageFile>, designs: Course['designs']): readonly ContentIssue[] {
  if ('frames' in value) {
    return [
      ...asStyle(
        issueIf(value.symptoms.flatMap(citationsIn).length === 0, file, 'symptoms', 'the symptoms cite the report'),
      ),
      ...optionIssues(partAt(file, 'cause', value.cause.options)),
      ...optionIssues(partAt(file, 'remedy', value.remedy.options)),
    ];
  }
  const outage = { ...file, value };
  return [
    ...asStyle(issueIf(citationsIn(value.alert.text).length === 0, file, 'alert.text', 'the alert cites the report')),
    ...diagramIssues(outage),
    ...diagnosisIssues(outage),
    ...optionIssues(partAt(file, 'remedy', value.remedy.options)),
    ...modelIssues(outage, designs),
  ];
}

type Options = readonly { readonly text: string; readonly isRight?: boolean | undefined }[];

function optionIssues(options: Located<Options>): readonly ContentIssue[] {
  const texts = options.value.map(({ text }) => text);
  return [...oneRight(options, 'options'), ...lengthIssues(options, 'options', texts)];
}

function diagramIssues(outage: Located<Outage>): readonly ContentIssue[] {
  const { diagram, graph, alert, remedy, story } = outage.value;
  const ids = diagram.parts.map(({ id }) => id);
  const moments: readonly Located<OutageMoment>[] = [
    partAt(outage, 'alert', alert),
    partAt(outage, 'remedy', remedy),
    ...story.map((moment, index) => partAt(outage, `story[${index}]`, moment)),
  ];
  const choices = remedy.options.map((option, index) => partAt(outage, `remedy.options[${index}]`, option));
  return [
    ...ids.flatMap((id, index) =>
      issueIf(ids.indexOf(id) < index, outage, `diagram.parts[${index}].id`, `the diagram already has a part ${id}`),
    ),
    ...diagram.wires.flatMap(({ from, to }, index) => missing(outage, `diagram.wires[${index}]`, [from, to], ids)),
    ...[...moments, ...choices].flatMap((look: Located<DiagramLook>) => [
      ...missing(look, 'parts', Object.keys(look.value.parts ?? {}), ids),
      ...missing(look, 'wires', Object.keys(look.value.wires ?? {}), diagram.wires.map(wireName)),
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
    ...optionIssues(partAt(outage, 'diagnosis', diagnosis.options)),
    ...diagnosis.options.flatMap(({ seenAt }, index) =>
      issueIf(!tappable.includes(seenAt), outage, `diagnosis.options[${index}].seenAt`, `${seenAt} has no evidence`),
    ),
  ];
}

function modelIssues(outage: Located<Outage>, designs: Course['designs']): readonly ContentIssue[] {
  const wanted = outage.value.model;
  if (!wanted) return [];
  const isOffered = designs.some(({ value }) => value.id === wanted.id);
  const model = loadedModels.find(({ id }) => id === wanted.id);
  if (!isOffered || !model) return issueIf(true, outage, 'model.id', `the course has no design model ${wanted.id}`);
  const settings = checkedSettings(model, wanted.settings);
  return settings.ok ? [] : issueIf(true, outage, 'model.settings', `the model refuses this: ${settings.error}`);
}
