/**
 * Earlier releases described an outage in frames, or as a design model's incident. Both are converted to a list of
 * *moments*, the steps that a learner goes through on an outage's page.
 */
import type { CompiledOutageMoment } from '#content/compiled.ts';
import type { LegacyIncident } from '#content/simulations/design.ts';
import type { LegacyOutage } from '#content/outages/legacy-outage.ts';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { buildIncidentConfig, withstandsIncident } from './incident-config.ts';

/** Unlike in the current format, the remedy comes after the story, because its question may refer to the frames. */
export function convertFramesToMoments({
  drawing,
  symptoms,
  cause,
  frames,
  remedy,
}: LegacyOutage): readonly CompiledOutageMoment[] {
  return [
    { stage: 'alert', texts: symptoms, drawing },
    { stage: 'diagnosis', texts: [], drawing, question: { id: 'cause', ...cause } },
    ...frames.map((frame): CompiledOutageMoment => ({
      stage: 'story',
      texts: [frame.caption],
      drawing: frame.drawing,
    })),
    { stage: 'remedy', texts: [], drawing: frames.at(-1)?.drawing, question: { id: 'remedy', ...remedy } },
  ];
}

/** An incident doesn't say which of its changes help, so the model is searched once for each change. */
export function convertIncidentToMoments(
  incident: LegacyIncident,
  model: DesignModel,
): readonly CompiledOutageMoment[] {
  const { drawing, story, ending, changes } = incident;
  const options = changes.map(({ change, settings, why }, index) => ({
    id: `change-${index + 1}`,
    text: change,
    why,
    isRight: preventsIncident(settings, incident, model),
  }));
  const question = { id: 'changes', prompt: 'Which change would have helped?', options };
  return [
    { stage: 'alert', texts: story, drawing },
    { stage: 'story', texts: ending, drawing },
    { stage: 'remedy', texts: [], drawing, question },
  ];
}

/**
 * Returns whether the system would have survived the incident's faults with this change. An invalid change gives false.
 */
function preventsIncident(change: SettingValues, incident: LegacyIncident, model: DesignModel): boolean {
  const config = buildIncidentConfig(model, incident, change);
  if (!config.ok) return false;
  const answer = computeDesignAnswers(model, config.value).answers.find(
    ({ question }) => question.id === incident.question,
  );
  return answer !== undefined && withstandsIncident(answer, incident);
}
