// The foot of the page: a client's requests with their gaps, and the time slider.
/** @import {Probe, Scene} from './types.js' */
/** @import {History} from './history.js' */
import { call } from './api.js';
import { h } from './dom.js';
import { clock, duration } from './format.js';

const WINDOW_MS = 30e3;
const SLOW_MS = 100;
const OVERDUE_MS = 800; // requests are at most 500 ms apart

/**
 * Returns the times in which no request succeeded. A gap begins with the first request that fails or
 * is slow, and ends with the next answer. A recording has only the times of successes.
 * @param {Probe[]} probes @param {number} now @param {boolean} isRecorded
 */
export function findGaps(probes, now, isRecorded) {
    const gaps = [];
    let since = 0;
    for (const [i, probe] of probes.entries()) {
        if (probe.error || probe.ms > SLOW_MS) since ||= probe.at - probe.ms;
        if (isRecorded && probe.at - probes[i - 1]?.at > OVERDUE_MS) since = probes[i - 1].at;
        if (probe.error || !since) continue;
        gaps.push({ since, until: probe.at });
        since = 0;
    }
    const last = probes.at(-1)?.at ?? now;
    if (since || now - last > OVERDUE_MS) gaps.push({ since: since || last, until: now });
    return gaps;
}

/** @param {Scene} scene @param {History} history */
function requests(scene, history) {
    const { now } = scene;
    const probes = history.probes.filter(probe => probe.at <= now && probe.at > now - 2 * WINDOW_MS);
    const gaps = findGaps(probes, now, Boolean(history.recording)).filter(gap => gap.until > now - WINDOW_MS);
    const x = (/** @type {number} */ at) => (((at - now + WINDOW_MS) / WINDOW_MS) * 1000).toFixed(1);
    // An answer is drawn until the next request begins, and its height is its latency.
    const answers = probes.map((probe, i) => {
        const end = Math.min(probes[i + 1]?.at - probes[i + 1]?.ms || now, probe.at + OVERDUE_MS);
        return probe.error ? '' : `M${x(probe.at - Math.min(probe.ms, SLOW_MS))} 30v-${Math.min(28, 8 + 7 * Math.log10(1 + probe.ms)).toFixed(0)}H${x(end)}V30z`;
    });
    const failures = probes.map(probe => (probe.error ? `M${x(probe.at)} 0v30` : ''));
    const longest = Math.max(0, ...gaps.map(gap => gap.until - gap.since));
    const last = probes.at(-1);
    const writes = scene.tables.setting.has('writes');
    return h('div.strip', {},
        h('div.row', {},
            h('span', {}, h('b', {}, 'Requests '), h('span.hint', {}, 'of a client in the last 30 s: '),
                h('span.gap', { class: longest > 0 && 'bad' }, longest ? `longest gap ${duration(longest)}` : 'no gap'),
                h('span.hint.last', {}, last?.error ? `; ${last.error}` : last?.server && `; ${duration(last.ms)} at ${last.server}`)),
            !history.recording && h('label', {}, h('input', { type: 'checkbox', checked: writes, disabled: !scene.isLive,
                onchange: () => call('probe', { writes: String(!writes) }) }), ' write')),
        h('svg', { viewBox: '0 0 1000 30', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
            gaps.map(gap => h('rect', { x: x(gap.since), y: 0, width: Math.max(((gap.until - gap.since) / WINDOW_MS) * 1000, 3), height: 30 })),
            h('path.good', { d: answers.join('') }), h('path.failed', { d: failures.join('') })));
}

/** @param {Scene} scene @param {History} history */
function slider({ now, choices, choose }, history) {
    const length = Math.max(history.last - history.first, 1);
    const text = history.recording ? `${((now - history.first) / 1000).toFixed(1)} s of ${(length / 1000).toFixed(1)} s`
        : choices.at === null ? clock(now) : `${duration(Math.max(history.last - now, 1))} ago`;
    const oninput = (/** @type {Event} */ event) => {
        const share = Number(/** @type {HTMLInputElement} */ (event.target).value) / 1000;
        choose({ at: share === 1 && !history.recording ? null : history.first + share * length, plays: false });
    };
    const play = () => choose({ plays: !choices.plays, at: now < history.last ? now : history.first });
    return h('div.slider', {},
        choices.at === null ? h('button', { onclick: () => choose({ at: history.last, plays: false }) }, 'Hold')
            : h('button', { onclick: play }, choices.plays ? 'Hold' : 'Play'),
        h('input', { type: 'range', min: 0, max: 1000, 'aria-label': 'Time', 'aria-valuetext': text, oninput,
            value: choices.at === null ? 1000 : Math.min(Math.round(((now - history.first) / length) * 1000), history.recording ? 1000 : 999) }),
        h('output.hint', { 'aria-live': 'off' }, text),
        !history.recording && h('button', { class: choices.at !== null && 'primary', disabled: choices.at === null, onclick: () => choose({ at: null, plays: false }) }, 'Live'));
}

/** @param {Scene} scene @param {History} history */
export const foot = (scene, history) => h('footer', {},
    (scene.choices.command || scene.choices.error) && h('div.row.command', { key: 'command' },
        h('code', { tabindex: 0 }, scene.choices.command), h('span.bad', { role: 'alert' }, scene.choices.error),
        h('button.text', { onclick: () => scene.choose({ command: '', error: '' }) }, 'Hide')),
    h('div.time', { key: 'time' }, requests(scene, history), slider(scene, history)));
