import type { VNode } from 'preact';
import { pluralise } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import { listWeakestIdeas } from '#study/planner/weak-ideas.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { describeEvidence, getIdeaPath, getIdeasPracticeLink } from './weak-idea-text.ts';
import styles from './weakest-ideas.module.css';

interface WeakestIdeasProps {
  readonly collection: Collection;
  readonly heading: 'h2' | 'h3';
  readonly isPrimary: boolean;
}

/** The learner's three weakest spots, each with its reason and a link to its section, and a button to practise them. */
export function WeakestIdeas({ collection, heading: Heading, isPrimary }: WeakestIdeasProps): VNode | null {
  const ideas = listWeakestIdeas(collection);
  if (ideas.length === 0) return null;
  const link = getIdeasPracticeLink(collection, ideas, 'progress');
  return (
    <section class={styles.ideas}>
      <Heading>{pluralise(ideas.length, 'Weak spot')}</Heading>
      <ol class="lines">
        {ideas.map((idea) => (
          <li key={idea.section.id} data-hue={idea.module.hue}>
            <LinkRow href={href(getIdeaPath(idea))}>
              <span class={styles.idea}>
                <b>{idea.section.title} </b>
                <small>{describeEvidence(collection, idea)}</small>
              </span>
            </LinkRow>
          </li>
        ))}
      </ol>
      {link ? (
        <Button variant={isPrimary ? 'go' : 'plain'} href={href(link.path)}>
          {link.label} · {link.minutes} min
        </Button>
      ) : (
        <p class="quiet">Practised today. Check again tomorrow.</p>
      )}
    </section>
  );
}
