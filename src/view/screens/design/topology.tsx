import type { VNode } from 'preact';
import { groupBy } from '#base/group-by.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import type { BoardNode } from '#simulation/simulator/board.ts';
import { svgCanvasClass } from '#view/ui/drawing/canvas.ts';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { NodeShape, TextShape } from '#view/ui/drawing/shapes.tsx';
import styles from './design-screen.module.css';
import type { LoadedDesign } from './load-design.ts';

type Zone = readonly BoardNode[];

interface TopologyProps {
  readonly design: LoadedDesign;
  readonly settings: SettingValues;
}

/** The servers that the search starts with. A model without zones gets the drawing from its tile. */
export function Topology({ design: { model, page }, settings }: TopologyProps): VNode {
  const zones = zonesOf(model, settings);
  return (
    <div class={styles.topology}>
      {zones.length > 0 ? <Zones zones={zones} title="In the model" /> : <DrawingView drawing={page.drawing} />}
    </div>
  );
}

/** Draws an alternative's servers, if they differ from the learner's. */
export function ChangedTopology({
  design: { model },
  settings,
  yours,
}: TopologyProps & { readonly yours: SettingValues }): VNode | null {
  const zones = zonesOf(model, settings);
  return zones.length > 0 && describe(zones) !== describe(zonesOf(model, yours)) ? (
    <Zones zones={zones} title="The alternative" />
  ) : null;
}

function zonesOf(model: LoadedDesign['model'], settings: SettingValues): readonly Zone[] {
  const [search] = model.refusal?.(settings) ? [] : Object.values(model.searches(settings));
  const servers = search?.system.board(search.system.init()).nodes.filter(({ zone }) => zone) ?? [];
  return [...groupBy(servers, ({ zone }) => zone).values()];
}

const describe = (zones: readonly Zone[]): string =>
  zones
    .flat()
    .map(({ name, role, zone }) => [name, role, zone].filter(Boolean).join(', '))
    .join('; ');

function Zones({ zones, title }: { readonly zones: readonly Zone[]; readonly title: string }): VNode {
  const servers = zones.flat();
  const followers = servers[0]?.summary.isInCharge ? servers.slice(1) : [];
  const hasRoles = servers.length <= 4;
  const width = hasRoles ? 88 : 52;
  const centre = (index: number): number => (index + 0.5) * width;
  return (
    <svg
      class={svgCanvasClass}
      viewBox={`0 0 ${servers.length * width} 100`}
      role="img"
      aria-label={`${title}: ${describe(zones)}`}
    >
      {zones.map((members, index) => (
        <g key={index} transform={`translate(${zones.slice(0, index).flat().length * width})`}>
          <rect class={styles.zone} x={3} y={2} width={members.length * width - 6} height={80} rx={14} />
          <TextShape at={[(members.length * width) / 2, 93]} text={members[0]?.zone ?? ''} />
        </g>
      ))}
      {followers.map(({ name }, index) => (
        <path
          key={name}
          stroke="var(--bright)"
          d={`M${centre(0)} 44Q${centre((index + 1) / 2)} ${index === 0 ? 44 : -6 * index} ${centre(index + 1)} 44`}
        />
      ))}
      {servers.map(({ name, role, summary }, index) => (
        <NodeShape
          key={name}
          at={[centre(index), 44]}
          label={name}
          size="medium"
          {...(hasRoles && role && { name: role })}
          {...(summary.isInCharge && { state: 'filled', hasCrown: true })}
        />
      ))}
    </svg>
  );
}
