import { ReportForm } from '#view/features/mistake-report/report-form.tsx';
import { useFormDraft } from '#view/features/writing/use-form-draft.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { focusNextTextarea, enterKeyProps } from '#view/ui/controls/enter-key.ts';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { PageSection } from '#view/features/page/settings-page.tsx';

export function AboutSection() {
  return (
    <PageSection title="About" id="about">
      <Sheet tone="list">
        <LinkRow href={href('/you/sources/')}>Sources and licence</LinkRow>
        <MistakeReport />
      </Sheet>
    </PageSection>
  );
}

/** A form for reporting a mistake in a lesson or in the app. Cards and questions have their own report button. */
function MistakeReport() {
  const locationDraft = useFormDraft('place of a report', '');
  return (
    <Disclosure summary="Report a mistake">
      <label class="field">
        <span>Where is it?</span>
        <input
          type="text"
          value={locationDraft.value}
          onInput={(event) => locationDraft.change(event.currentTarget.value)}
          {...enterKeyProps('next', focusNextTextarea)}
        />
      </label>
      <ReportForm draftKey="in the app" place={locationDraft.value} onSubmitted={locationDraft.remove} />
    </Disclosure>
  );
}
