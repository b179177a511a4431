// The view "Experiments": the guided ones, and each experiment as a timeline with its verdict.
/** @import {Availability, ExperimentRow, GuideRun, Scene, Strike} from './types.js' */
/** @import {Guide} from './guides.js' */
import { act, actWithCare, call } from './api.js';
import { h, legend, render, table } from './dom.js';
import { duration, halves, number, percent, quote } from './format.js';
import { GUIDES, experimentOf, loadOf } from './guides.js';

const REPORTS_MAX = 10;

/** Reads a duration such as "1m30s". @param {string | undefined} text */
function millisOf(text) {
    /** @type {Record<string, number>} */
    const units = { ms: 1, s: 1e3, m: 60e3, h: 3600e3 };
    return [...(text ?? '').matchAll(/([\d.]+)(ms|s|m|h)/g)].reduce((sum, [, n, unit]) => sum + Number(n) * units[unit], 0);
}

/** Recovery counts from the end of a fault that lasts. @param {ExperimentRow} experiment @param {Strike} strike */
function spanOf(experiment, strike) {
    const at = strike.atMillis ?? 0;
    const given = experiment.spec.faults?.find(fault => fault.name === strike.name)?.for;
    // Earlier releases recorded neither an outcome nor an end.
    const end = strike.endMillis ?? at + (strike.outcome || ['kill', 'crash', 'hang'].includes(strike.action) ? 0 : millisOf(given ?? '5s'));
    return { at, end, recovered: end + (strike.recoveredMillis ?? 0) };
}

/** @param {ExperimentRow} experiment */
function timeline(experiment) {
    const strikes = experiment.status?.faults ?? [];
    const total = Math.max(millisOf(experiment.spec.duration), 1000, ...strikes.map(strike => spanOf(experiment, strike).recovered)) * 1.02;
    const share = (/** @type {number} */ ms) => `${((100 * ms) / total).toFixed(2)}%`;
    const lanes = [...new Set(strikes.map(strike => `${strike.action} ${strike.target}`))];
    const step = [1, 2, 5, 10, 30, 60, 300, 900, 3600].find(seconds => total / seconds < 12e3) ?? total / 10e3;
    const bottom = lanes.length * 40 + 6;
    const ticks = Array.from({ length: Math.ceil((total * 0.96) / step / 1000) }, (_, i) => h('g.tick', {},
        h('line', { x1: share(i * step * 1000), x2: share(i * step * 1000), y1: 0, y2: bottom }),
        h('text.small', { x: share(i * step * 1000), y: bottom + 13 }, `${number(i * step)} s`)));
    const bars = strikes.filter(strike => !strike.outcome || strike.endMillis !== undefined).map(strike => {
        const { at, end, recovered } = spanOf(experiment, strike);
        const y = lanes.indexOf(`${strike.action} ${strike.target}`) * 40 + 20;
        return [h('rect.recovery', { x: share(end), y, width: share(recovered - end), height: 16 }),
            h('rect.fault', { x: share(at), y, width: share(Math.max(end - at, total / 300)), height: 16 }),
            strike.detectedMillis !== undefined && h('circle.detected', { cx: share(at + strike.detectedMillis), cy: y + 8, r: 4 })];
    });
    return [h('svg.timeline', { height: bottom + 18, role: 'img', 'aria-label': 'The table below, as a timeline' },
        ticks, lanes.map((lane, i) => h('text', { x: 4, y: i * 40 + 13 }, lane)), bars),
    legend({ fault: 'fault', detected: 'detected', recovery: 'recovery' })];
}

/** @param {Availability} one */
const describeAvailability = ({ address, requests = 0, failures = 0, longestGapMillis = 0, unmeasuredMillis = 0, redirects = 0, clientErrors = 0 }) =>
    `${address}: ${percent(requests - failures, requests)} available, longest gap ${(longestGapMillis / 1000).toFixed(1)} s`
    + (redirects ? `; ${redirects} redirects count as available` : '')
    + (clientErrors ? `; ${clientErrors} answers with a status of 4xx count as available` : '')
    + (unmeasuredMillis ? `; no master has measured ${(unmeasuredMillis / 1000).toFixed(1)} s, which count as failed` : '');

/** Names a pod that was frozen or cut off although no request has failed. @param {ExperimentRow} experiment */
function describeUnnoticed({ status }) {
    const pod = status?.faults?.find(({ target, action }) => target?.startsWith('pods/') && (action === 'pause' || action === 'partition'));
    return pod && status?.verdict && status.availability?.length && status.availability.every(({ failures }) => !failures)
        ? `No request has failed during the fault of ${pod.target}. If other clients depend on that pod, they were not measured.` : '';
}

/** @param {ExperimentRow} experiment */
function report(experiment) {
    const { phase = 'Pending', verdict, message, faults = [], invariants = [], errors = [], availability = [] } = experiment.status ?? {};
    const time = (/** @type {number | undefined} */ ms) => (ms === undefined ? '–' : ms ? duration(ms) : '0 ms');
    return [
        h('h2', {}, experiment.metadata.name, h('span.tag.verdict', { class: verdict === 'Passed' ? 'ready' : verdict ? 'bad' : 'waits' }, verdict || phase)),
        verdict && h('p.availability', {}, availability.filter(one => one.requests).map(describeAvailability).join('; ') || 'No URL was measured.'),
        ...[message, describeUnnoticed(experiment)].filter(Boolean).map(text => h('p', {}, text)),
        ...timeline(experiment),
        faults.length > 0 && table(['Fault', 'Target', 'At', 'Detected after', 'Recovered after', 'Note'],
            faults.map(one => [one.action, one.target, time(one.atMillis), time(one.detectedMillis), time(one.recoveredMillis), one.message]), 'faults'),
        h('ul.plain.invariants', {}, invariants.map(({ name, holds, checked = 0, message: why }) => h('li', {},
            h('span.tag', { class: !holds ? 'bad' : checked > 0 && 'ready' }, !holds ? 'broken' : checked ? 'holds' : 'not checked'),
            ` ${name} `, h('span.hint', {}, why || (checked > 0 && `${number(checked)} ×`))))),
        errors.length > 0 && table(['Errors seen by', 'Count', 'Message'], errors.map(one => [one.source, one.count, one.message]), 'errors'),
    ];
}

/** Downloads the report as one HTML file without a script. @param {ExperimentRow} experiment */
function save(experiment) {
    const { name } = experiment.metadata;
    const rules = [...document.styleSheets[0].cssRules].map(rule => rule.cssText).join('\n');
    const root = document.createElement('div');
    render(root, [h('html', { lang: 'en' },
        h('head', {}, h('meta', { charset: 'utf-8' }), h('meta', { name: 'viewport', content: 'width=device-width, initial-scale=1' }),
            h('meta', { 'http-equiv': 'Content-Security-Policy', content: "default-src 'none'; style-src 'unsafe-inline'" }),
            h('title', {}, `Troupe: experiment ${name}`), h('style', {}, rules)),
        h('body', {}, h('main', {}, h('section.card', {}, report(experiment),
            h('details', {}, h('summary', {}, 'Specification'), h('pre', {}, JSON.stringify(experiment.spec, null, 2)))))))]);
    const href = URL.createObjectURL(new Blob([`<!doctype html>\n${root.innerHTML}\n`], { type: 'text/html' }));
    Object.assign(document.createElement('a'), { href, download: `${name}.html` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60e3);
}

/** @param {Scene} scene @param {Guide} guide */
async function start(scene, guide) {
    let n = 1;
    while (scene.tables.experiment.has(`${guide.name}-${n}`)) n++;
    const name = `${guide.name}-${n}`;
    const experiment = experimentOf(guide, scene.model, name);
    const made = await actWithCare(scene, `echo ${quote(JSON.stringify(experiment))} | troupectl create -f -`, 'create', {}, experiment);
    if (!made) return;
    const node = halves(/** @type {{targets: string[]}} */ (experiment.spec.faults[0]).targets[0])[1];
    const { leader } = scene.model.quorum;
    scene.choose({ view: guide.view, guide: { guide: guide.name, experiment: name, since: scene.now, leader: leader?.name ?? '', term: leader?.now?.term ?? 0, node, seen: 0 } });
    if (!guide.hasLoad) return;
    const { error } = await call('create', { confirmed: 'true' }, loadOf(name, made.uid, node));
    if (error) scene.choose({ error });
}

/** @param {Scene} scene @param {Guide} guide @param {boolean} isBusy */
function guideCard(scene, guide, isBusy) {
    const obstacle = !scene.isLive ? 'Needs a live cluster.'
        : scene.model.quorum.voters < guide.masters ? 'Needs three masters: troupe dev --masters=3'
            : isBusy ? 'An experiment is running.'
                : !guide.fault(scene.model) ? `Needs ${guide.hasLoad ? 'two Ready nodes besides the masters' : 'a leader'}.` : '';
    return h('section.card.guide', { key: guide.name }, h('h2', {}, guide.title), h('p', {}, guide.what),
        h('h3', {}, 'What to expect'), h('ul', {}, guide.expect.map(([text]) => h('li', {}, text))),
        h('div.buttons', {}, h('button.primary', { disabled: Boolean(obstacle), 'aria-label': `Run: ${guide.title}`, onclick: () => start(scene, guide) }, 'Run'),
            h('span.hint', {}, obstacle)));
}

/** Stands above each view while the user follows a guide. @param {Scene} scene @param {GuideRun} run */
export function guideProgress(scene, run) {
    const guide = /** @type {Guide} */ (GUIDES.find(one => one.name === run.guide));
    const status = scene.tables.experiment.get(run.experiment)?.status;
    return h('section.card.progress', { key: 'guide' },
        h('div.row', {}, h('h2', {}, guide.title, h('span.tag', {}, status?.phase ?? 'Pending')),
            h('span.row', {}, h('button.text', { onclick: () => scene.choose({ view: 'Experiments', guide: null }) }, 'Show the report'),
                h('button.text', { onclick: () => scene.choose({ guide: null }) }, 'Close the guide'))),
        h('ul.plain', {}, guide.expect.map(([text], i) => h('li', {}, h('span.tag', { class: i < run.seen && 'ready' }, i < run.seen ? '✓ seen' : 'not yet'), ` ${text}`))));
}

/** @param {Scene} scene */
export function experimentsView(scene) {
    const all = [...scene.tables.experiment.values()].sort((a, b) => b.metadata.creationTimestamp.localeCompare(a.metadata.creationTimestamp));
    const isBusy = all.some(experiment => !experiment.status?.verdict);
    const remove = (/** @type {string} */ name) => act(scene, `troupectl delete experiment ${quote(name)}`, 'delete', { name });
    return h('div.stack', {}, h('div.cards.guides', {}, GUIDES.map(guide => guideCard(scene, guide, isBusy))),
        all.slice(0, REPORTS_MAX).map(experiment => h('section.card.report', { key: experiment.metadata.name, 'data-id': experiment.metadata.name },
            report(experiment),
            h('div.buttons', {}, h('button', { onclick: () => save(experiment) }, 'Save as HTML'),
                h('button', { disabled: !scene.isLive, onclick: () => remove(experiment.metadata.name) }, 'Delete')))));
}
