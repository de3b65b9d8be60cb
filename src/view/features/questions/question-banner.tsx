import type { QuestionSummary } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import styles from './question-banner.module.css';

interface QuestionBannerProps {
  readonly question: QuestionSummary;
  /** Whether to also show why the question matters. */
  readonly showsReason?: boolean;
}

/** Shows one of the course's "questions to ask", and links to its entry on the questions page. */
export function QuestionBanner({ question: { id, text, why }, showsReason = false }: QuestionBannerProps) {
  return (
    <a class={styles.banner} href={href(`/questions/#${id}`)}>
      <span class={styles.mark} aria-hidden>
        ?
      </span>
      <span class={styles.words}>
        <span class={showsReason ? 'kicker' : 'hidden-text'}>A question to ask </span>
        <b>{text} </b>
        {showsReason && <span class="quiet">{markupToPlainText(why)}</span>}
      </span>
    </a>
  );
}
