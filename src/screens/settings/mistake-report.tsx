import { useState } from 'preact/hooks';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { mistakeReport } from './mistake-text.ts';

/** Reports a mistake. There is no server to send the report to, so the learner gets a text to pass on. */
export function MistakeReport() {
  const { device } = useServices();
  const [place, setPlace] = useState('');
  const [words, setWords] = useState('');
  const [done, setDone] = useState('');
  const isOff = words.trim() === '';
  const text = () => mistakeReport({ place, words, build: import.meta.env.BUILD_ID, origin: location.origin });
  const finish = (sentence: string) => {
    setDone(sentence);
    announce(sentence);
  };
  const save = () => {
    device.saveFile('quorum-mistake.txt', 'text/plain', text());
    finish('Saved as quorum-mistake.txt.');
  };
  const copy = async () => {
    if (await copied(text())) finish('Copied.');
    else finish('The browser did not allow copying. Save it as a file instead.');
  };
  return (
    <Disclosure summary="Report a mistake">
      <p>Quorum has no server, so copy or save your report and send it to whoever runs this site.</p>
      <label class="field">
        <span>Where is it? A page, a card, a question</span>
        <input type="text" value={place} onInput={(event) => setPlace(event.currentTarget.value)} />
      </label>
      <label class="field">
        <span>What is wrong?</span>
        <textarea rows={4} value={words} onInput={(event) => setWords(event.currentTarget.value)} />
      </label>
      <div class="buttons even">
        <Button isOff={isOff} onClick={() => void copy()}>
          Copy
        </Button>
        <Button isOff={isOff} onClick={save}>
          Save as a file
        </Button>
      </div>
      {done && <p class="quiet">{done}</p>}
    </Disclosure>
  );
}

/** Returns whether it worked. Old browsers have no clipboard, and neither have pages without HTTPS. */
async function copied(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
