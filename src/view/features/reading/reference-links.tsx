import { useEffect, useState } from 'preact/hooks';
import type { ReferencePage } from '#content/reference/reference-page.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useServices } from '#device/services/services.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';

interface ReferenceLinksProps {
  /** The section, concept or protocol to list reference pages for. */
  readonly subject: { readonly section: string } | { readonly concept: string } | { readonly protocol: string };
}

/** Links to the protocol reference pages for a section, a concept or a lab. Renders nothing if there are none. */
export function ReferenceLinks({ subject }: ReferenceLinksProps) {
  const pages = useReferencePages(subject);
  return pages.length === 0 ? null : <Sheet tone="list">{pages.map(renderReferenceRow)}</Sheet>;
}

export const renderReferenceRow = ({ protocol, name }: ReferencePage) => (
  <LinkRow key={protocol} href={href(`/reference/${protocol}/`)}>
    {name}: state, messages and rules
  </LinkRow>
);

/** Returns the protocol reference pages for `subject`. The list is empty while loading, or if they aren't available. */
export function useReferencePages(subject: ReferenceLinksProps['subject']): readonly ReferencePage[] {
  const { content } = useServices();
  const [pages, setPages] = useState<readonly ReferencePage[]>([]);
  useEffect(() => {
    const load = async () => setPages((await content.reference().catch(nullIfUnavailable))?.pages ?? []);
    void load();
  }, []);
  return pages.filter(({ protocol, sections, concepts }) => {
    if ('section' in subject) return sections.includes(subject.section);
    return 'concept' in subject ? concepts.includes(subject.concept) : protocol === subject.protocol;
  });
}
