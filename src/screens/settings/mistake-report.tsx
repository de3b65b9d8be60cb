import { useState } from 'preact/hooks';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { ReportForm } from '#features/cards/report-form.tsx';

/** Reports a mistake in a lesson or in the app. Cards and questions have a button of their own for this. */
export function MistakeReport() {
  const [place, setPlace] = useState('');
  return (
    <Disclosure summary="Report a mistake">
      <label class="field">
        <span>Where is it?</span>
        <input type="text" value={place} onInput={(event) => setPlace(event.currentTarget.value)} />
      </label>
      <ReportForm place={place} />
    </Disclosure>
  );
}
