import { reconcileThePods } from '#study/drills/families/reconcile-the-pods.ts';
import { cacheNode, controllerNode, replicaSet } from '#simulation/protocols/kubernetes-replica-set/protocol.ts';
import { testFamily } from '../family-properties.ts';
import { createIsolatedNode } from '../isolated-node.ts';

testFamily(reconcileThePods, ({ trouble, start, changes }) => {
  const controllerView = { wanted: start, pods: start };
  for (const { of, by, arrivals } of changes) {
    if (trouble === 'cache' && arrivals === 0) break;
    controllerView[of] += by;
  }
  // The real controller creates one pod at a time, so keep running it until it stops writing.
  const node = createIsolatedNode(replicaSet(controllerView), controllerNode, 3);
  const pods = Array.from({ length: controllerView.pods }, (_, pod) => `old-${pod}`);
  // Each pass creates one pod, so `version` is also the number of pods created so far.
  for (let version = 0; ; version++) {
    const [write] = node.receive({ kind: 'cached', version, pods }, cacheNode);
    if (write?.kind !== 'write') return [`${version}`];
    if (write.verb === 'delete') return [];
    pods.push(write.pod);
    node.receive({ ...write, kind: 'written', version: version + 1 }, 0);
  }
});
