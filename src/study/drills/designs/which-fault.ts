/** Makes a family that shows a set-up, and asks which of two things can go wrong in it, if either can. */
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';
import { createBalancedSampler, listUnorderedPairs, type PairedCase } from './balanced-sampler.ts';
import { findStoredRun } from './stored-run.ts';
import {
  buildConfigGrid,
  hasFragileChoice,
  isUnambiguousCase,
  listSubjectConfigs,
  type DrillConfig,
  type DrillSubject,
} from './subject.ts';

/** A threat as a colleague would raise it in a review. */
interface Worry<Threat extends string> {
  readonly threat: Threat;
  readonly text: string;
  readonly levels: readonly DrillLevel[];
}

export interface FaultCase extends PairedCase {
  readonly setUp: DrillConfig;
}

export function createWhichFaultFamily<Threat extends string>(
  head: Pick<DrillFamily, 'id' | 'title'>,
  subject: DrillSubject<Threat>,
  worries: readonly Worry<NoInfer<Threat>>[],
): DrillFamily<FaultCase> {
  const casesOf = (pair: readonly [Threat, Threat]) =>
    listSubjectConfigs(subject).flatMap((setUp) => {
      const [right = null, other] = pair.filter((threat) => findStoredRun(subject, setUp, threat) !== undefined);
      return other === undefined && isUnambiguousCase(subject, setUp, pair) ? [{ setUp, pair, right }] : [];
    });
  return {
    ...head,
    draw: createBalancedSampler((level) =>
      listUnorderedPairs(worries.filter(({ levels }) => levels.includes(level)).map(({ threat }) => threat)).flatMap(
        casesOf,
      ),
    ),
    ask({ setUp, pair, right }) {
      const offered = worries.filter(({ threat }) => pair.includes(threat));
      const options = offered.map(({ threat, text }) => ({
        id: threat,
        text,
        isRight: threat === right,
        why: findStoredRun(subject, setUp, threat) ?? `These settings rule that out. ${subject.threats[threat].rule}`,
      }));
      const neither = 'With these settings, neither can happen, whatever the order of events.';
      const possible = options.find(({ isRight }) => isRight);
      const why = possible ? `One of them can happen. ${possible.why}` : neither;
      const explained = offered.filter(({ threat }) => right === null || threat === right);
      return {
        kind: 'single',
        prompt: `${subject.scene} Two colleagues raise concerns. Which of these can happen if nothing else fails?`,
        grid: buildConfigGrid(subject, setUp),
        options: [...options, { id: 'already-safe', text: 'Neither of them', isRight: right === null, why }],
        solution: { text: [...new Set(explained.map(({ threat }) => subject.threats[threat].rule))].join(' ') },
      };
    },
    isWithdrawn: ({ setUp, right }) => right === null && hasFragileChoice(subject, setUp),
  };
}
