import { plainText } from '#content/markup.ts';
import type { CheckRow } from '#progress/rows.ts';
import { Icon } from '#ui/styles/icon.tsx';
import type { CheckModel } from './check-model.ts';
import styles from './check-screen.module.css';

/** Every question of an attempt, each as a link to its answer and explanation. */
export function AnswerList({ model, attempt }: { readonly model: CheckModel; readonly attempt: CheckRow }) {
  return (
    <section class="stack">
      <h3>Your answers</h3>
      <ol class={`box lines ${styles.answers}`}>
        {attempt.answers.map(({ item, isRight }, index) => (
          <li key={item}>
            <a href={`#${attempt.attempt}/${index + 1}`} data-right={isRight}>
              <Icon name={isRight ? 'check' : 'cross'} />
              <span>
                <span class="hidden-text">{isRight ? 'Right: ' : 'Missed: '}</span>
                {plainText(model.itemWithId(item)?.prompt ?? 'This question is no longer available.')}
              </span>
            </a>
          </li>
        ))}
      </ol>
    </section>
  );
}
