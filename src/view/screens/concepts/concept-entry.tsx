import type { Concept } from '#content/track.ts';
import { Prose } from '#figures/prose.tsx';
import { newConcept, type ConceptMemory } from '#scheduling/concept-memory.ts';
import { href } from '#services/device/navigation-service.ts';
import { classNames } from '#ui/styles/class-names.ts';
import type { Hue } from '#ui/styles/hue.ts';
import { MemoryBar } from '#features/memory/memory-bar.tsx';
import { MemoryNode } from '#features/memory/memory-node.tsx';
import { memoryWords } from '#features/memory/memory-words.ts';
import { WORD_GAP } from '#ui/text/word-gap.ts';
import styles from './concepts-screen.module.css';

interface ConceptEntryProps {
  readonly concept: Concept;
  /** Left out until the log has been read, and until reviews have measured a memory. */
  readonly memory?: ConceptMemory | undefined;
  /** Whether the learner has added its cards to the reviews. */
  readonly isKept?: boolean | undefined;
  /** The colour of its module, if the list has concepts of several modules. */
  readonly hue?: Hue | undefined;
  /** The name of the key concept to which it belongs. */
  readonly below?: string | undefined;
}

/** One concept in a list. The whole entry is a link to its page. */
export function ConceptEntry({
  concept: { id, name, meaning, isKey },
  memory,
  isKept = false,
  hue,
  below,
}: ConceptEntryProps) {
  return (
    <li class={classNames('entry', isKey && styles.key)} data-hue={hue}>
      {isKey && <MemoryNode memory={memory ?? newConcept} />}
      <div class={styles.name}>
        <a href={href(`/concepts/${id}/`)}>{name}</a>
        {isKept && <span class="quiet">kept</span>}
        {memory && (isKey ? <span class="kicker end">{memoryWords(memory)}</span> : <MemoryBar memory={memory} />)}
      </div>
      <p class="quiet">
        <Prose text={meaning} />
        {below !== undefined && (
          <span class={styles.below}>
            <span class="hidden-text">. Listed under{WORD_GAP}</span>
            {below}
          </span>
        )}
      </p>
    </li>
  );
}
