import type { Question } from '#content/track.ts';
import { Prose } from '#figures/prose.tsx';
import { Button } from '#ui/controls/button.tsx';
import styles from './questions-screen.module.css';

/** All questions on one page. Only this table is printed, with room to write beside each question. */
export function QuestionsTable({ questions }: { readonly questions: readonly Question[] }) {
  return (
    <section class={`stack ${styles.table}`} id="table">
      <h2>On one page</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">Question</th>
            <th scope="col">Why ask</th>
            <th scope="col" class={styles.room}>
              Answer
            </th>
          </tr>
        </thead>
        <tbody>
          {questions.map(({ id, text, why }, index) => (
            <tr key={id}>
              <th scope="row">
                {index + 1}. {text}
              </th>
              <Prose as="td" text={why} />
              <td class={styles.room} />
            </tr>
          ))}
        </tbody>
      </table>
      <Button onClick={() => print()}>Print this table</Button>
    </section>
  );
}
