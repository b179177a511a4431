// The five guided experiments. docs/failure-experiments.md has the same ones for the command line.
/** @import {Model} from './types.js' */

/**
 * @typedef {object} Guide
 * @property {string} name
 * @property {string} title
 * @property {string} what
 * @property {string[]} expect
 * @property {number} masters that it needs
 * @property {(model: Model) => object | undefined} fault undefined: the cluster has no target for it now
 * @property {boolean} [hasLoad]
 */

const LOAD_PODS = 12;

/** @param {Model} model */
const leader = model => model.quorum.leader?.machine?.id;

/** Returns the fewest followers whose loss breaks the majority. @param {Model} model */
const followers = ({ quorum }) => quorum.members.filter(member => member !== quorum.leader && member.kind !== 'learner')
    .slice(0, Math.ceil(quorum.voters / 2)).flatMap(member => member.machine?.id ?? []);

/** @param {string} action @param {(string | undefined)[]} targets @param {object} [more] */
const strike = (action, targets, more) =>
    (targets.length && targets.every(Boolean) ? { name: action, action, targets, at: '1s', ...more } : undefined);

/** @type {Guide[]} */
export const GUIDES = [{
    name: 'leader-dies', title: 'The leader dies', masters: 3,
    what: 'Kills the master that leads the store. It is started again at once.',
    expect: ['The others elect a leader in a new term.', 'Requests have a gap of well under a second.', 'The old leader returns as a follower.'],
    fault: model => strike('kill', [leader(model)]),
}, {
    name: 'minority', title: 'A minority is cut off', masters: 3,
    what: 'Cuts the leading master off from all other machines for 5 seconds.',
    expect: ['It steps down, and commits nothing.', 'The majority elects a leader and goes on.', 'Afterwards its log catches up.'],
    fault: model => strike('partition', [leader(model)], { for: '5s' }),
}, {
    name: 'quorum', title: 'The quorum is lost and returns', masters: 3,
    what: 'Cuts followers off for 5 seconds, so that no majority remains.',
    expect: ['No member leads, and requests fail.', 'Pods keep running.', 'Afterwards a leader is elected, and no write is lost.'],
    fault: model => strike('partition', followers(model), { for: '5s' }),
}, {
    name: 'slow-disk', title: 'A slow disk', masters: 1,
    what: 'Makes each sync of the leader\'s disk 200 ms slower for 5 seconds.',
    expect: ['Writes take 200 ms or more.', 'The leader stays, since it still sends heartbeats.', 'No write fails.'],
    fault: model => strike('disk-slow', [leader(model)], { delay: '200ms', for: '5s' }),
}, {
    name: 'node-dies', title: 'A node dies under load', masters: 1, hasLoad: true,
    what: `Starts ${LOAD_PODS} pods of nginx, and freezes one node for 8 seconds.`,
    expect: ['The node is NotReady after about a second.', 'A second later its pods start on other nodes.', 'The node returns, and its old pods are removed.'],
    fault: ({ workers }) => {
        const ready = workers.filter(machine => machine.node?.ready && !machine.node.cordoned);
        return ready.length > 1 ? strike('pause', [ready[0].id], { for: '8s' }) : undefined;
    },
}];

/** @param {Guide} guide @param {Model} model @param {string} name */
export const experimentOf = (guide, model, name) => ({
    apiVersion: 'chaos.troupe.io/v1', kind: 'Experiment', metadata: { name },
    spec: {
        duration: guide.hasLoad ? '10s' : '7s', recoveryTimeout: '60s',
        steadyState: [{ type: 'API' }, ...(guide.hasLoad ? [{ type: 'Replicas', namespace: 'default', name }] : [])],
        faults: [guide.fault(model)],
    },
});

/**
 * Returns the load of an experiment. It is deleted with the experiment, and prefers the node that will die.
 * @param {string} name @param {string} uid of the experiment @param {string} node
 */
export const loadOf = (name, uid, node) => ({
    apiVersion: 'apps/v1', kind: 'Deployment',
    metadata: { name, namespace: 'default', ownerReferences: [{ apiVersion: 'chaos.troupe.io/v1', kind: 'Experiment', name, uid }] },
    spec: {
        replicas: LOAD_PODS, selector: { matchLabels: { app: name } },
        template: {
            metadata: { labels: { app: name } },
            spec: {
                containers: [{ name: 'web', image: 'nginx' }],
                affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [
                    { weight: 1, preference: { matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] } }] } },
                tolerations: ['not-ready', 'unreachable'].map(state =>
                    ({ key: `node.kubernetes.io/${state}`, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 1 })),
            },
        },
    },
});
