import { useEffect, useState } from 'preact/hooks';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { siteOrigin } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { copyToClipboard } from '#view/ui/controls/copy-button.tsx';
import { saveFile } from '#view/features/files/save-file.ts';
import { DiscardButton, DraftNotice } from '#view/features/writing/draft-controls.tsx';
import { useFormDraft } from '#view/features/writing/use-form-draft.ts';
import { formatMistakeReport, buildReportUrl } from './mistake-report.ts';

interface ReportFormProps {
  /** Where the mistake is, as it should appear in the report. */
  readonly place: string;
  /** The key that keeps this report's draft separate from other reports' drafts. */
  readonly draftKey: string;
  readonly onSubmitted?: () => void;
}

/**
 * The form for reporting a mistake. The learner can copy the report or save it as a file. They can also send it to the
 * course's `reportTo` address or, if there isn't one, share it.
 */
export function ReportForm({ place, draftKey, onSubmitted }: ReportFormProps) {
  const { device, content } = useServices();
  const draft = useFormDraft(`report ${draftKey}`, '');
  const description = draft.value;
  const [statusMessage, setStatusMessage] = useState('');
  const [reportTo, setReportTo] = useState<string>();
  useEffect(() => {
    void content
      .track()
      .catch(nullIfUnavailable)
      .then((track) => setReportTo(track?.reportTo));
  }, []);
  const isEmpty = description.trim() === '';
  const buildReport = () =>
    formatMistakeReport({ place, description, build: import.meta.env.BUILD_ID, origin: siteOrigin() });
  const finishWithMessage = (message: string) => {
    draft.remove();
    onSubmitted?.();
    setStatusMessage(message);
  };
  const copy = async (successMessage: string) => {
    if (await copyToClipboard(buildReport())) finishWithMessage(successMessage);
    else setStatusMessage('The browser didn’t allow copying. Save the report as a file instead.');
  };
  const save = async (): Promise<void> => {
    if (await saveFile(device, 'quorum-mistake.txt', 'text/plain', buildReport())) {
      finishWithMessage('Saved as quorum-mistake.txt.');
    } else setStatusMessage('');
  };
  // Fall back to saving a file, unless the promise was rejected because the learner closed the share sheet.
  const share = () =>
    navigator.share({ text: buildReport() }).then(
      () => finishWithMessage('Shared.'),
      (error: unknown) => (error instanceof DOMException && error.name === 'AbortError') || void save(),
    );
  /** Opens the course's report URL. If the report can't be prefilled there, it's copied first. */
  const send = async (destination: string) => {
    const { url, isFilled } = buildReportUrl(destination, buildReport());
    if (isFilled) {
      finishWithMessage('The report is filled in, so you only need to send it. If nothing opened, copy it.');
    } else await copy('Report copied. Paste it into the page that just opened.');
    window.open(url, url.startsWith('mailto:') ? '_self' : '_blank', 'noopener');
  };
  return (
    <>
      <DraftNotice draft={draft} />
      <label class="field">
        <span>What’s wrong?</span>
        <textarea rows={4} value={description} onInput={(event) => draft.change(event.currentTarget.value)} />
      </label>
      <p class="quiet">
        {reportTo === undefined
          ? 'This course has no contact for reports, so pass yours on to whoever gave you the course.'
          : `Reports go to ${reportTo.replace(/^(mailto:|https:\/\/)/, '').replace(/\?.*/, '')}.`}
      </p>
      <div class="buttons even">
        <DiscardButton draft={draft} />
        <Button isDisabled={isEmpty} onClick={() => void copy('Copied.')}>
          Copy
        </Button>
        {reportTo === undefined && globalThis.navigator?.share !== undefined && (
          <Button isDisabled={isEmpty} onClick={() => void share()}>
            Share
          </Button>
        )}
        <Button isDisabled={isEmpty} onClick={() => void save()}>
          Save as a file
        </Button>
        {reportTo !== undefined && (
          <Button variant="go" isDisabled={isEmpty} onClick={() => void send(reportTo)}>
            Send
          </Button>
        )}
      </div>
      <p class="quiet" role="status">
        {statusMessage}
      </p>
    </>
  );
}
