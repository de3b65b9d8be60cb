import { useLayoutEffect, useState } from 'preact/hooks';
import { createImageSrc } from '#device/services/images/image-url.ts';
import { useServices } from '#device/services/services.ts';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import styles from './card-image.module.css';
import { isSvgWithoutWidth, type ImageAppearance, computeImageAppearance } from './image-appearance.ts';

interface CardImageViewProps {
  /** The image's ID in the image store. */
  readonly id: string;
  /** The alt text. It may be empty. */
  readonly description: string;
}

/** Sync downloads images after their cards, so we keep polling for an image that's missing. */
const MISSING_IMAGE_POLL_MS = 2000;
const TALL_IMAGE_LABEL = 'Enlarge image to see all of it';

/** Shows one of the learner's images, which opens in a larger view when tapped. */
export function CardImageView({ id, description }: CardImageViewProps) {
  return (
    <>
      {/* A screen reader skips buttons when it reads a card's side, and doesn't wait for the image to load. */}
      <span class="hidden-text">{description ? ` Image: ${description}. ` : ' An image without a description. '}</span>
      <ZoomableImage id={id} description={description} />
    </>
  );
}

function ZoomableImage({ id, description }: CardImageViewProps) {
  const { sync } = useServices();
  const image = useImage(id);
  const [appearance, setAppearance] = useState<ImageAppearance>();
  /**
   * `small` is the image in the card, `large` and `zoomed` are in the dialog, and `broken` means that it failed to
   * load.
   */
  const [view, setView] = useState<'small' | 'large' | 'zoomed' | 'broken'>('small');
  const altText = description || 'Image';
  if (image === undefined) return <span class={styles.waiting} />;
  if (image === null || view === 'broken') {
    const missingReason = sync.isOn() ? 'hasn’t synced to this device yet' : 'isn’t on this device';
    return (
      <span class={styles.missing}>
        This image {image === null ? missingReason : 'can’t be shown in this browser'}
        <span aria-hidden="true">{description && `: ${description}`}</span>.
      </span>
    );
  }
  const { url, isFluid } = image;
  const appearanceAttributes = { 'data-backdrop': appearance?.backdrop, 'data-tall': appearance?.isTall || undefined };
  return (
    <>
      <button
        type="button"
        data-print="yes"
        class={styles.image}
        {...appearanceAttributes}
        data-fluid={isFluid || undefined}
        aria-label={appearance?.isTall ? TALL_IMAGE_LABEL : 'Enlarge image'}
        aria-haspopup="dialog"
        onClick={() => setView('large')}
      >
        <img
          src={url}
          alt={altText}
          onLoad={(event) => setAppearance(computeImageAppearance(event.currentTarget))}
          onError={() => setView('broken')}
        />
        {appearance?.isTall && <span class={styles.more}>{TALL_IMAGE_LABEL}</span>}
      </button>
      {view !== 'small' && (
        <div class={styles.viewer}>
          <Dialog title="Image" isOpen onClose={() => setView('small')}>
            <div class={styles.frame}>
              <button
                type="button"
                class={styles.large}
                {...appearanceAttributes}
                aria-label={`Zoom in on: ${altText}`}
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

interface LoadedImage {
  readonly url: string;
  /** True for an SVG image with no width of its own. */
  readonly isFluid: boolean;
}

/**
 * Returns `undefined` while the image is loading, and `null` while it's missing or can't be read. It keeps polling in
 * that case.
 */
function useImage(id: string): LoadedImage | null | undefined {
  const { images } = useServices();
  const [image, setImage] = useState<LoadedImage | null>();
  useLayoutEffect(() => {
    let isCancelled = false;
    let cleanUp = (): void => {};
    const loadImage = async (): Promise<void> => {
      const result = await images.get(id);
      if (isCancelled) return;
      const loadedImage =
        result.ok && result.value
          ? { url: createImageSrc(result.value), isFluid: isSvgWithoutWidth(result.value) }
          : null;
      const timer = loadedImage === null ? setTimeout(() => void loadImage(), MISSING_IMAGE_POLL_MS) : undefined;
      cleanUp = () => (loadedImage === null ? clearTimeout(timer) : URL.revokeObjectURL(loadedImage.url));
      setImage(loadedImage);
    };
    void loadImage();
    return () => {
      isCancelled = true;
      cleanUp();
    };
  }, [id]);
  return image;
}
