import type { QuestionSummary } from '#content/compiled.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { href } from '#device/services/device/navigation-service.ts';
import styles from './question-banner.module.css';

interface QuestionBannerProps {
  readonly question: QuestionSummary;
  /** Adds why the question matters. */
  readonly showsReason?: boolean;
}

/** One of the questions to ask, which leads to its row in their table. */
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
