/** Works out whether enough of Kafka's controllers are up to elect a leader or change the in-sync set. */
import type { ControllerPlacement } from './controller-placement.ts';
import { brokerAt, type State } from './state.ts';

export const countControllers = ({ onBrokers, elsewhere }: ControllerPlacement): number =>
  onBrokers.length + elsewhere.length;

export const countControllersDown = ({ onBrokers }: ControllerPlacement, state: State): number =>
  onBrokers.filter((brokerId) => brokerAt(state, brokerId).isDown).length + state.downControllers.length;

export const hasControllerMajority = (controllers: ControllerPlacement, state: State): boolean =>
  countControllersDown(controllers, state) * 2 < countControllers(controllers);
