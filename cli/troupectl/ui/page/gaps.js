// Finds the times in which requests have failed. Pure.
/** @import {Probe, Visit} from './types.js' */

export const SLOW_MS = 100;
export const OVERDUE_MS = 800; // requests are at most 500 ms apart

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

/** Returns when the good answers came. @param {Visit[]} visits */
const answersOf = visits => visits.filter(visit => !visit.error).map(visit => visit.at + visit.ms);

/** The same for the user's URL, as an Experiment counts it. @param {Visit[]} visits in the order of sending */
export function findOutages(visits) {
    /** @type {{since: number, until: number}[]} */
    const gaps = [];
    for (const [i, visit] of visits.entries()) {
        const gap = gaps[gaps.length - 1];
        if (visits[i - 1]?.error) gap.until = visit.at;
        else if (visit.error) gaps.push({ since: visit.at, until: visit.at });
        if (visit.error || !visits[i - 1]?.error) continue;
        // A stall lasts until its first answer, but a slow service still answers older requests.
        const overlap = Math.max(gap.since, ...answersOf(visits.slice(0, i))) - gap.since;
        gap.until = Math.max(visit.at, Math.min(...answersOf(visits.slice(i))) - overlap);
    }
    return gaps;
}

/** @param {{since: number, until: number}[]} gaps */
export const longestOf = gaps => Math.max(0, ...gaps.map(gap => gap.until - gap.since));
