import type { VNode } from 'preact';
import { Prose } from '#view/figures/prose.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import type { ConceptData } from './concept-data.ts';
import styles from './concept-screen.module.css';

/**
 * The header of a glossary term's page. It has no drawing, because the drawing in the term's lesson may show the
 * opposite idea.
 */
export function GlossaryDefinition({ concept, module, names }: ConceptData): VNode {
  const { name, meaning, below: parentId = '' } = concept;
  return (
    <header class={`stack ${styles.head}`}>
      <p class="kicker">{module && <a href={href(`/learn/${module.id}/`)}>{`${module.id} ${module.title}`}</a>}</p>
      <h1 tabIndex={-1}>{name}</h1>
      <Prose as="p" class={styles.meaning} text={meaning} />
      <p class="quiet">
        Listed under <a href={href(`/concepts/${parentId}/`)}>{names[parentId] ?? parentId}</a>
      </p>
    </header>
  );
}
