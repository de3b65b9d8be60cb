import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { ok } from '#base/result.ts';
import type { FileCard } from '#study/card-files/file-card.ts';
import { dropBlankCells } from '#study/card-files/source-rows.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { listCardVariants } from '#content/own-cards/own-card.ts';
import { loadPreviewImage } from '#device/services/cards/import-images.ts';
import { type Services, ServicesContext, useServices } from '#device/services/services.ts';
import { CardFace } from '#view/features/cards/card-face.tsx';
import type { PreviewStep } from './import-model.ts';
import styles from './import-screen.module.css';
import { truncateWithEllipsis } from './import-messages.ts';

export function PreviewCards({ step }: { readonly step: PreviewStep }) {
  const { firstCards, hasMoreCards } = step.preview;
  if (firstCards.length === 0) return null;
  return (
    <section class="stack">
      <h2 class={styles.heading}>{hasMoreCards ? 'First cards' : 'Cards'}</h2>
      <PreviewImagesProvider step={step}>
        <ul class="stack" aria-label="Preview">
          {firstCards.map((card, index) => (
            <PreviewCard key={`${index} ${card.identity}`} card={card} />
          ))}
        </ul>
      </PreviewImagesProvider>
    </section>
  );
}

export function PreviewImagesProvider({
  step,
  children,
}: {
  readonly step: PreviewStep;
  readonly children: ComponentChildren;
}) {
  const services = useServices();
  const withPictures = useMemo(() => withImagesOf(step, services), [step]);
  return <ServicesContext.Provider value={withPictures}>{children}</ServicesContext.Provider>;
}

/** The pictures are not stored yet, so they come from the files, one after the other. */
function withImagesOf({ source, preview }: PreviewStep, services: Services): Services {
  let last: Promise<unknown> = Promise.resolve();
  const get: Services['images']['get'] = (id) => {
    const name = preview.images.find((image) => image.id === id)?.name;
    if (name === undefined) return services.images.get(id);
    const image = last.then(async () => ok(await loadPreviewImage(source, name)));
    last = image;
    return image;
  };
  return { ...services, images: { ...services.images, get } };
}

function PreviewCard({ card: { text } }: { readonly card: FileCard }) {
  const parts = listCardVariants(text);
  const about = [
    parts.length > 1 ? `Creates ${parts.length} cards` : '',
    text.tags.length > 0 ? `Tags: ${text.tags.join(', ')}` : '',
  ];
  const shown = { ...text, prompt: beginning(text.prompt, 1000), answer: beginning(text.answer, 500) };
  return (
    <li class={`stack ${styles.card}`}>
      <CardFace
        card={{ id: ownCardId('preview', parts[0] ?? 'front'), text: shown, concept: '', module: '' }}
        isShown
      />
      {about.some(Boolean) && <p class="quiet">{truncateWithEllipsis(dropBlankCells(about).join(' · '), 200)}</p>}
    </li>
  );
}

/** Ends with a line if it can, because half a link or formula would show as signs. */
function beginning(side: string, length: number): string {
  const end = side.indexOf('\n', length);
  return end >= 0 && end < 3 * length ? `${side.slice(0, end)}\n…` : truncateWithEllipsis(side, 3 * length);
}
