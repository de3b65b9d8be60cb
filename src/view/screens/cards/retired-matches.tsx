/**
 * A retired card is one that a course update has removed. It's no longer in the list, but if the learner had reworded
 * it, a search still finds their wording.
 */
import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import type { CardList } from '#study/cards/card-list.ts';
import { hasAllTerms } from '#study/cards/card-query.ts';
import { findRetiredWordings, type RetiredWording } from '#study/cards/retired-cards.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import styles from './cards-screen.module.css';

export function findRetiredMatches(list: CardList | null, query: string): readonly RetiredWording[] {
  if (!list || query.trim() === '') return [];
  return findRetiredWordings(list.collection).filter(({ prompt, answer }) =>
    hasAllTerms(`${prompt}\n${answer}`, query),
  );
}

export function RetiredMatches({ matches }: { readonly matches: readonly RetiredWording[] }): VNode {
  return (
    <section class={`stack ${styles.retired}`} data-print="no">
      <h2 class="quiet">{formatCount(matches.length, 'retired card')} with your wording</h2>
      <RowList>
        {matches.map(({ path, prompt }) => (
          <LinkRow key={path} href={href(path)}>
            {prompt}
          </LinkRow>
        ))}
      </RowList>
    </section>
  );
}
