// Derives from the tables what the views show: machines, processes and actors with their troubles,
// the links between them, and the state of the quorum. Pure.
/** @import {FaultRow, Link, Member, Model, Part, ProcessRow, Quorum, Tables} from './types.js' */
import { byName, halves } from './format.js';

/** @type {Record<string, string>} */
const FAULT_WORDS = {
    partition: 'cut off', drop: 'loses messages', delay: 'delayed', duplicate: 'repeats messages',
    reorder: 'reorders messages', pause: 'paused', skew: 'wrong clock', 'disk-slow': 'slow disk',
    'disk-full': 'full disk', cpu: 'busy processor', crash: 'crashed',
};
/** @type {Record<string, string>} */
const STATE_WORDS = {
    backoff: 'restarting', starting: 'restarting', stopping: 'stopping', paused: 'paused',
    gone: 'not reachable', silent: 'does not answer',
};
/** @type {Record<string, string>} */
const SWITCH_WORDS = { off: 'switched off', stopping: 'shutting down', booting: 'booting', unplugged: 'unplugged' };
const NODE_ROLES = ['kubelet', 'runtime', 'host', 'proxy', 'dns'];
const SPARED_ROLES = ['cli', 'admin', 'chaos']; // by the faults of messages
const LOST_MS = 1000; // the leader has had no answer of a member for so long

/** @param {string} pattern with '*' for any text @param {string} text */
function matches(pattern, text) {
    if (!pattern.includes('*')) return !pattern || pattern === text;
    const pieces = pattern.split('*');
    let at = 0;
    for (const piece of pieces.slice(0, -1)) {
        const found = text.indexOf(piece, at);
        if (found < 0 || (piece === pieces[0] && at === 0 && found > 0)) return false;
        at = found + piece.length;
    }
    return text.slice(at).endsWith(pieces[pieces.length - 1]);
}

/** @param {FaultRow} fault */
const isOfMessages = fault => ['partition', 'drop', 'delay', 'duplicate', 'reorder'].includes(fault.kind);

/** Does the pattern of a fault name this actor, or this process? @param {string} pattern @param {string} id */
const names = (pattern, id) => pattern.startsWith('process/') === id.startsWith('process/') && matches(pattern, id);

/** @param {Model['faults']} faults @param {string} id of an actor or a process */
function faultOn(faults, id) {
    const fault = faults.find(one => (isOfMessages(one)
        ? ['', '*'].includes(one.to) && names(one.from, id)
        : (one.target || `process/${one.process}`) === id));
    return fault ? (FAULT_WORDS[fault.kind] ?? fault.kind) : '';
}

/** @param {Tables} tables @param {number} now */
function activeFaults(tables, now) {
    /** @type {Map<string, FaultRow & {process: string}>} */
    const faults = new Map();
    for (const [process, row] of tables.process)
        for (const fault of row.faults) {
            const key = isOfMessages(fault) ? [fault.kind, fault.from, fault.to].join(' ') : fault.name;
            if (!fault.until || fault.until > now) faults.set(key, { ...fault, process });
        }
    return [...faults.values()];
}

/** @param {Model} model @param {Part['kind']} kind @param {string} id @param {Part} [parent] */
function addPart(model, kind, id, parent) {
    let part = model.parts.get(id);
    if (part && (!parent || part.parent === parent)) return part;
    part = { id, kind, name: kind === 'actor' ? halves(id)[0] : halves(id)[1], trouble: '', children: [], parent };
    model.parts.set(id, part);
    parent?.children.push(part);
    return part;
}

/** The actors of simulated nodes share a process, but each node is shown as a machine.
 * @param {Model} model @param {Tables} tables @param {string} name @param {ProcessRow} row */
function addProcess(model, tables, name, row) {
    const host = row.host || name;
    const process = () => addPart(model, 'process', `process/${name}`, addPart(model, 'machine', `node/${host}`));
    for (const actor of row.actors) {
        const [role, node] = halves(actor.address);
        const isGuest = node !== host && NODE_ROLES.includes(role) && tables.node.has(node);
        if (row.state !== 'running' && model.parts.has(actor.address)) continue; // it has moved
        const part = addPart(model, 'actor', actor.address, isGuest ? addPart(model, 'machine', `node/${node}`) : process());
        part.actor = actor;
        part.trouble = faultOn(model.faults, part.id) || (row.state === 'running' && STATE_WORDS[actor.state]) || '';
        if (role === 'store' || role === 'apiserver') /** @type {Part} */ (process().parent).isMaster = true;
    }
    if (!row.actors.length && (tables.node.has(host) || tables.member.has(host))) process();
    const part = model.parts.get(`process/${name}`);
    if (part) part.trouble = faultOn(model.faults, part.id) || STATE_WORDS[row.state] || '';
}

/** A trouble that all of a machine's processes have is the machine's, and likewise for actors. @param {Part} part */
function liftTrouble(part) {
    part.children.forEach(liftTrouble);
    const [first, second] = part.children;
    if (part.trouble || !first?.trouble || (first.actor && !second)) return;
    if (part.children.some(child => child.trouble !== first.trouble)) return;
    part.trouble = first.trouble;
    for (const child of part.children) child.trouble = '';
}

/** @param {Model} model @param {Part} machine */
function findTrouble(model, machine) {
    liftTrouble(machine);
    const kubelet = model.parts.get(`kubelet/${machine.name}`);
    const isKubeletAlone = machine.node && (!kubelet || kubelet.parent === machine); // a simulated node's faults hit its kubelet
    if (isKubeletAlone) machine.trouble ||= faultOn(model.faults, `kubelet/${machine.name}`);
    if (kubelet?.trouble === machine.trouble) kubelet.trouble = '';
    if (machine.node && !machine.node.ready) machine.trouble ||= 'NotReady';
}

/** Returns the part's trouble, or that of what it runs in. @param {Part | undefined} part @returns {string} */
export const troubleAround = part => (part ? part.trouble || troubleAround(part.parent) : '');

/** @param {Part} part @returns {Part} */
export const machineOf = part => (part.parent ? machineOf(part.parent) : part);

/** @param {Model} model @param {Tables} tables @param {string} name @param {string} kind @returns {Member} */
function memberOf(model, tables, name, kind) {
    const row = tables.member.get(name);
    const store = model.parts.get(`store/${name}`);
    const trouble = SWITCH_WORDS[tables.machine.get(name) ?? ''] ?? (store ? troubleAround(store) : 'not reachable');
    return { name, kind, row, now: row?.transitions.at(-1), trouble, machine: store && machineOf(store) };
}

/** A member with one of these troubles takes no part in the quorum. @param {Member} member */
export const isDown = member => [...Object.values(STATE_WORDS), ...Object.values(SWITCH_WORDS), 'cut off', 'crashed'].includes(member.trouble);

/** @param {Model} model @param {Tables} tables @returns {Quorum} */
function quorumOf(model, tables) {
    const newest = [...tables.member.values()].sort((a, b) => b.commit - a.commit)[0];
    const members = (newest?.peers ?? []).map(peer => memberOf(model, tables, peer.name, peer.kind))
        .sort((a, b) => byName(a.name, b.name));
    const leader = members.filter(member => member.now?.role === 'leader' && !isDown(member))
        .sort((a, b) => Number(b.now?.term) - Number(a.now?.term))[0];
    const voters = members.filter(member => member.kind !== 'learner');
    const isHeard = (/** @type {Member} */ member) =>
        (leader?.row?.peers.find(peer => peer.name === member.name)?.heardMs ?? 0) < LOST_MS;
    const up = voters.filter(member => !isDown(member) && isHeard(member)).length;
    return { members, leader, voters: voters.length, up, mayFail: up - Math.floor(voters.length / 2) - 1 };
}

/** @param {Tables} tables @param {number} now @returns {Model} */
export function buildModel(tables, now) {
    const quorum = { members: [], voters: 0, up: 0, mayFail: 0 };
    /** @type {Model} */
    const model = { parts: new Map(), masters: [], workers: [], faults: activeFaults(tables, now), quorum };
    const runningFirst = [...tables.process].sort(([a, x], [b, y]) =>
        Number(y.state === 'running') - Number(x.state === 'running') || byName(a, b));
    for (const [name, row] of runningFirst) addProcess(model, tables, name, row);
    for (const [name, node] of tables.node) addPart(model, 'machine', `node/${name}`).node = node;
    const machines = () => [...model.parts.values()].filter(part => part.kind === 'machine');
    for (const machine of machines()) findTrouble(model, machine);
    for (const [name, state] of tables.machine) {
        const machine = addPart(model, 'machine', `node/${name}`);
        machine.hasSwitch = true;
        machine.trouble = SWITCH_WORDS[state] ?? machine.trouble;
    }
    model.quorum = quorumOf(model, tables);
    for (const member of model.quorum.members.filter(one => !one.machine))
        Object.assign(addPart(model, 'machine', `node/${member.name}`), { isMaster: true, trouble: member.trouble });
    const sorted = machines().sort((a, b) => byName(a.name, b.name));
    model.masters = sorted.filter(machine => machine.isMaster);
    model.workers = sorted.filter(machine => !machine.isMaster);
    return model;
}

/** @param {Model} model @param {string} a @param {string} b */
function faultBetween(model, a, b) {
    if ([a, b].some(address => SPARED_ROLES.includes(halves(address)[0]))) return '';
    const processOf = (/** @type {string} */ address) => model.parts.get(address)?.parent?.id ?? '';
    const isEnd = (/** @type {string} */ pattern, /** @type {string} */ address) =>
        names(pattern, address) || (pattern.startsWith('process/') && matches(pattern, processOf(address)));
    const fault = model.faults.find(one => isOfMessages(one)
        && !((one.from + one.to).includes('process/') && processOf(a) === processOf(b))
        && ((isEnd(one.from, a) && isEnd(one.to, b)) || (isEnd(one.from, b) && isEnd(one.to, a))));
    return fault ? FAULT_WORDS[fault.kind] : '';
}

/**
 * Joins both directions of the traffic between two actors. The links between store members, and
 * those that a fault names, are there also without traffic.
 * @param {Model} model @param {Tables} tables @returns {Link[]}
 */
export function buildLinks(model, tables) {
    const stores = model.quorum.members.map(member => `store/${member.name}`);
    const named = model.faults.filter(fault => model.parts.get(fault.from)?.actor && model.parts.get(fault.to)?.actor);
    const silent = [...stores.flatMap(from => stores.map(to => ({ from, to }))), ...named];
    /** @type {Map<string, Link>} */
    const links = new Map();
    for (const flow of [...tables.traffic.values(), silent.map(pair => ({ ...pair, rate: 0, waitUs: 0 }))].flat()) {
        if (flow.from === flow.to) continue;
        const [a, b] = [flow.from, flow.to].sort();
        const id = `${a}:${b}`;
        const link = links.get(id) ?? { id, a, b, rate: 0, back: 0, waitUs: 0, trouble: faultBetween(model, a, b) };
        link[flow.from === a ? 'rate' : 'back'] += flow.rate;
        link.waitUs = Math.max(link.waitUs, flow.waitUs);
        links.set(id, link);
    }
    return [...links.values()].sort((x, y) => byName(x.id, y.id)).map(link =>
        (link.back > link.rate * 1.5 ? { ...link, a: link.b, b: link.a, rate: link.back, back: link.rate } : link));
}
