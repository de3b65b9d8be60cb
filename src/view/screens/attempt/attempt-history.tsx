import type { VNode } from 'preact';
import { assessmentRules, type AssessmentKind } from '#study/assessment/assessment.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import { useServices } from '#device/services/services.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { WORD_SEPARATOR } from '#view/ui/text/word-separator.ts';
import { formatFullDate, formatTime } from '#view/features/formatting/format-date.ts';
import styles from './attempt-history.module.css';
import type { AttemptModel } from './attempt-model.ts';

interface HistoryProps {
  readonly model: AttemptModel;
}

/** A start page's list of results. */
export function AttemptHistory({ model }: HistoryProps): VNode | null {
  if (listEndedAttempts(model).length === 0) return null;
  return (
    <section class="stack">
      <h3>Your attempts</h3>
      <Sheet tone="list">
        <ResultLinks model={model} />
      </Sheet>
    </section>
  );
}

/** The same list for a result page, collapsed. It's left out if that result is the only one. */
export function OtherResults({ model }: HistoryProps): VNode | null {
  const count = listEndedAttempts(model).length;
  if (count < 2) return null;
  return (
    <Sheet tone="list">
      <Disclosure summary={`Your ${count} attempts`}>
        <div class="lines">
          <ResultLinks model={model} />
        </div>
      </Disclosure>
    </Sheet>
  );
}

function ResultLinks({ model }: HistoryProps): VNode {
  const { offset } = useServices().clock.now();
  const attempts = listEndedAttempts(model);
  return (
    <>
      {attempts.map((row) => {
        const sharesDay = attempts.some((other) => other !== row && other.day === row.day);
        const time = sharesDay && row.result ? `, ${formatTime({ at: row.result.at, offset })}` : '';
        return (
          <LinkRow key={row.attempt} href={`#${row.attempt}`} end={formatFullDate(row.day) + time}>
            {row.result?.right} of {row.result?.of}
            {formatVerdict(row, model.state.value.assessment.kind)}
            {row.isOutscored && WORD_SEPARATOR}
            {row.isOutscored && <span class={`quiet ${styles.note}`}>Your best result counts instead</span>}
          </LinkRow>
        );
      })}
    </>
  );
}

const listEndedAttempts = ({ state }: AttemptModel): readonly DatedAttempt[] =>
  state.value.attempts?.filter(({ result }) => result !== null) ?? [];

function formatVerdict({ result, isOutscored }: DatedAttempt, kind: AssessmentKind): string {
  if (assessmentRules[kind].passMark === null) return '';
  if (result?.passed) return ' · passed';
  return kind === 'check' && !isOutscored ? ' · not passed yet' : ' · not passed';
}
