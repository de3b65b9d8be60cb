/**
 * Lint rules for outages, which replay a real incident on a diagram. The learner sees an `alert`, may look for evidence
 * and make a `diagnosis`, chooses a `remedy`, and then reads the `story` of what really happened.
 */
import { findCitations } from '#content/text/markup.ts';
import { getOutageWireKey } from '#content/outages/outage-diagram.ts';
import type { DiagramOverrides, Outage, OutageMoment } from '#content/outages/outage.ts';
import { validateDesignSettings } from '#optional/design/rules/model-settings.ts';
import type { Course } from '../course.ts';
import { issueIf, locateChild, type ContentIssue, type Located, markAsStyle } from '../issue.ts';
import { getOutageLessonRef } from '../paragraphs.ts';
import type { LintRule } from './lint-index.ts';
import { loadedDesignModels } from './loaded-models.ts';
import { checkOptionLengths, checkOneCorrectOption } from './options.ts';
import { checkReference } from './check-reference.ts';

/**
 * Checks that each outage cites its report, has valid options, only refers to parts of its diagram that exist, and
 * teaches its own card.
 */
export const checkOutages: LintRule = ({ outages, designs }, lintIndex) =>
  outages.flatMap((outage) => {
    const { id, section: sectionId, card: cardId, alert, remedy } = outage.value;
    const isCardTaughtHere = cardId === undefined || lintIndex.cards.get(cardId)?.paragraph === getOutageLessonRef(id);
    return [
      ...checkReference(outage, 'section', sectionId, lintIndex.sections, 'section'),
      ...issueIf(
        !isCardTaughtHere,
        outage,
        'card',
        `there is no card ${cardId} whose paragraph is ${getOutageLessonRef(id)}`,
      ),
      ...markAsStyle(
        issueIf(findCitations(alert.text).length === 0, outage, 'alert.text', 'the alert cites the report'),
      ),
      ...checkDiagram(outage),
      ...checkDiagnosis(outage),
      ...checkQuestionOptions(locateChild(outage, 'remedy', remedy.options)),
      ...checkModelConfig(outage, designs),
    ];
  });

type OptionList = readonly { readonly text: string; readonly isRight?: boolean | undefined }[];

function checkQuestionOptions(options: Located<OptionList>): readonly ContentIssue[] {
  const texts = options.value.map(({ text }) => text);
  return [...checkOneCorrectOption(options, 'options'), ...checkOptionLengths(options, 'options', texts)];
}

function checkDiagram(outage: Located<Outage>): readonly ContentIssue[] {
  const { diagram, graph, alert, remedy, story } = outage.value;
  const partIds = diagram.parts.map(({ id }) => id);
  // A moment is a point in the outage. Like a remedy option, it can override how parts and wires look.
  const moments: readonly Located<OutageMoment>[] = [
    locateChild(outage, 'alert', alert),
    locateChild(outage, 'remedy', remedy),
    ...story.map((moment, index) => locateChild(outage, `story[${index}]`, moment)),
  ];
  const remedyOptions = remedy.options.map((option, index) => locateChild(outage, `remedy.options[${index}]`, option));
  return [
    ...partIds.flatMap((id, index) =>
      issueIf(
        partIds.indexOf(id) < index,
        outage,
        `diagram.parts[${index}].id`,
        `the diagram already has a part ${id}`,
      ),
    ),
    ...diagram.wires.flatMap(({ from, to }, index) =>
      checkDiagramReferences(outage, `diagram.wires[${index}]`, [from, to], partIds),
    ),
    ...[...moments, ...remedyOptions].flatMap((overrides: Located<DiagramOverrides>) => [
      ...checkDiagramReferences(overrides, 'parts', Object.keys(overrides.value.parts ?? {}), partIds),
      ...checkDiagramReferences(
        overrides,
        'wires',
        Object.keys(overrides.value.wires ?? {}),
        diagram.wires.map(getOutageWireKey),
      ),
    ]),
    ...moments.flatMap((moment) => {
      // If there's a graph, every moment needs `graphUpTo`. The -1 makes a missing one invalid too.
      const hasInvalidGraphIndex = graph !== undefined && graph.levels[moment.value.graphUpTo ?? -1] === undefined;
      return issueIf(
        hasInvalidGraphIndex,
        moment,
        'graphUpTo',
        'each moment names the index of one of the graph’s levels',
      );
    }),
  ];
}

const checkDiagramReferences = (
  located: Located<unknown>,
  path: string,
  referencedIds: readonly string[],
  validIds: readonly string[],
) => referencedIds.flatMap((id) => issueIf(!validIds.includes(id), located, path, `the diagram has no ${id}`));

/** Checks that each option's `seenAt` names a part of the diagram that has evidence to confirm it or rule it out. */
function checkDiagnosis(outage: Located<Outage>): readonly ContentIssue[] {
  const { diagram, diagnosis, remedy } = outage.value;
  if (!diagnosis) return [];
  const partIds = diagram.parts.map(({ id }) => id);
  const evidencePartIds = diagnosis.evidence.map(({ part }) => part);
  return [
    ...issueIf(diagnosis.id === remedy.id, outage, 'remedy.id', 'the diagnosis has the same id'),
    ...checkDiagramReferences(outage, 'diagnosis.evidence', evidencePartIds, partIds),
    ...issueIf(
      new Set(evidencePartIds).size < evidencePartIds.length,
      outage,
      'diagnosis.evidence',
      'a part is named twice',
    ),
    ...checkQuestionOptions(locateChild(outage, 'diagnosis', diagnosis.options)),
    ...diagnosis.options.flatMap(({ seenAt }, index) =>
      issueIf(
        !evidencePartIds.includes(seenAt),
        outage,
        `diagnosis.options[${index}].seenAt`,
        `${seenAt} has no evidence`,
      ),
    ),
  ];
}

/** An outage can link to a design model, with settings under which the same failure can happen. */
function checkModelConfig(outage: Located<Outage>, designs: Course['designs']): readonly ContentIssue[] {
  const config = outage.value.model;
  if (!config) return [];
  const isInCourse = designs.some(({ value }) => value.id === config.id);
  const model = loadedDesignModels.find(({ id }) => id === config.id);
  if (!isInCourse || !model) return issueIf(true, outage, 'model.id', `the course has no design model ${config.id}`);
  const validation = validateDesignSettings(model, config.settings);
  return validation.ok ? [] : issueIf(true, outage, 'model.settings', `the model refuses this: ${validation.error}`);
}
