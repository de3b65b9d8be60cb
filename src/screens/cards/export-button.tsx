import { LARGEST_FILE_BYTES, MOST_CARDS } from '#card-files/limits.ts';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { counted } from '#features/words/counted.ts';
import type { CardsModel } from './cards-model.ts';

const FILE_NAME = 'quorum-selected-cards.txt';

/** Saves the ticked cards as a file. The code that writes it is loaded only now. */
export function ExportButton({ model, onDone }: { readonly model: CardsModel; readonly onDone: () => void }) {
  const { device } = useServices();
  const save = async (): Promise<string> => {
    const cards = model.chosen.value.map(({ card }) => card);
    const exporter = await import('#services/cards/card-export.ts').catch(() => null);
    if (!exporter) return 'The export could not be loaded. Go online, reload the page and try again.';
    const { text, count } = exporter.exportCards(cards, model.list.value?.queue.rows ?? new Map());
    device.saveFile(FILE_NAME, 'text/plain', text);
    const fits = count <= MOST_CARDS && new Blob([text]).size <= LARGEST_FILE_BYTES;
    const advice = fits
      ? 'A colleague can import it into Quorum or Anki.'
      : 'Anki can import it, but it is too large for Quorum, so export fewer cards at a time for that.';
    return `Saved ${counted(count, 'card')} as ${FILE_NAME}. ${advice}`;
  };
  const press = async () => {
    const words = await save();
    onDone();
    model.outcome.value = { words };
  };
  return <Button onClick={() => void press()}>Export to a file</Button>;
}
