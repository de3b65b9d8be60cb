import { Button, type ButtonProps } from '#view/ui/controls/button.tsx';
import { PlayerSymbol, type PlayerSymbolName } from '#view/ui/controls/player-symbol.tsx';

interface PlayerButtonProps extends Omit<ButtonProps, 'children'> {
  readonly symbol: PlayerSymbolName;
  readonly label: string;
}

/** The button has only a symbol, so that the page has no second button that reads "Back" or "Next". */
export function PlayerButton({ symbol, label, ...button }: PlayerButtonProps) {
  return (
    <Button {...button}>
      <PlayerSymbol name={symbol} />
      <span class="hidden-text">{label}</span>
    </Button>
  );
}
