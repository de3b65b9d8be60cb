import { useEffect, useRef } from 'preact/hooks';
import { type CommandOutcome, OutcomeNotice } from '#view/features/backup/outcome-notice.tsx';
import { ServerMessage } from './server-message.tsx';
import type { SyncProblem } from '#optional/sync/services/sync-service.ts';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';

/**
 * Explains why a form failed. It scrolls itself into view, because it's below the submit button, which may be at the
 * bottom of the screen.
 */
export function FormErrorNotice({
  outcome,
}: {
  readonly outcome: (CommandOutcome & { readonly problem?: SyncProblem }) | null;
}) {
  const noticeRef = useRef<HTMLDivElement>(null);
  useEffect(() => bringIntoView(noticeRef.current, 'nearest'), [outcome]);
  return (
    outcome && (
      <div ref={noticeRef}>
        <OutcomeNotice outcome={outcome}>
          <ServerMessage problem={outcome.problem} />
        </OutcomeNotice>
      </div>
    )
  );
}
