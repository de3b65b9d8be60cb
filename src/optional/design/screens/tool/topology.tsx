import type { VNode } from 'preact';
import { groupBy } from '#base/group-by.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { NodeShape, TextShape } from '#view/ui/drawing/shapes.tsx';
import styles from './design-screen.module.css';
import type { LoadedDesign } from './load-design.ts';

/** The servers in one zone. */
type Zone = readonly BoardNode[];

interface TopologyProps {
  readonly design: LoadedDesign;
  readonly settings: SettingValues;
}

/**
 * Draws the servers that the search starts with. If they have no zones, or the settings are invalid, shows the drawing
 * from the model's tile instead.
 */
export function Topology({ design: { model, page }, settings }: TopologyProps): VNode {
  const zones = groupServersByZone(model, settings);
  return (
    <div class={styles.topology}>
      {zones.length > 0 ? <Zones zones={zones} title="In the model" /> : <DrawingView drawing={page.drawing} />}
    </div>
  );
}

/** Draws an alternative's servers, if they have zones and differ from the learner's. */
export function ChangedTopology({
  design: { model },
  settings,
  currentSettings,
}: TopologyProps & { readonly currentSettings: SettingValues }): VNode | null {
  const zones = groupServersByZone(model, settings);
  return zones.length > 0 && describeZones(zones) !== describeZones(groupServersByZone(model, currentSettings)) ? (
    <Zones zones={zones} title="The alternative" />
  ) : null;
}

/** Returns the initial state's servers by zone. Empty if no server has a zone, or if the model rejects the settings. */
function groupServersByZone(model: LoadedDesign['model'], settings: SettingValues): readonly Zone[] {
  const [search] = model.refusal?.(settings) ? [] : Object.values(model.searches(settings));
  const servers = search?.system.board(search.system.init()).nodes.filter(({ zone }) => zone) ?? [];
  return [...groupBy(servers, ({ zone }) => zone).values()];
}

const describeZones = (zones: readonly Zone[]): string =>
  zones
    .flat()
    .map(({ name, role, zone }) => [name, role, zone].filter(Boolean).join(', '))
    .join('; ');

function Zones({ zones, title }: { readonly zones: readonly Zone[]; readonly title: string }): VNode {
  const servers = zones.flat();
  // If the first server is in charge, it gets a line to each of the others. The line to its neighbour is straight, and
  // the rest arch over the servers in between.
  const followers = servers[0]?.summary.isInCharge ? servers.slice(1) : [];
  // With more than four servers, drop the role labels and draw the servers closer together.
  const showsRoles = servers.length <= 4;
  const serverWidth = showsRoles ? 88 : 52;
  const getCentreX = (index: number): number => (index + 0.5) * serverWidth;
  return (
    <svg
      class={svgCanvasClass}
      viewBox={`0 0 ${servers.length * serverWidth} 100`}
      role="img"
      aria-label={`${title}: ${describeZones(zones)}`}
    >
      {zones.map((members, index) => (
        <g key={index} transform={`translate(${zones.slice(0, index).flat().length * serverWidth})`}>
          <rect class={styles.zone} x={3} y={2} width={members.length * serverWidth - 6} height={80} rx={14} />
          <TextShape at={[(members.length * serverWidth) / 2, 93]} text={members[0]?.zone ?? ''} />
        </g>
      ))}
      {followers.map(({ name }, index) => (
        <path
          key={name}
          stroke="var(--bright)"
          d={`M${getCentreX(0)} 44Q${getCentreX((index + 1) / 2)} ${index === 0 ? 44 : -6 * index} ${getCentreX(index + 1)} 44`}
        />
      ))}
      {servers.map(({ name, role, summary }, index) => (
        <NodeShape
          key={name}
          at={[getCentreX(index), 44]}
          label={name}
          size="medium"
          {...(showsRoles && role && { name: role })}
          {...(summary.isInCharge && { state: 'filled', hasCrown: true })}
        />
      ))}
    </svg>
  );
}
