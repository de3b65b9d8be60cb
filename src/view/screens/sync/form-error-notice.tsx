import { useEffect, useRef } from 'preact/hooks';
import { type CommandOutcome, OutcomeNotice } from '#view/features/backup/outcome-notice.tsx';
import { ServerMessage } from '#view/features/sync/server-message.tsx';
import type { SyncProblem } from '#device/services/sync/sync-service.ts';
import { bringIntoView } from '#view/ui/layout/bring-into-view.ts';

/** Says why a form did not go through. It stands below the button, which may be at the edge of the screen. */
export function FormErrorNotice({
  outcome,
}: {
  readonly outcome: (CommandOutcome & { readonly problem?: SyncProblem }) | null;
}) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => bringIntoView(element.current, 'nearest'), [outcome]);
  return (
    outcome && (
      <div ref={element}>
        <OutcomeNotice outcome={outcome}>
          <ServerMessage problem={outcome.problem} />
        </OutcomeNotice>
      </div>
    )
  );
}
