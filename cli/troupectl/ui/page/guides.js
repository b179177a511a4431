// The five guided experiments. docs/failure-experiments.md has the same ones for the command line.
/** @import {GuideRun, Model, Scene} from './types.js' */
import { findGaps, longestOf } from './gaps.js';
import { isDown } from './model.js';

/**
 * @typedef {object} Guide
 * @property {string} name
 * @property {string} title
 * @property {string} what
 * @property {string} view that shows it
 * @property {[string, (scene: Scene, run: GuideRun) => unknown][]} expect in their order; each with its test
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

/** @param {Scene} scene @param {GuideRun} run */
const formerLeader = ({ model }, run) => model.quorum.members.find(member => member.name === run.leader);

/** @param {Scene} scene @param {GuideRun} run */
const hasNewTerm = ({ model }, run) => Number(model.quorum.leader?.now?.term) > run.term;

/** @param {Scene} scene @param {GuideRun} run */
const statusOf = ({ tables }, run) => tables.experiment.get(run.experiment)?.status;

/** @param {Scene} scene @param {GuideRun} run */
const hasPassed = (scene, run) => statusOf(scene, run)?.verdict === 'Passed';

/** @param {Scene} scene @param {GuideRun} run */
function followsAgain(scene, run) {
    const [former, { leader: present }] = [formerLeader(scene, run), scene.model.quorum];
    return former && present && !isDown(former) && former.now?.term === present.now?.term && former.row?.commit === present.row?.commit;
}

/** @param {Scene} scene @param {GuideRun} run */
const probesOf = ({ probes }, run) => probes.filter(probe => probe.at > run.since);

/** @param {Scene} scene @param {GuideRun} run */
const loadOn = ({ tables }, run) => [...tables.pod.values()].filter(pod => pod.labels.includes(`app=${run.experiment}`));

/** @type {Guide[]} */
export const GUIDES = [{
    name: 'leader-dies', title: 'The leader dies', masters: 3,
    what: 'Kills the master that leads the store. It is started again at once.',
    view: 'Raft',
    expect: [['A leader is elected in a new term.', hasNewTerm], ['The killed master is back, and has caught up.', followsAgain],
        ['Requests had no gap of a second.', (scene, run) => hasPassed(scene, run) && longestOf(findGaps(probesOf(scene, run), scene.now, false)) < 1000]],
    fault: model => strike('kill', [leader(model)]),
}, {
    name: 'minority', title: 'A minority is cut off', masters: 3,
    what: 'Cuts the leading master off from all other machines for 5 seconds.',
    view: 'Raft',
    expect: [['The majority elects a leader and goes on.', hasNewTerm],
        ['The old leader steps down.', (scene, run) => formerLeader(scene, run)?.now?.role !== 'leader'], ['Afterwards its log catches up.', followsAgain]],
    fault: model => strike('partition', [leader(model)], { for: '5s' }),
}, {
    name: 'quorum', title: 'The quorum is lost and returns', masters: 3,
    what: 'Cuts followers off for 5 seconds, so that no majority remains.',
    view: 'Raft',
    expect: [['No member leads, and requests fail.', (scene, run) => !scene.model.quorum.leader && probesOf(scene, run).some(probe => probe.error)],
        ['Afterwards a leader is elected.', hasNewTerm], ['No write is lost.', hasPassed]],
    fault: model => strike('partition', followers(model), { for: '5s' }),
}, {
    name: 'slow-disk', title: 'A slow disk', masters: 1,
    what: 'Makes each sync of the leader\'s disk 200 ms slower for 5 seconds.',
    view: 'Raft',
    expect: [['A sync takes 200 ms or more.', (scene, run) => Number(formerLeader(scene, run)?.row?.syncUs) >= 200e3],
        ['The store goes on: the leader hands over if a write waits for a second.', hasPassed],
        ['No write fails.', (scene, run) => !statusOf(scene, run)?.errors?.length]],
    fault: model => strike('disk-slow', [leader(model)], { delay: '200ms', for: '5s' }),
}, {
    name: 'node-dies', title: 'A node dies under load', masters: 1, hasLoad: true,
    what: `Starts ${LOAD_PODS} pods of nginx, and freezes one node for 8 seconds.`,
    view: 'Workloads',
    expect: [['The node is NotReady after about a second.', ({ tables }, run) => tables.node.get(run.node)?.ready === false],
        ['A second later its pods start on other nodes.', (scene, run) => loadOn(scene, run).filter(pod => pod.ready && pod.node !== run.node).length >= LOAD_PODS],
        ['The node returns, and its old pods are removed.', (scene, run) => scene.tables.node.get(run.node)?.ready && loadOn(scene, run).length === LOAD_PODS]],
    fault: ({ workers }) => {
        const ready = workers.filter(machine => machine.node?.ready && !machine.node.cordoned);
        return ready.length > 1 ? strike('pause', [ready[0].id], { for: '8s' }) : undefined;
    },
}];

/** Counts the expectations that have come true, in their order. @param {Scene} scene @param {GuideRun} run */
export function countSeen(scene, run) {
    const expect = GUIDES.find(guide => guide.name === run.guide)?.expect ?? [];
    let { seen } = run;
    while (expect[seen]?.[1](scene, run)) seen++;
    return seen;
}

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
