// Describes elements as values, and updates the document to match. Text always becomes a text node.

/** @typedef {Record<string, string | number | boolean | undefined | ((event: any) => void)>} Attributes */
/** @typedef {{tag: string, attributes: Attributes, children: (Tag | string)[]}} Tag */
/** @typedef {Tag | string | number | false | null | undefined} Leaf */
/** @typedef {Leaf | (Leaf | Leaf[])[]} Content */

const SVG = 'http://www.w3.org/2000/svg';
/** @type {WeakMap<Node, Tag>} */
const shown = new WeakMap();

/**
 * Attributes that begin with "on" are event handlers. `key` keeps an element when its siblings change.
 * @param {string} tag may have classes: "div.card.wide"
 * @param {Attributes} attributes
 * @param {...Content} content
 * @returns {Tag}
 */
export function h(tag, attributes, ...content) {
    const [name, ...classes] = tag.split('.');
    const all = [...classes, attributes.class].filter(Boolean).join(' ');
    const children = content.flat(2).flatMap(child =>
        typeof child === 'number' ? [String(child)] : child ? [child] : []);
    return { tag: name, attributes: all ? { ...attributes, class: all } : attributes, children };
}

/** @param {Element} element @param {string} name @param {Attributes[string]} value */
function setAttribute(element, name, value) {
    if (name.startsWith('on') || name === 'value' || name === 'checked') Reflect.set(element, name, value ?? null);
    else if (value === undefined || value === false) element.removeAttribute(name);
    else if (name !== 'key') element.setAttribute(name, value === true ? '' : String(value));
}

/** @param {Element} element @param {Tag} tag */
function update(element, tag) {
    const before = shown.get(element)?.attributes ?? {};
    shown.set(element, tag);
    render(element, tag.children); // first: a select takes its value only when it has options
    for (const name of Object.keys({ ...before, ...tag.attributes }))
        if (before[name] !== tag.attributes[name] || name === 'checked') setAttribute(element, name, tag.attributes[name]);
}

/** @param {Tag | string | undefined} content */
const identity = content => (typeof content === 'object' ? `${content.tag} ${content.attributes.key ?? ''}` : '');

/**
 * Elements that stay keep their focus, scroll position and animation.
 * @param {Element} parent @param {(Tag | string)[]} children
 */
export function render(parent, children) {
    /** @type {Map<string, ChildNode[]>} */
    const unused = new Map();
    for (const node of [...parent.childNodes].reverse()) {
        const id = identity(shown.get(node));
        if (!unused.get(id)?.push(node)) unused.set(id, [node]);
    }
    const nodes = children.map(child => {
        const node = unused.get(identity(child))?.pop();
        if (typeof child === 'string') {
            if (node && node.nodeValue !== child) node.nodeValue = child;
            return node ?? document.createTextNode(child);
        }
        const isDrawn = child.tag === 'svg' || parent.namespaceURI === SVG;
        const element = node instanceof Element ? node
            : isDrawn ? document.createElementNS(SVG, child.tag) : document.createElement(child.tag);
        update(element, child);
        return element;
    });
    for (const node of [...unused.values()].flat()) node.remove();
    let next = parent.firstChild;
    for (const node of nodes) {
        if (node === next) next = next.nextSibling;
        else parent.insertBefore(node, next);
    }
}

/**
 * Returns the attributes that make a drawn element work like a button.
 * @param {string} label @param {() => void} act @returns {Attributes}
 */
export const asButton = (label, act) => ({
    role: 'button', tabindex: 0, 'aria-label': label, onclick: act,
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return;
        event.preventDefault();
        act();
    },
});

/** @param {string[]} head @param {Content[][]} rows @param {string} label */
export const table = (head, rows, label) => h('div.scroll', { tabindex: 0, role: 'region', 'aria-label': label },
    h('table', {},
        h('thead', {}, h('tr', {}, head.map(name => h('th', { scope: 'col' }, name)))),
        h('tbody', {}, rows.map(cells => h('tr', {}, cells.map(cell => h('td', {}, cell)))))));

/** @param {string} title @param {...Content} content */
export const card = (title, ...content) => h('section.card', { key: title }, h('h2', {}, title), ...content);

/** @param {Record<string, string>} keys each class with its meaning @param {string} [note] */
export const legend = (keys, note) => h('p.legend', {},
    Object.entries(keys).map(([look, text]) => h('span', {}, h('span.key', { class: look }), text)), note && h('span', {}, note));
