import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Source } from '#content/reference/source.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { MarkupContext } from '#view/ui/text/markup-context.ts';
import { SourceLine } from '#view/ui/text/source-line.tsx';
import { Term } from '#view/ui/text/term.tsx';

interface ReferencesProviderProps {
  /** In the same order as the page's source list, because each citation is numbered by its position here. */
  readonly sources: readonly Source[];
  /** A short definition of each concept, by ID. Tapping a link to the concept expands the definition below it. */
  readonly meanings?: Readonly<Record<string, string>>;
  readonly children: ComponentChildren;
}

/**
 * Provides the context that markup needs to resolve links and citations. Tapping a citation opens its source in a
 * dialog.
 */
export function ReferencesProvider({ sources, meanings, children }: ReferencesProviderProps) {
  const [openSource, setOpenSource] = useState<Source>();
  const references = useMemo(() => {
    const citationNumbers = new Map(sources.map(({ id }, index) => [id, index + 1]));
    return {
      concept: (id: string, label: ComponentChildren) =>
        renderConceptLink(meanings?.[id], href(`/concepts/${id}/`), label),
      hrefOfSection: (sectionId: string) => href(`/learn/${sectionId}/`),
      numberOf: (sourceId: string) => citationNumbers.get(sourceId),
      showSource: (sourceId: string, event: MouseEvent): void => {
        event.preventDefault();
        setOpenSource(sources.find(({ id }) => id === sourceId));
      },
    };
  }, [sources, meanings]);
  return (
    <MarkupContext.Provider value={references}>
      {children}
      {openSource && (
        <Dialog
          title={`Source ${references.numberOf(openSource.id)}`}
          isOpen
          onClose={() => setOpenSource(undefined)}
          closesOnBackdropClick
        >
          <p class="read">
            <SourceLine source={openSource} />
          </p>
        </Dialog>
      )}
    </MarkupContext.Provider>
  );
}

function renderConceptLink(meaning: string | undefined, conceptUrl: string, label: ComponentChildren) {
  if (meaning === undefined) return <a href={conceptUrl}>{label}</a>;
  return (
    <Term meaning={meaning} href={conceptUrl}>
      {label}
    </Term>
  );
}
