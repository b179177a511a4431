// Places machines, processes and actors. Pure.
/** @import {Model, Part} from './types.js' */
/** @typedef {{x: number, y: number, w: number, h: number}} Rect */
/** @typedef {Rect & {part: Part, inside: Box[]}} Box Relative to its parent until it is placed. */

const ACTOR = { w: 80, h: 28, gapX: 16, gapY: 18 };
const PAD = 8;
const HEAD = { machine: 34, process: 28 };
const GAP = 24;
const ARC_ROOM = 58; // above and below the masters
export const POD_ROW = 14;
export const CELL = 17;
const WORKER_BOXES_MAX = 12;
const THREE_COLUMNS = 3 * ACTOR.w + 2 * ACTOR.gapX;

// The middle column stays free for the lines to the API server.
const MASTER_PLACES = [
    ['disk', 'store', 'machines'],
    ['controllers', '', 'scheduler'],
    ['informers', '', 'chaos'],
    ['gateway', 'apiserver', ''],
];

/** @param {Rect[]} rects */
const extent = rects => ({ w: Math.max(0, ...rects.map(r => r.x + r.w)), h: Math.max(0, ...rects.map(r => r.y + r.h)) });

/** Puts boxes into rows, from `top` on. Returns the rows.
 * @param {Box[]} boxes @param {number} width @param {number} gapX @param {number} gapY */
function flow(boxes, width, gapX, gapY, top = 0) {
    /** @type {Box[][]} */
    const rows = [];
    for (const box of boxes) {
        const row = rows.at(-1);
        const fits = row && extent(row).w + gapX + box.w <= width;
        box.x = fits ? extent(row).w + gapX : 0;
        box.y = fits ? row[0].y : row ? extent(row).h + gapY : top;
        if (fits) row.push(box);
        else rows.push([box]);
    }
    return rows;
}

/** @param {Part[]} actors @param {number} width */
function placeActors(actors, width) {
    const boxes = actors.map(part => ({ x: 0, y: 0, w: ACTOR.w, h: ACTOR.h, part, inside: [] }));
    const isMaster = ['store', 'apiserver'].every(role => actors.some(part => part.name === role));
    const others = new Set(boxes);
    MASTER_PLACES.forEach((roles, row) => roles.forEach((role, column) => {
        const box = boxes.find(one => isMaster && one.part.name === role);
        if (!box) return;
        Object.assign(box, { x: column * (ACTOR.w + ACTOR.gapX), y: row * (ACTOR.h + ACTOR.gapY) });
        others.delete(box);
    }));
    const top = isMaster ? MASTER_PLACES.length * (ACTOR.h + ACTOR.gapY) : 0;
    flow([...others].sort((a, b) => a.part.id.localeCompare(b.part.id)), width, ACTOR.gapX, ACTOR.gapY, top);
    return boxes;
}

/** @param {Part} part @param {Box[]} inside @param {number} minWidth @param {number} foot @returns {Box} */
function frame(part, inside, minWidth, foot) {
    const head = part.kind === 'machine' ? HEAD.machine : HEAD.process;
    const { w, h } = extent(inside);
    for (const box of inside) Object.assign(box, { x: box.x + PAD, y: box.y + head });
    return { x: 0, y: 0, w: Math.max(w + 2 * PAD, minWidth), h: head + h + (inside.length ? PAD : 0) + foot, part, inside };
}

/** @param {Part} machine @param {number} width that it may take */
function placeMachine(machine, width) {
    const actorsWidth = machine.isMaster ? THREE_COLUMNS : 2 * ACTOR.w + ACTOR.gapX;
    const processes = machine.children.filter(part => part.kind === 'process')
        .map(part => frame(part, placeActors(part.children, actorsWidth), ACTOR.w + 2 * PAD, 0));
    flow(processes, processes.length > 3 ? width - 2 * PAD : actorsWidth + 2 * PAD, GAP, GAP);
    const guests = placeActors(machine.children.filter(part => part.kind === 'actor'), actorsWidth);
    for (const box of guests) box.y += processes.length ? extent(processes).h + ACTOR.gapY : 0;
    return frame(machine, [...processes, ...guests], actorsWidth + 2 * PAD, machine.node ? POD_ROW + 4 : 0);
}

/** @param {Box} box @param {number} x @param {number} y @returns {Box[]} it and all inside, in drawing order */
function flatten(box, x, y) {
    Object.assign(box, { x: box.x + x, y: box.y + y });
    return [box, ...box.inside.flatMap(inner => flatten(inner, box.x, box.y))];
}

/** @param {Box[]} boxes @param {number} width @param {number} top @param {number} gapY */
function centre(boxes, width, top, gapY) {
    return flow(boxes, width, GAP, gapY, top).flatMap(row => {
        const shift = Math.floor((width - extent(row).w) / 2);
        return row.flatMap(box => flatten(box, shift, 0));
    });
}

/**
 * Returns the boxes, and the grid that replaces those of the workers if they are many. The drawing may
 * be a little wider than `room`, if all masters then fit into one row.
 * @param {Model} model @param {number} room
 */
export function layOut(model, room) {
    const masters = model.masters.map(machine => placeMachine(machine, room));
    const oneRow = masters.reduce((sum, box) => sum + box.w + GAP, 2 - GAP);
    const width = Math.max(oneRow < room * 1.3 ? oneRow : 0, room, ...masters.map(box => box.w + 2));
    const boxes = centre(masters, width, masters.length > 1 && oneRow <= width ? ARC_ROOM : 2, GAP);
    const top = extent(boxes).h + ARC_ROOM + 12;
    if (model.workers.length <= WORKER_BOXES_MAX) {
        boxes.push(...centre(model.workers.map(machine => placeMachine(machine, width)), width, top, GAP));
        return { width, height: extent(boxes).h + (model.workers.length ? 12 : ARC_ROOM), boxes, grid: null };
    }
    const columns = Math.floor((width - 2 - 3 * PAD) / CELL);
    const h = HEAD.machine + Math.ceil(model.workers.length / columns) * CELL + PAD;
    const grid = { x: 1, y: top, w: width - 2, h, columns, left: Math.floor((width - columns * CELL) / 2) + 2, top: top + HEAD.machine };
    return { width, height: top + h + 2, boxes, grid };
}
