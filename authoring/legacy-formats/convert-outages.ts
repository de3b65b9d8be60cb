/** Earlier releases told an outage in frames, or as an incident of a design model. Both become a row of moments. */
import type { PlayedMoment } from '#content/compiled.ts';
import type { Incident } from '#content/simulations/design.ts';
import type { FramedOutage } from '#content/outages/legacy-outage.ts';
import { answersFor } from '#simulation/design/answers.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { incidentSetUp, withstands } from './incident-config.ts';

/** The remedy comes last here, because its question may refer to the frames. */
export function momentsOfFrames({ drawing, symptoms, cause, frames, remedy }: FramedOutage): readonly PlayedMoment[] {
  return [
    { stage: 'alert', texts: symptoms, drawing },
    { stage: 'diagnosis', texts: [], drawing, question: { id: 'cause', ...cause } },
    ...frames.map((frame): PlayedMoment => ({ stage: 'story', texts: [frame.caption], drawing: frame.drawing })),
    { stage: 'remedy', texts: [], drawing: frames.at(-1)?.drawing, question: { id: 'remedy', ...remedy } },
  ];
}

/** An incident does not say which of its changes help, so the model is searched for each of them. */
export function momentsOfIncident(incident: Incident, model: DesignModel): readonly PlayedMoment[] {
  const { drawing, story, ending, changes } = incident;
  const options = changes.map(({ change, settings, why }, index) => ({
    id: `change-${index + 1}`,
    text: change,
    why,
    isRight: helps(settings, incident, model),
  }));
  const question = { id: 'changes', prompt: 'Which change would have helped?', options };
  return [
    { stage: 'alert', texts: story, drawing },
    { stage: 'story', texts: ending, drawing },
    { stage: 'remedy', texts: [], drawing, question },
  ];
}

function helps(change: SettingValues, incident: Incident, model: DesignModel): boolean {
  const setUp = incidentSetUp(model, incident, change);
  if (!setUp.ok) return false;
  const answer = answersFor(model, setUp.value).answers.find(({ question }) => question.id === incident.question);
  return answer !== undefined && withstands(answer, incident);
}
