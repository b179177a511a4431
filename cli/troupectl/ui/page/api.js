// Talks to troupectl: reads the feed, and makes calls.
/** @import {Scene} from './types.js' */

const RETRY_MS = 500;
const SILENT_MS = 4000; // a live feed has a line every 500 ms

/** Takes the token out of the address, so that it stays out of the history and of screenshots. */
async function findToken() {
    const given = new URLSearchParams(location.hash.slice(1));
    let found = given.get('token');
    if (given.has('ticket')) {
        const headers = { Authorization: `Bearer ${given.get('ticket')}` };
        found = (await (await fetch('api/token', { method: 'POST', headers })).json()).token;
    }
    if (found) sessionStorage.setItem('token', found);
    if (given.size) history.replaceState(null, '', location.pathname);
    return sessionStorage.getItem('token') ?? '';
}

const headers = { Authorization: `Bearer ${await findToken()}` };
addEventListener('hashchange', () => location.reload());

/**
 * @param {(lines: string[]) => boolean} onLines returns whether more must come soon
 * @returns {Promise<boolean>} false if the token is refused
 */
async function readFeed(onLines) {
    const abort = new AbortController();
    let watchdog = 0;
    // In two steps: a browser that was busy reads its waiting lines in between.
    const arm = () => (watchdog = setTimeout(() => (watchdog = setTimeout(() => abort.abort(), SILENT_MS / 2)), SILENT_MS / 2));
    arm();
    const response = await fetch('api/feed', { headers, signal: abort.signal });
    if (!response.ok || !response.body) return response.status !== 401;
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let rest = ''; ;) {
        const { done, value } = await reader.read();
        clearTimeout(watchdog);
        if (done) return true;
        const lines = (rest + value).split('\n');
        rest = lines.pop() ?? '';
        if (onLines(lines)) arm();
    }
}

/**
 * Reads the feed, and connects again whenever it breaks.
 * @param {(lines: string[]) => boolean} onLines @param {(state: 'lost' | 'refused') => void} onEnd
 */
export async function follow(onLines, onEnd) {
    while (await readFeed(onLines).catch(() => true)) {
        onEnd('lost');
        await new Promise(resolve => setTimeout(resolve, RETRY_MS));
    }
    onEnd('refused');
}

/** @param {string} command @returns {Promise<boolean>} */
function confirmFault(command) {
    const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('confirm'));
    const [text, no, yes] = /** @type {HTMLElement[]} */ ([...dialog.querySelectorAll('pre, button')]);
    text.textContent = command;
    no.onclick = () => dialog.close('no');
    yes.onclick = () => dialog.close('yes');
    dialog.returnValue = 'no';
    dialog.showModal();
    return new Promise(resolve => (dialog.onclose = () => resolve(dialog.returnValue === 'yes')));
}

/**
 * Returns the answer. If the call has failed, that has only the field `error`.
 * @param {string} name @param {Record<string, string>} query @param {object} [body]
 * @returns {Promise<any>}
 */
export async function call(name, query = {}, body) {
    try {
        const response = await fetch(`api/${name}?${new URLSearchParams(query)}`,
            { method: 'POST', headers, body: body && JSON.stringify(body) });
        return await response.json();
    } catch {
        return { error: 'troupectl ui does not answer' };
    }
}

/**
 * Makes a call for the user, and shows its command and its error. Returns null if it has failed.
 * @param {Scene} scene @param {string} command the equivalent one
 * @param {string} name @param {Record<string, string>} query @param {object} [body]
 */
export async function act(scene, command, name, query = {}, body) {
    scene.choose({ command, error: '' });
    const answer = await call(name, query, body);
    const error = answer.error ?? answer.failed?.join('; ');
    if (error) scene.choose({ error });
    return error ? null : answer;
}

/**
 * The same for a call that causes faults. With real nodes, the user must confirm it first.
 * @param {Scene} scene @param {string} command
 * @param {string} name @param {Record<string, string>} query @param {object} [body]
 */
export async function actWithCare(scene, command, name, query = {}, body) {
    const nodes = [...scene.tables.node.values()];
    const needsConfirmation = !nodes.length || nodes.some(node => !node.simulated);
    if (needsConfirmation && !(await confirmFault(command))) return null;
    return act(scene, command, name, { ...query, confirmed: String(needsConfirmation) }, body);
}
