import type { VNode } from 'preact';
import type { DesignAnswer, Finding } from '#simulation/design/answers.ts';
import type { DesignModel, SetUp } from '#simulation/design/model.ts';
import { findingPath, namedFinding, type FindingName } from '#simulation/design/paths.ts';
import { href } from '#device/services/device/navigation-service.ts';
import styles from './design-run.module.css';
import { faultList } from './finding-text.ts';

interface NamedRun {
  readonly name: FindingName;
  readonly finding: Finding;
}

interface OtherRunsProps {
  readonly model: DesignModel;
  readonly setUp: SetUp;
  readonly runs: readonly NamedRun[];
}

/** The runs that cause the same harm as `shown`, with another kind of fault or with a lost zone. */
export function otherRunsOf(answer: DesignAnswer, shown: Finding): readonly NamedRun[] {
  const question = answer.question.id;
  const names: readonly FindingName[] = [
    { question, scope: 'servers' },
    ...answer.others.map(({ faults }): FindingName => ({ question, scope: 'servers', fault: faults.join() })),
    { question, scope: 'zone' },
  ];
  return names.flatMap((name) => {
    const finding = namedFinding(answer, name);
    return finding && finding !== shown ? { name, finding } : [];
  });
}

export function OtherRuns({ model, setUp, runs }: OtherRunsProps): VNode {
  return (
    <p class={styles.links}>
      {runs.map(({ name, finding }, index) => (
        <a key={index} href={href(findingPath(model, setUp, name))}>
          With {faultList(finding.faults)}
        </a>
      ))}
    </p>
  );
}
