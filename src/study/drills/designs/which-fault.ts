/** Creates a family that shows a configuration, and asks which of two things, if either, can go wrong with it. */
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { createBalancedSampler, listUnorderedPairs, type PairedCase } from './balanced-sampler.ts';
import { appendWarning, explainSafety } from './explain-safety.ts';
import { findStoredRun } from './stored-run.ts';
import {
  buildConfigGrid,
  hasFragileChoice,
  isUnambiguousCase,
  listSubjectConfigs,
  type DrillConfig,
  type DrillSubject,
} from './subject.ts';

/** A threat, worded as a colleague would raise it in a design review. */
interface Concern<Threat extends string> {
  readonly threat: Threat;
  readonly text: string;
  /** What the results say after a miss. It has to hold whether or not the threat can occur. */
  readonly idea: string;
  readonly levels: readonly DrillLevel[];
}

/** `pair` and `right` hold threat IDs. */
export interface FaultCase extends PairedCase {
  /** The configuration that the question shows. */
  readonly setUp: DrillConfig;
}

export function createWhichFaultFamily<Threat extends string>(
  identity: Pick<DrillFamily, 'id' | 'title'>,
  subject: DrillSubject<Threat>,
  concerns: readonly Concern<NoInfer<Threat>>[],
): DrillFamily<FaultCase> {
  // A configuration only makes a fair question if at most one of the two threats can occur.
  const listCases = (pair: readonly [Threat, Threat]) =>
    listSubjectConfigs(subject).flatMap((config) => {
      const [possibleThreat = null, secondThreat] = pair.filter(
        (threat) => findStoredRun(subject, config, threat) !== undefined,
      );
      return secondThreat === undefined && isUnambiguousCase(subject, config, pair)
        ? [{ setUp: config, pair, right: possibleThreat }]
        : [];
    });
  return {
    ...identity,
    draw: createBalancedSampler((level) =>
      listUnorderedPairs(concerns.filter(({ levels }) => levels.includes(level)).map(({ threat }) => threat)).flatMap(
        listCases,
      ),
    ),
    ask({ setUp: config, pair, right }) {
      const offeredConcerns = concerns.filter(({ threat }) => pair.includes(threat));
      const options = offeredConcerns.map(({ threat, text }) => ({
        id: threat,
        text,
        isRight: threat === right,
        why:
          findStoredRun(subject, config, threat) ??
          `These settings rule that out. ${explainSafety(subject, config, [threat])}`,
      }));
      const correctOption = options.find(({ isRight }) => isRight);
      const neitherOptionExplanation = correctOption
        ? `One of them can happen. ${correctOption.why}`
        : appendWarning('Neither can happen, whatever the order of events.', subject, config, pair);
      const concernsToExplain = offeredConcerns.filter(({ threat }) => right === null || threat === right);
      return {
        kind: 'single',
        prompt: `${subject.scene} Two colleagues raise concerns. Which of these can happen if nothing else fails?`,
        grid: buildConfigGrid(subject, config),
        options: [
          ...options,
          { id: 'already-safe', text: 'Neither of them', isRight: right === null, why: neitherOptionExplanation },
        ],
        solution: { text: [...new Set(concernsToExplain.map(({ threat }) => subject.threats[threat].rule))].join(' ') },
        idea: concernsToExplain[0]?.idea,
      };
    },
    isWithdrawn: ({ setUp: config, right }) => right === null && hasFragileChoice(subject, config),
  };
}
