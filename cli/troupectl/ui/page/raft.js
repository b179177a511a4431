// The view "Raft": each member's role, term and log, and the steps of the latest elections.
/** @import {Member, MemberRow, Scene, Transition} from './types.js' */
import { card, h, legend, table } from './dom.js';
import { clock, duration, number } from './format.js';
import { facts, faultButtons } from './inspector.js';
import { isDown } from './model.js';

const ENTRY = 30;
const LABEL = 110;
const STEPS_MAX = 16;
const APART_MS = 2000; // steps further apart belong to different elections

/** @param {Scene} scene @param {Member} member */
function memberCard(scene, member) {
    const { row, now, machine } = member;
    const leads = now?.role === 'leader' && (scene.choices.replay !== null || member === scene.model.quorum.leader);
    return h('section.card.member', { key: member.name, 'data-id': member.name, class: member.trouble ? 'bad' : leads && 'leads' },
        h('h2', {}, member.name, h('span.tag', { class: member.trouble ? 'bad' : leads && 'leads' }, member.trouble || now?.role || 'starting')),
        facts([
            ['Role', `${now?.role ?? 'not known'}${member.kind === 'voter' ? '' : `, ${member.kind}`}${now?.vote ? `, voted for ${now.vote}` : ''}`],
            ['Term', now?.term ?? '–'],
            ['Last entry', row ? number(row.last) : '–'],
            ['Committed', row ? number(row.commit) : '–'],
            ['Last disk sync', row?.syncUs ? duration(row.syncUs / 1000) : '–'],
        ]),
        machine && faultButtons(scene, machine.id, ['kill', 'pause', 'partition', 'disk-slow'], member.name));
}

/** Returns 0 if the term is not known. @param {MemberRow} row @param {number} index */
const termAt = (row, index) => row.runs.findLast(run => run.first <= index)?.term ?? 0;

/** @param {Member} member @param {number} first @param {number} len @param {number} y */
function drawLog(member, first, len, y) {
    const { row } = member;
    const entries = Array.from({ length: len }, (_, i) => {
        const [index, x] = [first + i, LABEL + i * ENTRY];
        const term = row && index <= row.last ? termAt(row, index) : -1;
        const look = term < 0 ? 'missing' : index <= Number(row?.commit) ? 'committed' : 'stored';
        return h('g.entry', { key: index, class: `${look} term-${Math.max(term, 0) % 4}` },
            h('title', {}, `entry ${index}${term > 0 ? `, term ${term}` : ''}: ${look}`),
            h('rect', { x, y, width: ENTRY - 4, height: 26, rx: 5 }), term > 0 && h('text', { x: x + ENTRY / 2 - 2, y: y + 17 }, term));
    });
    const behind = row && row.last < first ? `${number(first + len - 1 - row.last)} entries behind` : '';
    return h('g', { key: member.name, class: isDown(member) && 'within' },
        h('text.name', { x: 0, y: y + 17 }, member.name.slice(0, 14)), entries, h('text.behind', { x: LABEL + 8, y: y + 17 }, behind));
}

/** @param {Scene} scene */
function logsCard({ model, width }) {
    const { members } = model.quorum;
    const last = Math.max(1, ...members.map(member => member.row?.last ?? 0));
    const len = Math.min(Math.floor((width - 34 - LABEL) / ENTRY), last);
    const first = last - len + 1;
    const marks = Array.from({ length: len }, (_, i) => first + i).filter(index => index % 5 === 0);
    return card('The end of each log',
        h('svg.logs', { viewBox: `0 0 ${width - 34} ${members.length * 34 + 20}`, role: 'img', 'aria-label': 'The figures above, as a picture' },
            marks.map(index => h('text.small.mark', { key: index, x: LABEL + (index - first + 0.5) * ENTRY - 2, y: 11 }, number(index))),
            members.map((member, i) => drawLog(member, first, len, 20 + i * 34))),
        legend({ committed: 'committed: a majority has it', stored: 'replicated, not yet known as committed', missing: 'missing' },
            'The number and the colour are the entry\'s term.'));
}

/** `rank` orders the steps of one millisecond: a request comes before its answers. @param {Transition} step @param {Transition | undefined} before */
function describeStep(step, before) {
    if (step.role === 'leader') return { rank: 4, text: `leads in term ${step.term}` };
    if (step.role === 'candidate') return { rank: 2, text: `asks for votes in term ${step.term}` };
    if (step.role === 'pre-candidate') return { rank: 1, text: 'asks whether it could win (pre-vote)' };
    if (step.leader) return { rank: 5, text: `follows ${step.leader} in term ${step.term}` };
    if (!before) return { rank: 0, text: `starts in term ${step.term}` };
    if (step.vote && (step.term > before.term || !before.vote)) return { rank: 3, text: `votes for ${step.vote} in term ${step.term}` };
    return { rank: 0, text: before.role === 'leader' ? 'steps down' : 'has no leader' };
}

/** @param {Scene} scene @param {Member} member */
function stepsOf({ tables }, member) {
    const steps = (member.row?.transitions ?? []).map((step, i, all) =>
        ({ at: step.at, member, step, ...describeStep(step, all[i - 1]), look: step.role === 'leader' ? 'leads' : '' }));
    const incidents = [member.machine?.id ?? '', `store/${member.name}`].flatMap(id => tables.incident.get(id) ?? []);
    return [...incidents.map(({ since, what }) => ({ at: since, member, step: undefined, rank: 0, text: what, look: 'bad' })), ...steps];
}

/** Returns the steps of each election, the latest election first. @param {Scene} scene */
export function findElections(scene) {
    const { members } = scene.model.quorum;
    const steps = members.flatMap(member => stepsOf(scene, member)).sort((a, b) => a.at - b.at || a.rank - b.rank).slice(-STEPS_MAX);
    /** @type {(typeof steps)[]} */
    const elections = [];
    for (const [i, step] of steps.entries())
        if (step.at - steps[i - 1]?.at <= APART_MS) elections[0].push(step);
        else elections.unshift([step]);
    return elections;
}

/** Returns the member as it was after these steps of an election.
 * @param {Member} member @param {ReturnType<typeof findElections>[0]} election @param {number} len @returns {Member} */
function memberAfter(member, election, len) {
    const own = election.slice(0, len).filter(one => one.member === member);
    const before = member.row?.transitions.findLast(step => step.at < election[0].at);
    const last = own.at(-1);
    return { ...member, now: own.findLast(one => one.step)?.step ?? before, trouble: last && !last.step ? last.text : '' };
}

/** @param {Scene} scene @param {ReturnType<typeof findElections>} elections */
function electionsCard(scene, elections) {
    const { members } = scene.model.quorum;
    const { replay } = scene.choices;
    const rows = (replay === null ? elections : [elections[0].slice(0, replay)]).flatMap(election => election.map((step, i) => [
        i ? h('span.hint', {}, `+${Math.round(step.at - election[0].at)} ms`) : h('b', {}, clock(step.at)),
        ...members.map(member => member === step.member && h('span.tag', { class: step.look }, step.text))]));
    return card('Elections step by step, the latest first',
        elections.length > 0 && h('div.buttons', {}, replay === null
            ? h('button', { onclick: () => scene.choose({ replay: 1, at: scene.now, plays: false }) }, 'Replay in slow motion')
            : h('button', { onclick: () => scene.choose({ replay: null }) }, 'End the replay')),
        table(['Time', ...members.map(member => member.name)], rows, 'elections'));
}

/** @param {Scene} scene */
export function raftView(scene) {
    const { members } = scene.model.quorum;
    if (!members.length) return card('Raft', h('p', {}, 'No member of the store has reported yet.'));
    const elections = findElections(scene);
    const { replay } = scene.choices;
    const shown = replay === null ? members : members.map(member => memberAfter(member, elections[0], replay));
    return h('div.stack.raft', {}, h('div.cards', {}, shown.map(member => memberCard(scene, member))),
        replay === null && logsCard(scene), electionsCard(scene, elections));
}
