import { useState } from 'preact/hooks';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import styles from './board-page.module.css';

interface CopyLinkProps {
  readonly children: string;
  readonly variant?: 'plain' | 'quiet';
  /** Only called when the button is pressed, because building a link can be expensive. */
  readonly makeLink: () => string;
}

/** A button that copies a link. The link is displayed too, in case the browser doesn't allow copying. */
export function CopyLink({ children, variant = 'plain', makeLink }: CopyLinkProps) {
  const [link, setLink] = useState<string | null>(null);
  const createAndShowLink = (): string => {
    const newLink = makeLink();
    setLink(newLink);
    return newLink;
  };
  return (
    <>
      <CopyButton variant={variant} getText={createAndShowLink}>
        {children}
      </CopyButton>
      {link !== null && <output class={styles.link}>{link}</output>}
    </>
  );
}
