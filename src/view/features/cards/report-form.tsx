import { useEffect, useState } from 'preact/hooks';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { siteOrigin } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { copyToClipboard } from '#view/ui/controls/copy-button.tsx';
import { saveFile } from '#view/features/files/save-file.ts';
import { DiscardButton, DraftNotice } from '#view/features/writing/draft-controls.tsx';
import { useFormDraft } from '#view/features/writing/use-form-draft.ts';
import { formatMistakeReport, buildReportUrl } from './mistake-report.ts';

interface ReportFormProps {
  readonly place: string;
  /** Tells this report's draft from those of other reports. */
  readonly subject: string;
  readonly onSubmitted?: () => void;
}

/** Reports a mistake at `place`. It goes to the address that the course names, or else the learner passes it on. */
export function ReportForm({ place, subject, onSubmitted }: ReportFormProps) {
  const { device, content } = useServices();
  const draft = useFormDraft(`report ${subject}`, '');
  const words = draft.value;
  const [done, setDone] = useState('');
  const [reportTo, setReportTo] = useState<string>();
  useEffect(() => {
    void content
      .track()
      .catch(nullIfUnavailable)
      .then((track) => setReportTo(track?.reportTo));
  }, []);
  const isOff = words.trim() === '';
  const text = () => formatMistakeReport({ place, words, build: import.meta.env.BUILD_ID, origin: siteOrigin() });
  const passOn = (sentence: string) => {
    draft.remove();
    onSubmitted?.();
    setDone(sentence);
  };
  const copy = async (sentence: string) => {
    if (await copyToClipboard(text())) passOn(sentence);
    else setDone('The browser didn’t allow copying. Save the report as a file instead.');
  };
  const save = async (): Promise<void> => {
    if (await saveFile(device, 'quorum-mistake.txt', 'text/plain', text())) passOn('Saved as quorum-mistake.txt.');
    else setDone('');
  };
  // The promise is also rejected when the learner closes the share sheet, which needs no message.
  const share = () =>
    navigator.share({ text: text() }).then(
      () => passOn('Shared.'),
      (error: unknown) => (error instanceof DOMException && error.name === 'AbortError') || void save(),
    );
  const send = async (address: string) => {
    const { url, isFilled } = buildReportUrl(address, text());
    if (isFilled) passOn('The report is filled in, so you only need to send it. If nothing opened, copy it.');
    else await copy('Report copied. Paste it into the page that just opened.');
    window.open(url, url.startsWith('mailto:') ? '_self' : '_blank', 'noopener');
  };
  return (
    <>
      <DraftNotice draft={draft} />
      <label class="field">
        <span>What’s wrong?</span>
        <textarea rows={4} value={words} onInput={(event) => draft.change(event.currentTarget.value)} />
      </label>
      <p class="quiet">
        {reportTo === undefined
          ? 'This course has no contact for reports, so pass yours on to whoever gave you the course.'
          : `Reports go to ${reportTo.replace(/^(mailto:|https:\/\/)/, '').replace(/\?.*/, '')}.`}
      </p>
      <div class="buttons even">
        <DiscardButton draft={draft} />
        <Button isDisabled={isOff} onClick={() => void copy('Copied.')}>
          Copy
        </Button>
        {reportTo === undefined && globalThis.navigator?.share !== undefined && (
          <Button isDisabled={isOff} onClick={() => void share()}>
            Share
          </Button>
        )}
        <Button isDisabled={isOff} onClick={() => void save()}>
          Save as a file
        </Button>
        {reportTo !== undefined && (
          <Button variant="go" isDisabled={isOff} onClick={() => void send(reportTo)}>
            Send
          </Button>
        )}
      </div>
      <p class="quiet" role="status">
        {done}
      </p>
    </>
  );
}
