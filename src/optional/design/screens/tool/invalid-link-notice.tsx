import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import { TextWithCode, stripBackticks } from '#view/ui/text/text-with-code.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

/** Replaces the whole screen, so that another configuration's answers can't be mistaken for the link's. */
export function InvalidLinkNotice({
  reason,
  children,
}: {
  readonly reason: string;
  readonly children: ComponentChildren;
}) {
  useEffect(() => announce(`This link can’t be opened. ${stripBackticks(reason)}`), [reason]);
  return (
    <Notice tone="bad" actions={children}>
      <p>
        <strong>This link can’t be opened.</strong> <TextWithCode text={reason} />
      </p>
    </Notice>
  );
}
