import { namedContent, type ContentService } from '#device/services/content/content-service.ts';
import { compiledFixture } from '#tests/authoring/compiled-fixture.ts';
import { soundFixture, type Fixture } from '#tests/authoring/fixture.ts';

/**
 * A small course for tests, in the form in which the app loads it. It has one module, 9.1, with every kind of question.
 */
export function fixtureContent(change: (fixture: Fixture) => void = () => {}): ContentService {
  const fixture = soundFixture();
  change(fixture);
  const files = compiledFixture(fixture);
  return namedContent(new Set(files.keys()), async (name) => structuredClone(files.get(name)));
}
