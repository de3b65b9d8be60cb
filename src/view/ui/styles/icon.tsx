import styles from './icon.module.css';

/** Stroked paths on a 24 × 24 grid. */
const ICON_PATHS = {
  today:
    'M12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8M12 3v2M12 19v2M3 12h2M19 12h2M5.6 5.6 7 7M17 17l1.4 1.4M18.4 5.6 17 7M7 17l-1.4 1.4',
  learn: 'M4 5.5c3-1 5.5-.6 8 1.3 2.5-1.9 5-2.3 8-1.3v13c-3-1-5.5-.6-8 1.3-2.5-1.9-5-2.3-8-1.3zM12 7v12.5',
  practise:
    'M6.5 7h8A2.5 2.5 0 0 1 17 9.5v8a2.5 2.5 0 0 1-2.5 2.5h-8A2.5 2.5 0 0 1 4 17.5v-8A2.5 2.5 0 0 1 6.5 7M8 4h9a3 3 0 0 1 3 3v9',
  you: 'M6 20v-6M12 20V9M18 20V4',
  settings:
    'M9.9 5.8 10.1 3.2 13.9 3.2 14.1 5.8 16.3 7 18.7 6 20.6 9.2 18.5 10.7 18.5 13.3 20.6 14.8 18.7 18 16.3 17 14.1 18.2 13.9 20.8 10.1 20.8 9.9 18.2 7.7 17 5.3 18 3.4 14.8 5.5 13.3 5.5 10.7 3.4 9.2 5.3 6 7.7 7zM12 9.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5',
  sync: 'M5 10a7.3 7.3 0 0 1 13.5-1.5M19 4v5h-5M19 14a7.3 7.3 0 0 1-13.5 1.5M5 20v-5h5',
  search: 'M11 4.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M16 16l4.5 4.5',
  back: 'M14.5 5 8 12l6.5 7',
  undo: 'M8 5 4 9l4 4M4 9h10a5.5 5.5 0 0 1 0 11h-4',
  hint: 'M9.5 17v-1.5a6 6 0 1 1 5 0V17zM10 20.5h4',
  more: 'M4.5 12a.9.9 0 1 0 0-.1M11.1 12a.9.9 0 1 0 0-.1M17.7 12a.9.9 0 1 0 0-.1',
  check: 'M5 12.5l4.5 4.5L19 7',
  cross: 'M6.5 6.5l11 11M17.5 6.5l-11 11',
  up: 'M12 19V6M6 11.5 12 5.5l6 6',
  down: 'M12 5v13M6 12.5l6 6 6-6',
  chevron: 'M6 9.5l6 6 6-6',
  filters: 'M4 7h16M7 12h10M10 17h4',
  bookmark: 'M7 4.5h10V20l-5-4-5 4z',
  page: 'M6 4h12v16H6zM9 8.5h6M9 12h6M9 15.5h4',
  clock: 'M12 4a8 8 0 1 0 0 16 8 8 0 0 0 0-16M12 8v4l3 2',
  dueAgain: 'M19 12a7 7 0 1 1-2.2-5.1L19 9M19 4v5h-5',
  cut: 'M20 5 8.5 15.5M20 19 8.5 8.5M6.5 4.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5M6.5 14.5a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5',
} as const;

export type IconName = keyof typeof ICON_PATHS;

interface IconProps {
  readonly name: IconName;
}

/** A decorative icon. It's hidden from screen readers, so it must always come with a text label. */
export function Icon({ name }: IconProps) {
  return (
    <svg class={styles.icon} viewBox="0 0 24 24" aria-hidden="true">
      <path d={ICON_PATHS[name]} />
    </svg>
  );
}
