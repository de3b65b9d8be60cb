import { Button, type ButtonProps } from '#view/ui/controls/button.tsx';
import { PlayerSymbol, type PlayerSymbolName } from '#view/ui/controls/player-symbol.tsx';

interface PlayerButtonProps extends Omit<ButtonProps, 'children'> {
  readonly symbol: PlayerSymbolName;
  readonly label: string;
}

/** An icon-only button, so that the page doesn't have a second button labelled "Back" or "Next". */
export function PlayerButton({ symbol, label, ...buttonProps }: PlayerButtonProps) {
  return (
    <Button {...buttonProps}>
      <PlayerSymbol name={symbol} />
      <span class="hidden-text">{label}</span>
    </Button>
  );
}
