/** One question of a design review: the learner's answer, what the search has found, and the question's traps. */
import { useId } from 'preact/hooks';
import { plainText } from '#content/markup.ts';
import type { Question, Trap } from '#content/track.ts';
import { LengthNotice } from '#features/writing/length-notice.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import type { Writing } from '#features/writing/use-writing.ts';
import { Prose } from '#figures/prose.tsx';
import {
  ACCEPTED,
  acceptedField,
  TRAP_APPLIES,
  TRAP_RULED_OUT,
  trapField,
} from '#services/design-review/review-fields.ts';
import type { QuestionSummary, ReviewFinding } from '#services/design-review/review-summary.ts';
import { href } from '#services/device/navigation-service.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { showWholeField } from '#ui/controls/show-whole-field.ts';
import { Sheet } from '#ui/layout/sheet.tsx';
import styles from './design-review-screen.module.css';

interface QuestionPartProps {
  readonly question: Question;
  readonly number: number;
  readonly summary: QuestionSummary;
  readonly review: Writing;
}

export const answerFieldId = (question: string): string => `answer-${question}`;

export function QuestionPart({
  question: { id, text, why, traps, examples },
  number,
  summary,
  review,
}: QuestionPartProps) {
  const field = answerFieldId(id);
  return (
    <div class={`field ${styles.field}`}>
      <label class={styles.ask} for={field}>
        {number}. {text}
      </label>
      <p class="quiet" id={`${field}-help`}>
        <Prose text={why} />
      </p>
      <textarea
        id={field}
        rows={4}
        aria-describedby={`${field}-help`}
        value={review.text(id)}
        onInput={(event) => review.type(id, event.currentTarget.value)}
        onFocus={showWholeField}
        onBlur={() => void review.save()}
      />
      <LengthNotice text={review.text(id)} />
      {summary.findings.map((finding) => (
        <Finding key={finding.system + finding.headline} finding={finding} review={review} />
      ))}
      {traps.length + examples.length > 0 && (
        <Sheet tone="list">
          {traps.length > 0 && (
            <Disclosure summary={trapsWords(summary)}>
              {traps.map((trap) => (
                <TrapChoice key={trap.id} trap={trap} review={review} />
              ))}
            </Disclosure>
          )}
          {examples.length > 0 && (
            <Disclosure summary="Examples">
              <ul class="bullets">
                {examples.map((example) => (
                  <li key={example}>{plainText(example)}</li>
                ))}
              </ul>
            </Disclosure>
          )}
        </Sheet>
      )}
    </div>
  );
}

function trapsWords({ traps: { applying, unchecked } }: QuestionSummary): string {
  const parts = [
    ...(applying.length > 0 ? [`${applying.length} ${applying.length > 1 ? 'apply' : 'applies'}`] : []),
    ...(unchecked.length > 0 ? [`${unchecked.length} to check`] : []),
  ];
  return `Traps: ${parts.join(', ') || 'all ruled out'}`;
}

function choose(review: Writing, field: string, value: string): void {
  review.type(field, value);
  void review.save();
}

function TrapChoice({ trap, review }: { readonly trap: Trap; readonly review: Writing }) {
  const field = trapField(trap);
  const name = useId();
  return (
    <fieldset class={styles.trap}>
      <legend>{plainText(trap.text)}</legend>
      {[TRAP_APPLIES, TRAP_RULED_OUT].map((mark) => (
        <label key={mark} class={styles.mark}>
          <input
            type="radio"
            name={name}
            checked={review.text(field) === mark}
            onChange={() => choose(review, field, mark)}
          />
          {mark}
        </label>
      ))}
    </fieldset>
  );
}

function Finding({ finding, review }: { readonly finding: ReviewFinding; readonly review: Writing }) {
  const { system, headline, details, path, isAccepted, isOutOfDate } = finding;
  const id = useId();
  return (
    <div class={styles.finding} data-open={path !== '' && !isAccepted}>
      <p id={id}>
        <strong>
          {system}
          {isOutOfDate && ' (out of date)'}:
        </strong>{' '}
        <WithCode text={headline} />
      </p>
      {details.map((detail) => (
        <p key={detail} class="quiet">
          <WithCode text={detail} />
        </p>
      ))}
      {path !== '' && (
        <p class={styles.findingActions}>
          <a href={href(path)} aria-describedby={id}>
            Watch it
          </a>
          <label class={styles.mark}>
            <input
              type="checkbox"
              checked={isAccepted}
              aria-describedby={id}
              onChange={() => choose(review, acceptedField(path), isAccepted ? '' : ACCEPTED)}
            />
            We accept this risk
          </label>
        </p>
      )}
    </div>
  );
}
