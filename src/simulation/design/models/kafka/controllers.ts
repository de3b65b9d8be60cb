/** Whether enough of Kafka's controllers are up to elect a leader or change the in-sync set. */
import type { Controllers } from './controller-placement.ts';
import { brokerAt, type State } from './state.ts';

export const controllerCount = ({ onBrokers, elsewhere }: Controllers): number => onBrokers.length + elsewhere.length;

export const controllersDown = ({ onBrokers }: Controllers, state: State): number =>
  onBrokers.filter((at) => brokerAt(state, at).isDown).length + state.downControllers.length;

export const hasMajority = (controllers: Controllers, state: State): boolean =>
  controllersDown(controllers, state) * 2 < controllerCount(controllers);
