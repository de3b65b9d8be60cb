import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { ScreenHeader } from '#ui/layout/screen-header.tsx';

export function NotFound() {
  return (
    <>
      <ScreenHeader title="Page not found" />
      <p>There’s no page at this URL. The link may be out of date or mistyped.</p>
      <Button variant="go" href={href('/')}>
        Go to Today
      </Button>
    </>
  );
}
