import type { QuestionSummary } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import styles from './questions-table.module.css';

interface QuestionsTableProps {
  readonly questions: readonly QuestionSummary[];
  /** Adds an empty column for writing answers on paper. */
  readonly hasAnswerColumn?: boolean;
}

/** An overview of the course's "questions to ask". Each question links to its examples and traps. */
export function QuestionsTable({ questions, hasAnswerColumn = false }: QuestionsTableProps) {
  return (
    <table class={styles.table}>
      <thead>
        <tr>
          <th scope="col">Question to ask</th>
          <th scope="col">Why it matters</th>
          {hasAnswerColumn && <th scope="col">Answer</th>}
        </tr>
      </thead>
      <tbody>
        {questions.map(({ id, text, why }) => (
          <tr key={id}>
            <th scope="row">
              <a href={href(`/questions/#${id}`)}>{text}</a>
            </th>
            <td>{markupToPlainText(why)}</td>
            {hasAnswerColumn && <td class={styles.room} />}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
