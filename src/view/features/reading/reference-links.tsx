import { useEffect, useState } from 'preact/hooks';
import type { ReferencePage } from '#content/reference/reference-page.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useServices } from '#device/services/services.ts';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';

interface ReferenceLinksProps {
  readonly of: { readonly section: string } | { readonly concept: string } | { readonly protocol: string };
}

/** The pages on which one can look up the protocol of a section, a concept or a lab. Shows nothing if there are none. */
export function ReferenceLinks({ of }: ReferenceLinksProps) {
  const pages = useReferencePages(of);
  return pages.length === 0 ? null : <Sheet tone="list">{pages.map(renderReferenceRow)}</Sheet>;
}

export const renderReferenceRow = ({ protocol, name }: ReferencePage) => (
  <LinkRow key={protocol} href={href(`/reference/${protocol}/`)}>
    {name}: state, messages and rules
  </LinkRow>
);

export function useReferencePages(of: ReferenceLinksProps['of']): readonly ReferencePage[] {
  const { content } = useServices();
  const [pages, setPages] = useState<readonly ReferencePage[]>([]);
  useEffect(() => {
    const load = async () => setPages((await content.reference().catch(nullIfUnavailable))?.pages ?? []);
    void load();
  }, []);
  return pages.filter(({ protocol, sections, concepts }) => {
    if ('section' in of) return sections.includes(of.section);
    return 'concept' in of ? concepts.includes(of.concept) : protocol === of.protocol;
  });
}
