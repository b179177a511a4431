// Turns numbers and names into short text.

/** @param {number} ms */
export function duration(ms) {
    if (ms < 1) return `${Math.round(ms * 1000)} µs`;
    if (ms < 10) return `${Number(ms.toFixed(1))} ms`;
    if (ms < 1000) return `${Math.round(ms)} ms`;
    return ms < 120e3 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 60e3)} min`;
}

/** @param {number} n */
export const number = n => n.toLocaleString('en');

/** @param {number} perSecond */
export const rate = perSecond => `${perSecond < 10 ? Number(perSecond.toFixed(1)) : number(Math.round(perSecond))}/s`;

/** @param {number} n @param {string} noun */
export const count = (n, noun) => `${number(n)} ${noun}${n === 1 ? '' : 's'}`;

/** @param {number} ms since 1970 */
export const clock = ms => new Date(ms).toLocaleTimeString('en-GB');

/** @param {string} text @param {number} max */
export const shorten = (text, max) => (text.length > max ? `${text.slice(0, Math.max(max - 1, 1))}…` : text);

/** Quotes a word for a shell. @param {string} word */
export const quote = word => (/^[\w/.:=@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** Orders node-2 before node-10. */
export const byName = new Intl.Collator('en', { numeric: true }).compare;

/** Splits "role/name" and "namespace/name". @param {string} text @returns {[string, string]} */
export function halves(text) {
    const at = text.indexOf('/');
    return at < 0 ? ['', text] : [text.slice(0, at), text.slice(at + 1)];
}

/** Rounds down, so that a failure never shows as 100 %. @param {number} part @param {number} all */
export const percent = (part, all) => `${(Math.floor((1000 * part) / all) / 10).toFixed(1)} %`;
