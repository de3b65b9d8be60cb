import type { ComponentChildren } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Source } from '#content/reference/source.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { MarkupContext } from '#view/ui/text/markup-context.ts';
import { SourceLine } from '#view/ui/text/source-line.tsx';
import { Term } from '#view/ui/text/term.tsx';

interface ReferencesProps {
  /** In the order of the page's list of sources. Citations show their numbers in this list. */
  readonly sources: readonly Source[];
  /** A short explanation of each concept by its id. It opens below a link to the concept. */
  readonly meanings?: Readonly<Record<string, string>>;
  readonly children: ComponentChildren;
}

/** Gives the texts inside it what they need to resolve links and citations. A citation opens in place. */
export function ReferencesProvider({ sources, meanings, children }: ReferencesProps) {
  const [shown, setShown] = useState<Source>();
  const references = useMemo(() => {
    const numbers = new Map(sources.map(({ id }, index) => [id, index + 1]));
    return {
      concept: (id: string, words: ComponentChildren) => conceptIn(meanings?.[id], href(`/concepts/${id}/`), words),
      hrefOfSection: (section: string) => href(`/learn/${section}/`),
      numberOf: (source: string) => numbers.get(source),
      showSource: (source: string, click: MouseEvent): void => {
        click.preventDefault();
        setShown(sources.find(({ id }) => id === source));
      },
    };
  }, [sources, meanings]);
  return (
    <MarkupContext.Provider value={references}>
      {children}
      {shown && (
        <Dialog
          title={`Source ${references.numberOf(shown.id)}`}
          isOpen
          onClose={() => setShown(undefined)}
          closesOnBackdropClick
        >
          <p class="read">
            <SourceLine source={shown} />
          </p>
        </Dialog>
      )}
    </MarkupContext.Provider>
  );
}

function conceptIn(meaning: string | undefined, page: string, words: ComponentChildren) {
  if (meaning === undefined) return <a href={page}>{words}</a>;
  return (
    <Term meaning={meaning} href={page}>
      {words}
    </Term>
  );
}
