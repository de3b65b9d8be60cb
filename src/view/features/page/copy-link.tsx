import { useState } from 'preact/hooks';
import { CopyButton } from '#view/ui/controls/copy-button.tsx';
import page from './board-page.module.css';

interface CopyLinkProps {
  readonly children: string;
  readonly variant?: 'plain' | 'quiet';
  /** Is only called when the button is pressed, because a link can take some work. */
  readonly makeLink: () => string;
}

/** A button that copies a link. The link is also shown, for browsers that do not copy. */
export function CopyLink({ children, variant = 'plain', makeLink }: CopyLinkProps) {
  const [link, setLink] = useState<string | null>(null);
  const showLink = (): string => {
    const made = makeLink();
    setLink(made);
    return made;
  };
  return (
    <>
      <CopyButton variant={variant} text={showLink}>
        {children}
      </CopyButton>
      {link !== null && <output class={page.link}>{link}</output>}
    </>
  );
}
