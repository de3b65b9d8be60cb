import { href } from '#services/device/navigation-service.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { counted } from '#features/words/counted.ts';
import { MemoryBar } from '#features/memory/memory-bar.tsx';
import { growthWords } from '#features/memory/memory-words.ts';
import { Part } from '#features/page/you-page.tsx';
import type { RememberedConcept } from './remembered.ts';
import type { YouModel, YouState } from './you-model.ts';

const CONCEPTS_SHOWN = 10;

/** How long the learner will remember each concept. This measure of progress can also go down, when a card is forgotten. */
export function RememberedPart({ model }: { readonly model: YouModel }) {
  const state = model.state.value;
  return (
    <Part title="How long you will remember">
      <Sheet>
        {state?.remembered && <Remembered state={state} remembered={state.remembered} />}
        {state?.remembered === null && (
          <p>The course’s cards are not on this device yet. Go online to download them.</p>
        )}
      </Sheet>
    </Part>
  );
}

interface RememberedProps {
  readonly state: YouState;
  readonly remembered: NonNullable<YouState['remembered']>;
}

function Remembered({ state: { growth, today }, remembered: { key, others } }: RememberedProps) {
  const studied = [...key, ...others].filter(({ memory }) => memory.stage !== 'new');
  const concepts = [...studied, ...key.filter(({ memory }) => memory.stage === 'new')];
  const folded = concepts.slice(CONCEPTS_SHOWN);
  return (
    <>
      {growth && !studied.every(({ memory }) => memory.isFading) && <p>{growthWords(growth, today)}</p>}
      <ConceptRows concepts={concepts.slice(0, CONCEPTS_SHOWN)} />
      {folded.length > 0 && (
        <Disclosure summary={counted(folded.length, 'more concept')}>
          <ConceptRows concepts={folded} />
        </Disclosure>
      )}
      <a href={href('/concepts/')}>All concepts</a>
    </>
  );
}

function ConceptRows({ concepts }: { readonly concepts: readonly RememberedConcept[] }) {
  return (
    <ul class="lines">
      {concepts.map(({ id, name, memory }) => (
        <li key={id}>
          <LinkRow href={href(`/concepts/${id}/`)} end={<MemoryBar memory={memory} />}>
            {name}
          </LinkRow>
        </li>
      ))}
    </ul>
  );
}
