import type { PlayerSymbolName } from '#view/ui/controls/player-symbol.tsx';
import { PlayerButton } from './player-button.tsx';
import type { RunPlayer } from './use-run-player.ts';

interface PlayerButtonsProps {
  readonly player: RunPlayer;
}

/** The buttons for the previous step, play or pause, and the next step. */
export function PlayerButtons({ player }: PlayerButtonsProps) {
  return (
    <>
      <PlayerButton symbol="previous" label="Previous step" onClick={player.back} isDisabled={player.until === 0} />
      <PlayerButton {...getPlayButtonAppearance(player)} onClick={player.isPlaying ? player.pause : player.play} />
      <PlayerButton symbol="next" label="Next step" onClick={player.step} isDisabled={player.isAtEnd} />
    </>
  );
}

interface ButtonAppearance {
  readonly symbol: PlayerSymbolName;
  readonly label: string;
}

function getPlayButtonAppearance({ isPlaying, isAtEnd }: RunPlayer): ButtonAppearance {
  if (isPlaying) return { symbol: 'pause', label: 'Pause' };
  return isAtEnd ? { symbol: 'replay', label: 'Replay' } : { symbol: 'play', label: 'Play' };
}
