import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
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
  const attempts = listEndedAttempts(model);
  if (attempts.length === 0) return null;
  return (
    <section class="stack">
      <h3>Your attempts</h3>
      <Sheet tone="list">
        {attempts.map((row) => (
          <ResultLink key={row.attempt} model={model} row={row} />
        ))}
      </Sheet>
    </section>
  );
}

/** A result page's collapsed list of the other results. */
export function OtherResults({ model }: HistoryProps): VNode | null {
  const attempts = listEndedAttempts(model).filter(({ attempt }) => attempt !== model.state.value.attempt?.attempt);
  if (attempts.length === 0) return null;
  return (
    <Sheet tone="list">
      <Disclosure summary={formatCount(attempts.length, 'other attempt')}>
        <div class="lines">
          {attempts.map((row) => (
            <ResultLink key={row.attempt} model={model} row={row} />
          ))}
        </div>
      </Disclosure>
    </Sheet>
  );
}

/** Results from the same day are told apart by their times. */
function ResultLink({ model, row }: HistoryProps & { readonly row: DatedAttempt }): VNode {
  const { offset } = useServices().clock.now();
  const { attempt, result, day, isOutscored } = row;
  const sharesDay = listEndedAttempts(model).some((other) => other !== row && other.day === day);
  const notes = [sharesDay && result && formatTime({ at: result.at, offset }), isOutscored && 'doesn’t count'];
  const note = notes.filter(Boolean).join(' · ');
  return (
    <LinkRow href={`#${attempt}`} end={formatFullDate(day)}>
      {result?.right} of {result?.of}
      {formatVerdict(row, model.state.value.assessment.kind)}
      {note && WORD_SEPARATOR}
      {note && <span class={`quiet ${styles.note}`}>{note}</span>}
    </LinkRow>
  );
}

const listEndedAttempts = ({ state }: AttemptModel): readonly DatedAttempt[] =>
  state.value.attempts?.filter(({ result }) => result !== null) ?? [];

function formatVerdict({ result }: DatedAttempt, kind: AssessmentKind): string {
  if (assessmentRules[kind].passMark === null) return '';
  return result?.passed ? ' · passed' : ' · below the pass mark';
}
