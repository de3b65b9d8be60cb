import { href } from '#services/device/navigation-service.ts';
import { LinkRow } from '#ui/controls/link-row.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';

/** Leads to the cards of a module, and to cramming them. */
export function ModuleCards({ module }: { readonly module: string }) {
  return (
    <div data-print="no">
      <Sheet tone="list">
        <LinkRow href={href(`/cards/?module=${module}`)}>Cards of this module</LinkRow>
        <LinkRow href={href(`/cards/cram/?module=${module}`)}>Cram this module</LinkRow>
      </Sheet>
    </div>
  );
}
