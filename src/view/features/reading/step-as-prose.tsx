import { getActionRules } from '#content/actions/actions.ts';
import type { RecordSummary } from '#content/compiled.ts';
import { buildAnsweredPicture, buildOpeningPicture } from '#content/lessons/step-pictures.ts';
import type { Step } from '#content/lessons/step.ts';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { RunDiagram } from '#view/figures/run-player/run-diagram.tsx';
import { RecordedRunLinks } from './prose-block.tsx';
import styles from './step-as-prose.module.css';

interface StepAsProseProps {
  /** All of the section's steps, because a step's picture can be based on an earlier one. */
  readonly steps: readonly Step[];
  readonly step: Step;
  readonly records: readonly RecordSummary[];
  /** Pass false if the step is already on the page, because IDs must be unique. */
  readonly hasAnchorId?: boolean;
}

/**
 * Renders a step as body text: its facts, its question and answer, and the picture as it looks after the correct
 * answer.
 */
export function StepAsProse({ steps, step, records, hasAnchorId = true }: StepAsProseProps) {
  const { id, text, ask, why } = step;
  const { answer, points, diagram } = ask ? getActionRules(ask).describe(ask) : {};
  const openingPicture = buildOpeningPicture(steps, step);
  return (
    <div class={styles.told} id={hasAnchorId ? id : undefined}>
      <p class="read">
        {text && <Prose text={`${text} `} />}
        {ask && <Prose as="strong" text={ask.prompt} />}
      </p>
      {points && (
        <ul class="read bullets" aria-label="A good answer makes these points">
          {points.map((point) => (
            <Prose as="li" key={point.id} text={point.text} />
          ))}
        </ul>
      )}
      {answer !== undefined && why && <Prose as="p" class="read" text={`${answer} ${why}`} />}
      {step.records && (
        <p>
          <RecordedRunLinks records={records.filter((record) => step.records?.includes(record.id))} />
        </p>
      )}
      {openingPicture && <PictureView picture={buildAnsweredPicture(openingPicture, step)} />}
      {diagram && <RunDiagram run={diagram.run} title={diagram.title} isInText />}
    </div>
  );
}
