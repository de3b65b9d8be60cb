import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { ScreenHeader } from '#view/ui/layout/screen-header.tsx';

export function NotFound() {
  return (
    <>
      <ScreenHeader title="Page not found" />
      <EmptyState
        title="There’s no page at this URL"
        action={
          <Button variant="go" href={href('/')}>
            Go to Today
          </Button>
        }
      >
        The link may be out of date or mistyped.
      </EmptyState>
    </>
  );
}
