import { useLayoutEffect, useState } from 'preact/hooks';
import { createImageSrc } from '#device/services/images/image-url.ts';
import { useServices } from '#device/services/services.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import styles from './card-image.module.css';
import { isSvgWithoutWidth, type ImageAppearance, computeImageAppearance } from './image-appearance.ts';

interface CardImageProps {
  readonly id: string;
  readonly description: string;
}

/** Sync brings the pictures after their cards, so we look again for one that is missing. */
const LOOK_AGAIN_MS = 2000;
const TALL = 'Enlarge image to see all of it';

/** A picture of the learner's, which opens large on a tap. */
export function CardImageView({ id, description }: CardImageProps) {
  return (
    <>
      {/* A screen reader skips buttons when it says a side, and does not wait until the picture is read. */}
      <span class="hidden-text">{description ? ` Image: ${description}. ` : ' An image without a description. '}</span>
      <Picture id={id} description={description} />
    </>
  );
}

function Picture({ id, description }: CardImageProps) {
  const { sync } = useServices();
  const image = useImage(id);
  const [look, setLook] = useState<ImageAppearance>();
  const [view, setView] = useState<'small' | 'large' | 'zoomed' | 'broken'>('small');
  const name = description || 'Image';
  if (image === undefined) return <span class={styles.waiting} />;
  if (image === null || view === 'broken') {
    const missing = sync.isOn() ? 'hasn’t synced to this device yet' : 'isn’t on this device';
    return (
      <span class={styles.missing}>
        This image {image === null ? missing : 'can’t be shown in this browser'}
        <span aria-hidden="true">{description && `: ${description}`}</span>.
      </span>
    );
  }
  const { url, isFluid } = image;
  const looks = { 'data-backdrop': look?.backdrop, 'data-tall': look?.isTall || undefined };
  return (
    <>
      <button
        type="button"
        data-print="yes"
        class={styles.image}
        {...looks}
        data-fluid={isFluid || undefined}
        aria-label={look?.isTall ? TALL : 'Enlarge image'}
        aria-haspopup="dialog"
        onClick={() => setView('large')}
      >
        <img
          src={url}
          alt={name}
          onLoad={(event) => setLook(computeImageAppearance(event.currentTarget))}
          onError={() => setView('broken')}
        />
        {look?.isTall && <span class={styles.more}>{TALL}</span>}
      </button>
      {view !== 'small' && (
        <div class={styles.viewer}>
          <Dialog title="Image" isOpen onClose={() => setView('small')}>
            <div class={styles.frame}>
              <button
                type="button"
                class={styles.large}
                {...looks}
                aria-label={`Zoom in on: ${name}`}
                aria-pressed={view === 'zoomed'}
                onClick={() => setView(view === 'zoomed' ? 'large' : 'zoomed')}
              >
                <img src={url} alt="" />
              </button>
            </div>
          </Dialog>
        </div>
      )}
    </>
  );
}

interface ReadImage {
  readonly url: string;
  readonly isFluid: boolean;
}

/** `undefined` while the image is being read, and `null` while the device does not have it. */
function useImage(id: string): ReadImage | null | undefined {
  const { images } = useServices();
  const [shown, setShown] = useState<ReadImage | null>();
  useLayoutEffect(() => {
    let isGone = false;
    let release = (): void => {};
    const read = async (): Promise<void> => {
      const image = await images.get(id);
      if (isGone) return;
      const found =
        image.ok && image.value ? { url: createImageSrc(image.value), isFluid: isSvgWithoutWidth(image.value) } : null;
      const timer = found === null ? setTimeout(() => void read(), LOOK_AGAIN_MS) : undefined;
      release = () => (found === null ? clearTimeout(timer) : URL.revokeObjectURL(found.url));
      setShown(found);
    };
    void read();
    return () => {
      isGone = true;
      release();
    };
  }, [id]);
  return shown;
}
