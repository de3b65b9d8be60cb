import type { VNode } from 'preact';
import type { DesignAnswer, Finding } from '#simulation/design/answers.ts';
import type { DesignModel, DesignConfig } from '#simulation/design/model.ts';
import { findingPath, resolveFinding, type FindingRef } from '#simulation/design/paths.ts';
import { href } from '#device/services/device/navigation-service.ts';
import styles from './design-run.module.css';
import { formatFaultList } from './finding-text.ts';

interface NamedRun {
  readonly name: FindingRef;
  readonly finding: Finding;
}

interface OtherRunsProps {
  readonly model: DesignModel;
  readonly setUp: DesignConfig;
  readonly runs: readonly NamedRun[];
}

/** The runs that cause the same harm as `shown`, with another kind of fault or with a lost zone. */
export function listOtherRuns(answer: DesignAnswer, shown: Finding): readonly NamedRun[] {
  const question = answer.question.id;
  const names: readonly FindingRef[] = [
    { question, scope: 'servers' },
    ...answer.others.map(({ faults }): FindingRef => ({ question, scope: 'servers', fault: faults.join() })),
    { question, scope: 'zone' },
  ];
  return names.flatMap((name) => {
    const finding = resolveFinding(answer, name);
    return finding && finding !== shown ? { name, finding } : [];
  });
}

export function OtherRuns({ model, setUp, runs }: OtherRunsProps): VNode {
  return (
    <p class={styles.links}>
      {runs.map(({ name, finding }, index) => (
        <a key={index} href={href(findingPath(model, setUp, name))}>
          With {formatFaultList(finding.faults)}
        </a>
      ))}
    </p>
  );
}
