// Shows the sections that have the words of the query. MkDocs' own script fails on a colon in them.

/** @typedef {{ location: string, title: string, text: string }} Section */
const HITS_MAX = 20, SUMMARY_CHARS = 200, TITLE_BOOST = 3;
// People put the name of their present product into each question. It says little about the topic.
const PRODUCTS = ['k3s', 'kind', 'kubernetes', 'k8s', 'troupe'], PRODUCT_BOOST = 0.2;
const lunr = Reflect.get(globalThis, 'lunr');

/** @type {(sections: Section[], words: string) => Section[]} */
const find = (sections, words) => {
    lunr.tokenizer.separator = /[^\p{L}\p{N}]+/u;
    const index = lunr((/** @type {any} */ builder) => {
        builder.field('title', { boost: TITLE_BOOST });
        builder.field('text');
        sections.forEach((section, id) => builder.add({ ...section, id }));
    });
    /** @type {{ ref: string }[]} */
    const hits = index.query((/** @type {any} */ query) => {
        for (const word of lunr.tokenizer(words).filter(lunr.stopWordFilter)) query.term(word, { boost: PRODUCTS.includes(String(word)) ? PRODUCT_BOOST : 1 });
    });
    return hits.slice(0, HITS_MAX).map(hit => sections[Number(hit.ref)]);
};

/** @type {(section: Section) => HTMLElement} */
const hitOf = section => {
    const article = document.createElement('article');
    const link = Object.assign(document.createElement('a'), { href: section.location, textContent: section.title });
    article.appendChild(document.createElement('h3')).append(link);
    article.append(section.text.slice(0, SUMMARY_CHARS));
    return article;
};

const words = new URLSearchParams(location.search).get('q') ?? '';
document.querySelector('input')?.setAttribute('value', words);
const hits = find((await (await fetch('search/search_index.json')).json()).docs, words);
document.querySelector('main')?.append(...hits.length ? hits.map(hitOf) : ['No page has these words.']);
export {};
