import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { createTodayModel } from '#view/screens/today/today-model.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

test.each([365, -365])(
  'Today offers the section that was opened last, even if the clock was wrong by %d days in between',
  async (wrongDays) => {
    const services = fakeServices();
    const { modules, ...track } = await services.content.track();
    const sections = modules[0]?.sections.flatMap((section) => [
      { ...section, id: 'first' },
      { ...section, id: 'second' },
    ]);
    const index = {
      ...track,
      modules: modules.slice(0, 1).map((module) => ({ ...module, sections: sections ?? [] })),
    };
    const model = createTodayModel({ ...services, content: { ...services.content, track: async () => index } }, index);
    const reach = async (section: string) => {
      const reached: EventBody = { kind: 'sectionReached', section, module: '9.1', screen: 1 };
      await unwrapValue(services.progress.append([reached], services.clock.now()));
      await model.load();
      expect(model.state.value?.day?.plan.step).toMatchObject({ kind: 'section', section: { id: section } });
    };
    await reach('first');
    services.advanceTime({ days: wrongDays });
    await reach('second');
    services.advanceTime({ days: -wrongDays });
    await reach('first');
  },
);
