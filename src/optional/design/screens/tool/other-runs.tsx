import type { VNode } from 'preact';
import type { DesignAnswer, Finding } from '#optional/design/rules/answers.ts';
import type { DesignModel, DesignConfig } from '#optional/design/rules/model.ts';
import { findingPath, resolveFinding, type FindingRef } from '#optional/design/rules/paths.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import styles from './design-run.module.css';
import { formatFaultList } from './finding-text.ts';

interface OtherRun {
  /** Identifies the run in a URL. */
  readonly findingRef: FindingRef;
  readonly finding: Finding;
}

interface OtherRunsProps {
  readonly model: DesignModel;
  readonly setUp: DesignConfig;
  readonly runs: readonly OtherRun[];
}

/** Lists the answer's runs other than `currentFinding`. They cause the same harm with different faults. */
export function listOtherRuns(answer: DesignAnswer, currentFinding: Finding): readonly OtherRun[] {
  const questionId = answer.question.id;
  const findingRefs: readonly FindingRef[] = [
    { question: questionId, scope: 'servers' },
    ...answer.others.map(({ faults }): FindingRef => ({
      question: questionId,
      scope: 'servers',
      fault: faults.join(),
    })),
    { question: questionId, scope: 'zone' },
  ];
  return findingRefs.flatMap((findingRef) => {
    const finding = resolveFinding(answer, findingRef);
    return finding && finding !== currentFinding ? { findingRef, finding } : [];
  });
}

export function OtherRuns({ model, setUp, runs }: OtherRunsProps): VNode {
  return (
    <p class={styles.links}>
      {runs.map(({ findingRef, finding }, index) => (
        <a key={index} href={href(findingPath(model, setUp, findingRef))}>
          With {formatFaultList(finding.faults)}
        </a>
      ))}
    </p>
  );
}
